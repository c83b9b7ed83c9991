"""A client program for Assay. It sends each operation to the server as a line, such as "cas KEY 4 6".
The answer is "ok", "ok JSON", "fail REASON" or "info REASON". For "leads", the JSON is a boolean, or
an object with the boolean "leads" and the node's state. With the argument "follow", the client tries
the other nodes after "fail follower", and stays with the node that answers. With "large", a value
may be a long string, which the server stores with its quotes. With "delete", the client offers
that operation too."""
import io
import json
import os
import socket
import sys

TIMEOUT = 3  # seconds; Assay itself times out after 4
OWN = os.environ["ASSAY_ADDRESS"]
OTHERS = os.environ["ASSAY_ADDRESSES"].split(",") if "follow" in sys.argv else []
LARGEST = 30_000 if "large" in sys.argv else 0  # two values must fit into a line of 64 KiB
DELETE = ["delete"] if "delete" in sys.argv else []
connections: dict[str, io.TextIOWrapper] = {}
leader = OWN


def ask(address: str, request: str) -> str:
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
        error = str(lost)
    del connections[address]
    return f"info {error}"


def complete(op: dict) -> dict:
    global leader
    value = op["value"]
    values = value if isinstance(value, list) else [] if value is None else [value]
    request = " ".join([op["f"], op["key"], *map(json.dumps, values)])
    for address in [OWN] if op["f"] == "leads" else dict.fromkeys([leader, *OTHERS]):
        answer = ask(address, request)
        if answer not in ("fail follower", "fail unreachable"):
            leader = OWN if answer.startswith("info") else address
            break
    kind, _, rest = answer.partition(" ")
    node = {"answeredBy": address} if OTHERS else {}
    if kind == "ok":
        result = json.loads(rest or "null")
        if op["f"] == "leads" and isinstance(result, dict):
            return {"type": "ok", "value": result.pop("leads"), "state": result, **node}
        return {"type": "ok", "value": result, **node}
    # A read changes nothing, so it is always safe to report it as failed.
    return {"type": kind if op["f"] in ("write", "delete", "cas", "add") else "fail", "error": rest, **node}


print(json.dumps({"operations": ["read", "write", *DELETE, "cas", "add", "elements", "leads"], "largestValue": LARGEST}), flush=True)
for line in sys.stdin:
    operation = json.loads(line)
    print(json.dumps({"id": operation["id"], **complete(operation)}), flush=True)
