"""A placeholder for your server. Each key holds a list, and each change is synced to a log."""

import collections
import os
import socketserver
import threading
import time

BUG = os.environ.get("ASSAY_SET_BUG")
lists = collections.defaultdict(list)
mutex = threading.Lock()
# for lock
holders = {}  # A lock is released when its holder disconnects.
# end


def apply(record: str) -> None:
    match record.split():
        case ["push", key, value, _]:
            lists[key].append(value)
        case ["pop", key, _]:
            del lists[key][:1]
        case ["clear", key, _]:
            lists.pop(key, None)


def change(*words: str) -> None:
    # Clock faults apply only to a server that reads the wall clock, as for this timestamp.
    record = " ".join([*words, str(int(time.time()))])
    try:
        log.write(record.encode() + b"\n")
        log.flush()
        os.fsync(log.fileno())
    except OSError:
        os._exit(1)  # The disk's state is unknown until a restart.
    apply(record)


def answer(connection: object, f: str, key: str, *values: str) -> list[str]:
    held = lists[key]
    match f:
        # for registers kv
        case "read":
            return ["ok", *(held[-2:-1] if BUG == "stale-read" and len(held) % 5 == 0 else held[-1:])]
        case "write" | "cas":
            if f == "cas" and held[-1:] != [values[0]]:
                return ["no", "mismatch"]
            change("push", key, values[-1])
        case "delete":
            change("clear", key)
        # end
        # for kv
        case "add" | "append":
            if not (BUG == "lost-append" and values[0] == "9"):
                change("push", key, values[0])
        case "elements" | "list":
            return ["ok", *held]
        case "increase":
            change("push", key, "1")
        case "count":
            return ["ok", str(len(held))]
        # end
        # for queue
        case "enqueue":
            if BUG == "taken-twice" and values[0] == "9":
                change("push", key, values[0])
            change("push", key, values[0])
        case "dequeue":
            first = held[:1]
            if first:
                change("pop", key)
            return ["ok", *first]
        # end
        # for lock
        case "acquire":
            if key in holders and not (BUG == "held-twice" and len(held) % 3 == 0):
                return ["no", "held"]
            holders[key] = connection
            change("push", key, values[0])
            return ["ok", str(len(held))]
        case "alive":
            pass
        case "release":
            if holders.get(key) is connection:
                del holders[key]
        case "fence":
            if held and int(held[-1]) > int(values[0]):
                return ["no", "fenced"]
            change("push", key, values[0])
        # end
        case _:
            return ["no", "unknown"]
    return ["ok"]


class Connection(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        while (line := self.rfile.readline()).endswith(b"\n"):
            with mutex:
                words = answer(self, *line.decode().split())
            self.wfile.write(" ".join(words).encode() + b"\n")
    # for lock

    def finish(self) -> None:
        with mutex:
            for key in [key for key in holders if holders[key] is self]:
                del holders[key]
    # end


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


log = open(os.path.join(os.environ["ASSAY_DATA"], "log"), "a+b")
log.seek(0)
stored = log.read()
stored = stored[:stored.rfind(b"\n") + 1]  # A crash may have torn the last record.
log.truncate(len(stored))
os.fsync(log.fileno())
os.fsync(os.open(os.environ["ASSAY_DATA"], os.O_RDONLY))
for stored_record in stored.decode("latin-1").split("\n"):
    apply(stored_record)
host, port = os.environ["ASSAY_ADDRESS"].rsplit(":", 1)
Server((host, int(port)), Connection).serve_forever()
