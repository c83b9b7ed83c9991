"""A client program for registers."""

import json
import os
import socket
import sys

print(json.dumps({"operations": ["read", "write", "cas"]}), flush=True)
host, port = os.environ["ASSAY_ADDRESS"].split(":")
for request in map(json.loads, sys.stdin):
    try:
        with socket.create_connection((host, int(port)), request["timeoutMillis"] / 1000) as server:
            server.sendall(json.dumps([request[name] for name in ("f", "key", "value")]).encode() + b"\n")
            reply = json.loads(server.makefile().readline())
    except (OSError, ValueError) as broken:
        reply = {"type": "info", "error": str(broken)}
    print(json.dumps({"id": request["id"], **reply}), flush=True)
