"""A client program for Assay. It sends each operation to its node as a line, such as "cas KEY 4 6",
and gets "ok", "ok JSON", "fail REASON" or "info REASON" in reply. It never repeats a request."""
import io
import json
import os
import socket
import sys

TIMEOUT = 3  # seconds; Assay itself times out after 4
CHANGES = ["write", "cas", "delete", "add"]
HOST, PORT = os.environ["ASSAY_ADDRESS"].split(":")
connection: "io.TextIOWrapper | None" = None


def ask(request: str) -> str:
    global connection
    try:
        connection = connection or socket.create_connection((HOST, int(PORT)), TIMEOUT).makefile("rw")
    except OSError:
        return "fail unreachable"  # nothing was sent
    try:
        print(request, file=connection, flush=True)
        answer = connection.readline()
        if answer.endswith("\n"):
            return answer.strip()
        error = "connection closed"
    except OSError as lost:
        error = str(lost)
    connection = None
    return f"info {error}"


def complete(op: dict) -> dict:
    value = op["value"]
    values = value if isinstance(value, list) else [] if value is None else [value]
    words = ["leads"] if op["f"] == "leads" else [op["f"], op["key"], *map(json.dumps, values)]
    kind, _, rest = ask(" ".join(words)).partition(" ")
    if kind != "ok":
        # A read changes nothing, so it is always safe to report it as failed.
        return {"type": kind if op["f"] in CHANGES else "fail", "error": rest}
    result = json.loads(rest or "null")
    if op["f"] == "leads":
        return {"type": "ok", "value": result.pop("leads"), "state": result}
    return {"type": "ok", "value": result}


print(json.dumps({"operations": [*CHANGES, "read", "elements", "leads"], "largestValue": 32_768}), flush=True)
for line in sys.stdin:
    operation = json.loads(line)
    print(json.dumps({"id": operation["id"], **complete(operation)}), flush=True)
