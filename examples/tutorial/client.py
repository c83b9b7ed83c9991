"""Reads Assay's operations from standard input, sends them to one node, and prints the outcomes."""

import json
import os
import socket
import sys


def call(f, key, value):
    host, port = os.environ["ASSAY_ADDRESS"].split(":")
    try:
        connection = socket.create_connection((host, int(port)), timeout=3)
    except OSError as error:
        return {"type": "fail", "error": str(error)}  # The request was never sent.
    with connection:
        try:
            connection.sendall(json.dumps([f, key, value]).encode() + b"\n")
            return json.loads(connection.makefile().readline())
        except (OSError, ValueError):
            return {"type": "info", "error": "no reply"}  # The request may have taken effect.


print(json.dumps({"operations": ["read", "write", "cas", "add", "elements"]}), flush=True)
for line in sys.stdin:
    operation = json.loads(line)
    outcome = call(operation["f"], operation["key"], operation["value"])
    print(json.dumps({"id": operation["id"], **outcome}), flush=True)
