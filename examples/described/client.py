"""A client for Assay: reads operations from stdin and writes completions to stdout."""

import json
import os
import socket
import sys


class NotSent(OSError):
    """The request has not reached the node."""


def request(address: str, f: str, key: str = "", value: object = None) -> dict:
    """Sends one request. Replace this with your server's protocol or driver."""
    host, port = address.split(":")
    try:
        connection = socket.create_connection((host, int(port)), timeout=2)
    except OSError as error:
        raise NotSent(error) from error
    with connection:
        connection.sendall(json.dumps([f, key, value]).encode() + b"\n")
        return json.loads(connection.makefile().readline())


def carry_out(f: str, key: str, value: object) -> dict:
    """Maps your server's replies to ok, fail (it had no effect) and info (it may have had one)."""
    own = os.environ["ASSAY_ADDRESS"]
    if f == "leads":
        status = request(own, "status")
        return {"type": "ok", "value": status["leader"], "state": {"term": status["term"]}}
    for address in dict.fromkeys([own, *os.environ["ASSAY_ADDRESSES"].split(",")]):
        try:
            reply = request(address, f, key, value)
        except NotSent:
            continue
        error = reply.get("error")
        if error is None:
            return {"type": "ok", "value": reply["value"], "answeredBy": address}
        if error == "mismatch":
            return {"type": "fail", "error": error, "answeredBy": address}
        if error != "not the leader":  # Try the next node only if the request had no effect.
            return {"type": "info", "error": error, "answeredBy": address}
    return {"type": "fail", "error": "no leader"}


if sys.argv[1:2] == ["campaign"]:  # the action in assay.yaml
    sys.exit(0 if request(sys.argv[2], "campaign") else "the node has lost the election")
# Remove largestValue if your server stores only numbers. With it, values may be long strings.
print(json.dumps({"operations": ["read", "write", "delete", "cas", "leads"], "largestValue": 512}), flush=True)
for line in sys.stdin:
    operation = json.loads(line)
    try:
        completion = carry_out(operation["f"], operation["key"], operation["value"])
    except (OSError, ValueError) as broken:  # a timeout, or a connection that broke
        completion = {"type": "info", "error": str(broken)}
    print(json.dumps({"id": operation["id"], **completion}), flush=True)
