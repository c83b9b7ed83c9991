"""A placeholder for your Maelstrom node. The first node holds all data, the second refuses requests, and the others
drop them. With the argument "local", each node serves from a copy of its own, which is a bug."""
import json
import sys
from typing import Any

values: dict[int, Any] = {}
ids = 0
rank = 0
nodes: list[str] = []


def answer(body: dict[str, Any]) -> dict[str, Any]:
    global ids
    if body["type"] == "generate":
        ids += 1
        return {"id": ids}
    if body["type"] != "write" and body["key"] not in values:
        return {"type": "error", "code": 20}
    if body["type"] == "read":
        return {"value": values[body["key"]]}
    if body["type"] == "cas" and values[body["key"]] != body["from"]:
        return {"type": "error", "code": 22}
    values[body["key"]] = body["to" if body["type"] == "cas" else "value"]
    return {}


for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    if request["type"] == "init":
        rank = 0 if "local" in sys.argv else request["node_ids"].index(request["node_id"])
        nodes = request["node_ids"]
        reply = {}
    elif rank > 1 or request["type"] == "heartbeat":
        continue
    else:
        reply = answer(request) if rank == 0 else {"type": "error", "code": 11, "text": "not the leader"}
        for other in nodes:  # a partition counts only if the nodes communicate
            print(json.dumps({"src": message["dest"], "dest": other, "body": {"type": "heartbeat"}}))
    reply = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"], **reply}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
