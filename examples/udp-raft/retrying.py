"""A client program that retries. It numbers its requests, so that the server can apply each only once,
and sends a request again on a new connection if it gets no answer."""
import io
import json
import os
import secrets
import socket
import sys

ATTEMPTS = 3
TIMEOUT = 1.2  # seconds for each attempt; Assay itself times out after 4
HOST, PORT = os.environ["ASSAY_ADDRESS"].split(":")
CLIENT = 1 + secrets.randbits(31)
connection: io.TextIOWrapper | None = None


def ask(request: str) -> str:
    global connection
    try:
        connection = connection or socket.create_connection((HOST, int(PORT)), TIMEOUT).makefile("rw")
    except OSError:
        return "fail unreachable"  # nothing was sent
    try:
        print(request, file=connection, flush=True)
        answer = connection.readline()
    except OSError:
        answer = ""
    if answer.endswith("\n"):
        return answer.strip()
    connection = None
    return "info no answer"


def complete(op: dict, serial: int) -> dict:
    if op["f"] == "leads":
        kind, _, rest = ask("state").partition(" ")
        state = json.loads(rest) if kind == "ok" else {}
        return {"type": "ok", "value": state.pop("leads"), "state": state} if state else {"type": "fail", "error": rest}
    value = op["value"]
    values = value if isinstance(value, list) else [] if value is None else [value]
    request = " ".join(map(str, [f"#{CLIENT}.{serial}", op["f"], op["key"], *values]))
    for attempt in range(ATTEMPTS):
        kind, _, rest = ask(request).partition(" ")
        if kind == "ok":
            return {"type": "ok", "value": json.loads(rest or "null")}
        # After an attempt without an answer, a refusal does not show that the request had no effect.
        if op["f"] == "read" or (kind == "fail" and (attempt == 0 or rest == "mismatch")):
            return {"type": "fail", "error": rest}
    return {"type": "info", "error": rest}


print(json.dumps({"operations": ["read", "write", "cas", "leads"]}), flush=True)
for number, line in enumerate(sys.stdin, 1):
    operation = json.loads(line)
    print(json.dumps({"id": operation["id"], **complete(operation, number)}), flush=True)
