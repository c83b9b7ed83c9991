"""A client for registers and sets in MongoDB (see docs/reference/clients.md), and the init and ready hooks."""

import json
import os
import sys

import pymongo
from pymongo import errors, monitoring

ADDRESSES = os.environ["ASSAY_ADDRESSES"].split(",")
W = 1 if os.environ["ASSAY_SET_MODE"] == "weak" else "majority"


class Answers(monitoring.CommandListener):
    node: dict[str, str] = {}  # who answered the latest command
    started = failed = lambda self, event: self.node.clear()

    def succeeded(self, event: monitoring.CommandSucceededEvent) -> None:
        self.node["answeredBy"] = "%s:%s" % event.connection_id


def initiate(node):
    if "setName" not in node.command("hello"):
        members = [{"_id": index, "host": host} for index, host in enumerate(ADDRESSES)]
        settings = {"electionTimeoutMillis": 2000, "heartbeatIntervalMillis": 500,
                    "catchUpTimeoutMillis": 2000}
        node.command("replSetInitiate", {"_id": "assay", "members": members, "settings": settings})


def read(documents, key, absent=None):
    return (documents.find_one({"_id": key}) or {}).get("value", absent)


def perform(node, documents, f, key, value):
    if f == "leads":
        return {"type": "ok", "value": node.command("hello")["isWritablePrimary"]}
    if f in ("read", "elements"):
        return {"type": "ok", "value": read(documents, key, [] if f == "elements" else None)}
    if f == "cas":
        expected = {"_id": key, "value": value[0]}
        if documents.update_one(expected, {"$set": {"value": value[1]}}).matched_count:
            return {"type": "ok"}
        # An update that matches nothing may have seen stale data, so a read has to confirm it.
        differs = read(documents, key) != value[0]
        return {"type": "fail", "error": "mismatch" if differs else "contended"}
    operator = {"write": "$set", "add": "$push"}[f]
    documents.update_one({"_id": key}, {operator: {"value": value}}, upsert=True)
    return {"type": "ok"}


def serve(node):
    documents = pymongo.MongoClient(
        ADDRESSES, replicaSet="assay", connect=False, heartbeatFrequencyMS=1000, w=W,
        readConcernLevel="linearizable", retryWrites=False, retryReads=False,
        event_listeners=[Answers()]).assay.documents
    for line in sys.stdin:
        op = json.loads(line)
        Answers.node.clear()
        try:
            # Time out before Assay does, so that the history records the cause.
            with pymongo.timeout(0.8 * op["timeoutMillis"] / 1000):
                result = perform(node, documents, op["f"], op["key"], op["value"])
        except errors.PyMongoError as error:
            # Once a write has been sent, it may take effect despite any error.
            unsent = isinstance(error, errors.ServerSelectionTimeoutError)
            harmless = unsent or op["f"] in ("read", "elements", "leads")
            result = {"type": "fail" if harmless else "info", "error": str(error)[:200]}
        print(json.dumps({"id": op["id"], **result, **Answers.node}), flush=True)


if not sys.argv[1:]:  # print the greeting first, because pymongo rejects Assay's dummy address
    print(json.dumps({"operations": "read write cas add elements leads".split()}), flush=True)
admin = pymongo.MongoClient(os.environ["ASSAY_ADDRESS"], directConnection=True, connect=False).admin
if sys.argv[1:] == ["init"]:
    initiate(admin)
elif sys.argv[1:] == ["ready"]:
    state = admin.command("hello")
    sys.exit(0 if state["isWritablePrimary"] or state["secondary"] else "not primary or secondary")
else:
    serve(admin)
