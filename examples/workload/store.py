"""A store with one file per key. With --set bug=early-read, a swap reads before it takes the lock."""

import os
import pathlib
import socketserver
import threading

BUG = os.environ.get("ASSAY_SET_BUG")
data = pathlib.Path(os.environ["ASSAY_DATA"])
folder = os.open(data, os.O_RDONLY)
mutex = threading.Lock()


def read(key):
    return (data / key).read_text() if (data / key).exists() else "null"


def write(key, value):
    try:
        with open(data / "next.tmp", "w") as file:
            file.write(value)
            file.flush()
            os.fsync(file.fileno())
        os.replace(data / "next.tmp", data / key)
        os.fsync(folder)
    except OSError:
        os._exit(1)  # The disk's state is unknown until a restart.


class Connection(socketserver.StreamRequestHandler):
    def handle(self):
        while (line := self.rfile.readline()).endswith(b"\n"):
            key, value = line.decode().split()
            key = key.encode().hex()
            early = read(key) if BUG == "early-read" else None
            with mutex:
                old = early or read(key)
                write(key, value)
            self.wfile.write(old.encode() + b"\n")


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


host, port = os.environ["ASSAY_ADDRESS"].rsplit(":", 1)
Server((host, int(port)), Connection).serve_forever()
