"""A client program of protocol version 1. It exits if a request lacks a field of that version."""

import json
import os
import socket
import sys

GREETING = {
    "operations": ["read", "write", "cas", "enqueue", "dequeue", "leads"],
    "text": True,
    "server": "Stored 1.2.3",
    "keepsData": False,
    "failoverMillis": 0,
}

print(json.dumps(GREETING), flush=True)
host, port = os.environ["ASSAY_ADDRESS"].split(":")
for line in sys.stdin:
    request = json.loads(line)
    f, key, value = request["f"], request["key"], request["value"]
    assert f not in ("write", "enqueue") or isinstance(value, str)
    reply = {"type": "ok", "value": True}
    if f != "leads":
        with socket.create_connection((host, int(port)), request["timeoutMillis"] / 1000) as server:
            server.sendall(json.dumps([f, key, value]).encode() + b"\n")
            reply = json.loads(server.makefile().readline())
    print(json.dumps({"id": request["id"], **reply}), flush=True)
