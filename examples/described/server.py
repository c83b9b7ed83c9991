"""A placeholder for your server. The first peer is a fixed leader, and only it stores registers."""

import json
import os
import socketserver
import sqlite3
import sys
import threading

host, port, data, peers = sys.argv[1:]
leads = peers.split(",")[0] == f"{host}:{port}"
weak = os.environ["ASSAY_SET_MODE"] == "weak"
store = sqlite3.connect(os.path.join(data, "store"), check_same_thread=False, isolation_level=None)
store.execute("create table if not exists registers (key primary key, value)")
mutex = threading.Lock()


def answer(f, key, value):
    if not leads and not (weak and f == "read"):
        return {"type": "fail", "error": "not the leader"}
    row = store.execute("select value from registers where key = ?", [key]).fetchone()
    held = row and row[0]
    if f == "read":
        return {"type": "ok", "value": held}
    if f == "cas" and held != value[0]:
        return {"type": "fail", "error": "mismatch"}
    store.execute("replace into registers values (?, ?)", [key, value[1] if f == "cas" else value])
    return {"type": "ok"}


class Connection(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            with mutex:
                reply = answer(*json.loads(line))
            self.wfile.write(json.dumps(reply).encode() + b"\n")


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


print("leader" if leads else "follower", "at", host, flush=True)
Server((host, int(port)), Connection).serve_forever()
