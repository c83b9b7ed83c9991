"""Registers and sets in Consul's key-value store, and the jobs of its sessions. See docs/reference/clients.md."""

import http.client
import json
import sys
from typing import Any

import sessions
from api import ERRORS, READS, read, request

OPERATIONS = ["read", "write", "cas", "add", "elements"]


def perform(f: str, key: str, value: Any, timeout: float) -> dict[str, Any]:
    if f == "read":
        return {"type": "ok", "value": read(key, timeout)[0]}
    if f == "elements":
        keys = request("GET", f"kv/{key}/?keys&{READS}", timeout) or []
        return {"type": "ok", "value": [int(each.split("/")[1]) for each in keys]}
    if f == "cas":
        # Consul compares indexes. No value is written twice, so a new index means a new value.
        held, index = read(key, timeout)
        if held == value[0] and request("PUT", f"kv/{key}?cas={index}", timeout, str(value[1])):
            return {"type": "ok"}
        return {"type": "fail", "error": "mismatch"}
    path = {"write": key, "add": f"{key}/{value}"}[f]
    if not request("PUT", f"kv/{path}", timeout, str(value)):
        raise http.client.HTTPException("Consul answered false")
    return {"type": "ok"}


print(json.dumps({"operations": OPERATIONS + sessions.OPERATIONS}), flush=True)
jobs = sessions.Jobs()
for line in sys.stdin:
    op = json.loads(line)
    try:
        if op["f"] in OPERATIONS:
            # Time out before Assay does, so that the history records the cause.
            result = perform(op["f"], op["key"], op["value"], 0.8 * op["timeoutMillis"] / 1000)
        else:
            result = jobs.perform(op["f"], op["key"], op["value"], op.get("waitMillis", 0) / 1000)
    except ERRORS as error:
        # Once a write has been sent, it may take effect despite any error.
        unsent = op["f"] in OPERATIONS and isinstance(error, ConnectionRefusedError)
        result = {"type": "fail" if unsent or op["f"] in ("read", "elements") else "info", "error": str(error)}
    print(json.dumps({"id": op["id"], **result}), flush=True)
