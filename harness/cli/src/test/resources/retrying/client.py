"""A client that retries as real drivers do: it resends a request with its id to the next node, until
it has an answer or the operation's time is up."""
import json
import os
import socket
import sys
import time

ATTEMPT, BACKOFF, MARGIN = 2.5, 0.1, 0.2  # seconds
ADDRESSES = os.environ["ASSAY_ADDRESSES"].split(",")
OWN = os.environ["ASSAY_ADDRESS"]
connections = {}


def ask(address, request, timeout):
    try:
        if address not in connections:
            host, port = address.split(":")
            sock = socket.create_connection((host, int(port)), timeout)
            connections[address] = sock, sock.makefile("r")
        sock, lines = connections[address]
        sock.settimeout(timeout)
        sock.sendall(f"{request}\n".encode())
        answer = lines.readline()
        if answer.endswith("\n"):
            return answer.strip()
    except OSError:
        pass
    connections.pop(address, None)
    return "info no answer"


def complete(op):
    value = op["value"]
    values = value if isinstance(value, list) else [] if value is None else [value]
    request = " ".join(map(str, [op["f"], op["key"], *values]))
    writes = op["f"] in ("write", "cas")
    if writes:
        request = f"id {os.getpid()} {op['id'] + 1} {request}"
    deadline = time.monotonic() + op["timeoutMillis"] / 1000 - MARGIN
    address = OWN
    while (left := deadline - time.monotonic()) > 0:
        kind, _, rest = ask(address, request, min(ATTEMPT, left)).partition(" ")
        if kind == "ok":
            return {"type": "ok", "value": json.loads(rest or "null"), "answeredBy": address}
        if rest == "mismatch":
            return {"type": "fail", "error": rest, "answeredBy": address}
        if not writes:
            break
        time.sleep(BACKOFF)
        address = ADDRESSES[(ADDRESSES.index(address) + 1) % len(ADDRESSES)]
    return {"type": "info" if writes else "fail", "error": "no answer"}


print(json.dumps({"operations": ["read", "write", "cas", "leads"]}), flush=True)
for line in sys.stdin:
    operation = json.loads(line)
    print(json.dumps({"id": operation["id"], **complete(operation)}), flush=True)
