"""Passes each operation to Node.java as a line, such as "cas KEY 4 6". The answer is "ok",
"ok VALUE", "fail REASON" or "info REASON"."""
import json
import os
import socket
import sys

TIMEOUT = 3  # seconds; Assay itself times out after 4
connections = {}


def ask(address, request):
    if address not in connections:
        host, port = address.split(":")
        try:
            connections[address] = socket.create_connection((host, int(port)), TIMEOUT).makefile("rw")
        except OSError:
            return "fail unreachable"  # nothing was sent
    try:
        print(request, file=connections[address], flush=True)
        answer = connections[address].readline()
        if answer.endswith("\n"):
            return answer.strip()
        error = "connection closed"
    except OSError as lost:
        error = lost
    del connections[address]
    return f"info {error}"


def complete(op):
    value = op["value"]
    values = value if isinstance(value, list) else [] if value is None else [value]
    request = " ".join(map(str, [op["f"], op["key"], *values]))
    addresses = [os.environ["ASSAY_ADDRESS"]]
    if op["f"] in ("write", "cas"):  # any node serves reads; only the leader accepts writes
        addresses += os.environ["ASSAY_ADDRESSES"].split(",")
    for address in dict.fromkeys(addresses):
        answer = ask(address, request)
        if answer not in ("fail follower", "fail unreachable"):
            break
    kind, _, rest = answer.partition(" ")
    if kind == "ok":
        return {"type": "ok", "value": json.loads(rest or "null"), "answeredBy": address}
    # A read changes nothing, so it is always safe to report it as failed.
    kind = kind if op["f"] in ("write", "cas") else "fail"
    return {"type": kind, "error": rest, "answeredBy": address}


print(json.dumps({"operations": ["read", "write", "cas", "leads"]}), flush=True)
for line in sys.stdin:
    operation = json.loads(line)
    print(json.dumps({"id": operation["id"], **complete(operation)}), flush=True)
