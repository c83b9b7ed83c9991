"""Registers in a log that is never synced, so a power loss undoes acknowledged writes."""

import json
import os
import socketserver
import threading
from typing import Any

log = open(os.environ["ASSAY_DATA"] + "/log", "a+", buffering=1)
log.seek(0)
data: dict[str, Any] = dict(json.loads(line) for line in log if line.endswith("\n"))
mutex = threading.Lock()


def apply(f: str, key: str, value: Any) -> dict[str, Any]:
    if f == "read":
        return {"type": "ok", "value": data.get(key)}
    if f == "cas" and data.get(key) != value[0]:
        return {"type": "fail", "error": "mismatch"}
    data[key] = value[1] if f == "cas" else value
    print(json.dumps([key, data[key]]), file=log)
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
