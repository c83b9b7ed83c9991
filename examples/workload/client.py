"""A client program with one operation, swap."""

import json
import os
import socket
import sys

host, port = os.environ["ASSAY_ADDRESS"].rsplit(":", 1)
server = None

print(json.dumps({"operations": ["swap"]}), flush=True)
for operation in map(json.loads, sys.stdin):
    completion = {"type": "fail", "error": "unknown operation"}
    if operation["f"] == "swap":
        try:
            server = server or socket.create_connection((host, int(port)), timeout=3).makefile("rw")
            print(operation["key"], operation["value"], file=server, flush=True)
            answer = server.readline()
            if not answer.endswith("\n"):
                raise OSError("the connection was closed")
            completion = {"type": "ok", "value": json.loads(answer)}
        except OSError as broken:  # The swap may have taken effect, or still may.
            completion = {"type": "info", "error": str(broken)}
    print(json.dumps({"id": operation["id"], **completion}), flush=True)
