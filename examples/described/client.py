"""A client for Assay: reads operations from stdin and writes completions to stdout."""

import json
import os
import socket
import sys

ADDRESSES = [os.environ["ASSAY_ADDRESS"], *os.environ["ASSAY_ADDRESSES"].split(",")]


def carry_out(operation):
    """Tries the next node only if the operation definitely had no effect."""
    for address in ADDRESSES:
        host, port = address.split(":")
        try:
            connection = socket.create_connection((host, int(port)), timeout=1)
        except OSError:
            continue
        try:
            with connection:
                request = [operation["f"], operation["key"], operation["value"]]
                connection.sendall(json.dumps(request).encode() + b"\n")
                reply = json.loads(connection.makefile().readline())
        except (OSError, ValueError) as error:
            return {"type": "info", "error": str(error)}  # The outcome is unknown.
        if reply.get("error") != "not the leader":
            return {**reply, "answeredBy": address}
    return {"type": "fail", "error": "no leader"}


print(json.dumps({"operations": ["read", "write", "cas"]}), flush=True)
for line in sys.stdin:
    operation = json.loads(line)
    print(json.dumps({"id": operation["id"], **carry_out(operation)}), flush=True)
