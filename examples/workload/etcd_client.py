"""A swap in etcd, over HTTP. With --set bug=early-read, it reads and writes in two requests."""

import base64
import http.client
import json
import os
import sys

BUG = os.environ.get("ASSAY_SET_BUG")


def post(path, body):
    connection = http.client.HTTPConnection(os.environ["ASSAY_ADDRESS"], timeout=3)
    try:
        connection.request("POST", "/v3/" + path, json.dumps(body))
        response = connection.getresponse()
        if response.status != 200:
            raise http.client.HTTPException(response.read().decode())
        return json.load(response)
    finally:
        connection.close()


def swap(key, value):
    key, value = (base64.b64encode(str(each).encode()).decode() for each in (key, value))
    early = post("kv/range", {"key": key}).get("kvs", [None])[0] if BUG == "early-read" else None
    previous = post("kv/put", {"key": key, "value": value, "prev_kv": True}).get("prev_kv")
    old = early or previous
    return old and int(base64.b64decode(old["value"]))


def leads():
    status = post("maintenance/status", {})
    return status.get("leader") == status["header"]["member_id"]


print(json.dumps({"operations": ["swap", "leads"]}), flush=True)
for op in map(json.loads, sys.stdin):
    completion = {"type": "fail", "error": "unknown operation"}
    try:
        if op["f"] == "swap":
            completion = {"type": "ok", "value": swap(op["key"], op["value"])}
        elif op["f"] == "leads":
            completion = {"type": "ok", "value": leads()}
    except (OSError, http.client.HTTPException) as error:  # A swap may still take effect.
        unsent = isinstance(error, ConnectionRefusedError)
        completion = {"type": "fail" if unsent else "info", "error": str(error)}
    print(json.dumps({"id": op["id"], **completion}), flush=True)
