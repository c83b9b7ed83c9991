"""Registers and sets in Consul's key-value store, over HTTP. See docs/clients.md."""

import base64
import http.client
import json
import os
import sys

READS = "stale" if os.environ["ASSAY_SET_MODE"] == "weak" else "consistent"


def request(method, path, timeout, body=None):
    """Returns the parsed response, or None if the key is absent."""
    connection = http.client.HTTPConnection(os.environ["ASSAY_ADDRESS"], timeout=timeout)
    try:
        connection.request(method, "/v1/kv/" + path, body)
        response = connection.getresponse()
        text = response.read().decode()
    finally:
        connection.close()
    if response.status == 404 and method == "GET":
        return None
    if response.status != 200:
        raise http.client.HTTPException(f"{response.status} {text}")
    return json.loads(text)


def read(key, timeout):
    """Returns the value and the index of its last change."""
    found = request("GET", f"{key}?{READS}", timeout)
    if found is None:
        return None, 0
    return int(base64.b64decode(found[0]["Value"])), found[0]["ModifyIndex"]


def perform(f, key, value, timeout):
    if f == "read":
        return {"type": "ok", "value": read(key, timeout)[0]}
    if f == "elements":
        keys = request("GET", f"{key}/?keys&{READS}", timeout) or []
        return {"type": "ok", "value": [int(each.split("/")[1]) for each in keys]}
    if f == "cas":
        # Consul compares indexes. No value is written twice, so a new index means a new value.
        held, index = read(key, timeout)
        if held == value[0] and request("PUT", f"{key}?cas={index}", timeout, str(value[1])):
            return {"type": "ok"}
        return {"type": "fail", "error": "mismatch"}
    path = {"write": key, "add": f"{key}/{value}"}[f]
    if not request("PUT", path, timeout, str(value)):
        raise http.client.HTTPException("Consul answered false")
    return {"type": "ok"}


print(json.dumps({"operations": ["read", "write", "cas", "add", "elements"]}), flush=True)
for line in sys.stdin:
    op = json.loads(line)
    try:
        # Time out before Assay does, so that the history records the cause.
        result = perform(op["f"], op["key"], op["value"], 0.8 * op["timeoutMillis"] / 1000)
    except (OSError, http.client.HTTPException) as error:
        # Once a write has been sent, it may take effect despite any error.
        harmless = op["f"] in ("read", "elements") or isinstance(error, ConnectionRefusedError)
        result = {"type": "fail" if harmless else "info", "error": str(error)}
    print(json.dumps({"id": op["id"], **result}), flush=True)
