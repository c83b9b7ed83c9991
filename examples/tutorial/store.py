"""A replicated key-value store with three bugs, which the tutorial finds and fixes.

One fixed node, the primary, executes all requests and logs each change. The other nodes
are backups: they forward requests to the primary, and copy its data twice a second.
"""

import json
import os
import socket
import socketserver
import sys
import threading
import time

NAME, FOLDER = sys.argv[1:]  # A node's name is also its host name.
PRIMARY = "n1"
PORT = 7000
LOG = os.path.join(FOLDER, "log")
SNAPSHOT = os.path.join(FOLDER, "snapshot")
data = {}
lock = threading.Lock()


def write_file(path, text):
    with open(path, "w") as file:
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    folder = os.open(FOLDER, os.O_RDONLY)
    os.fsync(folder)  # Makes the file's name durable.
    os.close(folder)


def recover():
    """Loads the snapshot, replays the log, and saves the result as the next snapshot."""
    if os.path.exists(SNAPSHOT):
        with open(SNAPSHOT) as file:
            data.update(json.load(file))
    if os.path.exists(LOG):
        with open(LOG, "rb") as file:
            for line in file:
                try:
                    data.update(json.loads(line))
                except ValueError:
                    break  # A crash has left the last line incomplete.
    write_file(SNAPSHOT, json.dumps(data))
    write_file(LOG, "")


def commit(changes):
    with open(LOG, "a") as file:
        file.write(json.dumps(changes) + "\n")
        file.flush()
    data.update(changes)
    print("committed", changes, flush=True)


def execute(f, key, value):
    with lock:
        if f == "read":
            return {"type": "ok", "value": data.get(key)}
        if f == "elements":
            return {"type": "ok", "value": [data[k] for k in data if k.startswith(key + "/")]}
        if f == "dump":
            return {"type": "ok", "value": dict(data)}
        if f == "write":
            commit({key: value})
        elif f == "add":
            commit({f"{key}/{value}": value})
        elif f == "cas" and data.get(key) == value[0]:
            commit({key: value[1]})
        else:
            return {"type": "fail", "error": "mismatch"}
        return {"type": "ok"}


def forward(f, key, value):
    try:
        connection = socket.create_connection((PRIMARY, PORT), timeout=0.2)
    except OSError:
        if f == "read":
            return execute(f, key, value)  # Stay available: answer from the local copy.
        return {"type": "fail", "error": "primary unreachable"}
    with connection:
        try:
            connection.settimeout(2)
            connection.sendall(json.dumps([f, key, value]).encode() + b"\n")
            return json.loads(connection.makefile().readline())
        except (OSError, ValueError):
            return {"type": "info", "error": "no reply from the primary"}


def replicate():
    while True:
        dump = forward("dump", None, None).get("value", {})
        with lock:
            changes = {key: value for key, value in dump.items() if data.get(key) != value}
            if changes:
                commit(changes)
        time.sleep(0.5)


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        serve = execute if NAME == PRIMARY else forward
        for line in self.rfile:
            self.wfile.write(json.dumps(serve(*json.loads(line))).encode() + b"\n")


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


recover()
print("primary" if NAME == PRIMARY else "backup", "starts with", len(data), "keys", flush=True)
if NAME != PRIMARY:
    threading.Thread(target=replicate, daemon=True).start()
Server((NAME, PORT), Handler).serve_forever()
