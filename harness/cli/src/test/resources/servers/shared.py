"""A server, or its client. The nodes keep lists in one SQLite file, and each a log that it checks.

A transaction that only reads sees the first state: that is serializable, and not strictly so.
"""

import json
import os
import socket
import socketserver
import sqlite3
import sys

HOST, PORT = os.environ["ASSAY_ADDRESS"].rsplit(":", 1)
LOG = b"a record\n" * 1000


def answer(db, f, key, steps):
    if f == "leads":
        return os.environ["ASSAY_NODE"] == "n1"
    if f == "members":
        return [n for n in ("n1", "n2", "n3") if (n,) not in db.execute("select * from gone")]
    if f in ("leave", "join"):
        db.execute("insert into gone values (?)" if f == "leave" else "delete from gone where n = ?", [key])
    writes = any(step[0] == "append" for step in steps)
    for step in steps:
        if step[0] == "append":
            db.execute("insert into lists values (?, ?)", step[1:])
        else:
            step[2] = [v for v, in db.execute("select v from lists where k = ? order by rowid", [step[1]]) if writes]
    return steps


class Connection(socketserver.StreamRequestHandler):
    def handle(self):
        db = sqlite3.connect(os.environ["ASSAY_DATA"] + "/../../shared.db")
        db.executescript("pragma synchronous = off; create table if not exists lists (k, v);"
                         "create table if not exists gone (n)")
        for op in map(json.loads, self.rfile):
            with db:
                db.execute("begin" if op["f"] == "leads" else "begin immediate")
                value = answer(db, op["f"], op["key"], op["value"] or [])
            self.wfile.write(json.dumps({"id": op["id"], "type": "ok", "value": value}).encode() + b"\n")


if sys.argv[1:] == ["server"]:
    with open(os.environ["ASSAY_DATA"] + "/1.log", "a+b") as log:
        while log.tell() < len(LOG):
            log.write(LOG[log.tell():][:1000])
            log.flush()
            os.fsync(log.fileno())
        log.seek(0)
        assert log.read() == LOG
    socketserver.ThreadingTCPServer.allow_reuse_address = True
    socketserver.ThreadingTCPServer((HOST, int(PORT)), Connection).serve_forever()
print(json.dumps({"operations": ["txn-lists", "leads", "members", "leave", "join"],
                  "consistency": "serializable", "log": "*.log"}), flush=True)
server = None
for line in sys.stdin:
    server = server or socket.create_connection((HOST, int(PORT))).makefile("rw")
    print(line, end="", file=server, flush=True)
    print(server.readline().strip(), flush=True)
