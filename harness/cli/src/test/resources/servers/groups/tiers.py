"""Registers in two tiers: a durable store, fronts that forward to it, and their client."""

import json
import os
import socket
import socketserver
import sys
import threading
import time
from pathlib import Path

ROLE = sys.argv[1]
FOLDER = Path(os.environ["ASSAY_FOLDER"])
LOCK = threading.Lock()


def connect(address):
    return socket.create_connection(tuple(address.split(":")), timeout=3)


def forward(address, op):
    try:
        with connect(address) as peer:
            peer.sendall(json.dumps(op).encode() + b"\n")
            return json.loads(peer.makefile().readline())
    except (OSError, ValueError) as error:
        return {"type": "info", "error": str(error)}


def store(op):
    with LOCK, open(FOLDER / "data" / op["key"].replace("/", "-"), "a+") as log:
        log.seek(0)
        old = json.loads(["null", *log][-1])
        if op["f"] == "read":
            return {"type": "ok", "value": old}
        if op["f"] == "cas" and old != op["value"][0]:
            return {"type": "fail", "error": "mismatch"}
        print(json.dumps(op["value"][1] if op["f"] == "cas" else op["value"]), file=log)
        return {"type": "ok"}


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        for op in map(json.loads, self.rfile):
            op["received"] = time.time()  # a clock fault counts only if the server reads the clock
            result = store(op) if ROLE == "store" else forward(STORE, op)
            self.wfile.write(json.dumps(result).encode() + b"\n")


if ROLE == "client":
    print(json.dumps({"operations": ["read", "write", "cas"]}), flush=True)
    for op in map(json.loads, sys.stdin):
        print(json.dumps({**forward(os.environ["ASSAY_ADDRESS"], op), "id": op["id"]}), flush=True)
    sys.exit()
if ROLE == "front":
    STORE = (FOLDER / "conf/store").read_text()
    connect(STORE).close()  # exits unless the store serves already
for file in FOLDER / "uid", FOLDER / "data/uid", Path(os.path.join("/", "tmp", "uid")):
    file.write_text(str(os.getuid()))
socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(("", int(os.environ["ASSAY_PORT"])), Handler).serve_forever()
