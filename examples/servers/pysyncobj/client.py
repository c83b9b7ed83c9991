"""Forwards each operation to server.py, which answers in the same JSON lines."""
import json
import os
import socket
import sys

TIMEOUT = 3  # seconds; Assay itself times out after 4
HOST, PORT = os.environ["ASSAY_ADDRESS"].split(":")

print(json.dumps({"operations": ["read", "write", "cas", "add", "elements", "leads"]}), flush=True)
server = None
for line in sys.stdin:
    op, unknown = json.loads(line), "fail"
    try:
        server = server or socket.create_connection((HOST, int(PORT)), TIMEOUT).makefile("rw")
        unknown = "info" if op["f"] in ("write", "cas", "add") else "fail"
        print(line, end="", file=server, flush=True)
        result = json.loads(server.readline())
    except (OSError, ValueError) as error:
        server, result = None, {"type": unknown, "error": str(error)}
    print(json.dumps({"id": op["id"], **result}), flush=True)
