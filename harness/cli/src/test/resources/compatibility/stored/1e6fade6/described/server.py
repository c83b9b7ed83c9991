"""Registers and queues in memory. Each request and each reply is one line of JSON."""

import json
import os
import socketserver
import threading
from typing import Any

data: dict[str, Any] = {}
mutex = threading.Lock()


def apply(f: str, key: str, value: Any) -> dict[str, Any]:
    if f == "read":
        return {"type": "ok", "value": data.get(key)}
    if f == "dequeue":
        return {"type": "ok", "value": data[key].pop(0) if data.get(key) else None}
    if f == "cas" and data.get(key) != value[0]:
        return {"type": "fail", "error": "mismatch"}
    if f == "enqueue":
        data.setdefault(key, []).append(value)
    else:
        data[key] = value[1] if f == "cas" else value
    return {"type": "ok"}


class Connection(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        for line in self.rfile:
            with mutex:
                reply = apply(*json.loads(line))
            self.wfile.write(json.dumps(reply).encode() + b"\n")


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


host, port = os.environ["ASSAY_ADDRESS"].split(":")
Server((host, int(port)), Connection).serve_forever()
