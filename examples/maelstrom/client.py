"""Turns registers into Maelstrom's lin-kv, and generate into its unique-ids.

It stays with a node for as long as that serves. After an error or a timeout, it looks for another with requests that
change nothing, so followers may refuse or drop requests.
"""
import hashlib
import json
import os
import socket
import sys
from typing import Any

Message = dict[str, Any]
TIMEOUT, UNAVAILABLE, ABSENT, MISMATCH = 0, 11, 20, 22
DEFINITE = {1, 10, 11, 12, 14, 20, 21, 22, 30}  # Maelstrom's codes of errors that took no effect

own = os.environ["ASSAY_ADDRESS"]
addresses = os.environ["ASSAY_ADDRESSES"].split(",")
addresses.sort(key=lambda each: each != own)


def ask(address: str, body: Message, seconds: float) -> Message:
    host, port = address.rsplit(":", 1)
    code = UNAVAILABLE
    try:
        with socket.create_connection((host, int(port)), seconds) as connection:
            code = TIMEOUT
            connection.sendall(json.dumps({**body, "msg_id": 1}).encode() + b"\n")
            return json.loads(connection.makefile().readline())["body"]
    except (OSError, ValueError) as error:
        return {"type": "error", "code": code, "text": str(error)}


def serves(address: str, f: str) -> bool:
    reply = ask(address, {"type": "generate"} if f == "generate" else {"type": "read", "key": 0}, 0.4)
    return reply["type"] != "error" or reply["code"] == ABSENT


def body_of(f: str, key: str, value: Any) -> Message:
    if f == "generate":
        return {"type": f}
    number = int(hashlib.sha256(key.encode()).hexdigest()[:12], 16)  # Maelstrom's keys are numbers
    fields = {"value": value} if f == "write" else {"from": value[0], "to": value[1]} if f == "cas" else {}
    return {"type": f, "key": number, **fields}


def completion_of(f: str, reply: Message) -> Message:
    if reply["type"] != "error":
        return {"type": "ok", "value": reply.get("id" if f == "generate" else "value")}
    if (f, reply["code"]) == ("read", ABSENT):
        return {"type": "ok", "value": None}
    if f == "cas" and reply["code"] in (ABSENT, MISMATCH):
        return {"type": "fail", "error": "mismatch"}
    definite = f == "read" or reply["code"] in DEFINITE
    return {"type": "fail" if definite else "info", "error": f"error {reply['code']}: {reply.get('text', '')}"}


print(json.dumps({"operations": ["read", "write", "cas", "generate"]}), flush=True)
node = None
for line in sys.stdin:
    op = json.loads(line)
    node = node or next((each for each in addresses if serves(each, op["f"])), None)
    if node:
        completion = completion_of(op["f"], ask(node, body_of(op["f"], op["key"], op["value"]), 1.5))
        completion["answeredBy"] = node
        if completion.get("error", "mismatch") != "mismatch":
            node = None
    else:
        completion = {"type": "fail", "error": "no node serves"}
    print(json.dumps({"id": op["id"], **completion}), flush=True)
