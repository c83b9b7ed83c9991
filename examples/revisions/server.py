"""A store of one node that numbers its changes. It can make one mistake for each guarantee."""

import json
import os
import select
import socket
import socketserver
import sys
import threading
import time
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]
Item = tuple[str, int | None, int]  # key, value (None for a delete), revision
State = dict[str, Item]

HOST, PORT, DATA, MISTAKE = sys.argv[1:]
KEPT_REVISIONS = 60
# An untrue notice shows only while a watch is behind, so watches then catch up slowly.
REVISIONS_PER_MESSAGE = 2 if MISTAKE == "watch-progress" else 16
TICK_SECONDS = 0.02
NOTICE_SECONDS = 0.5


class Store:
    """Keeps all keys and the events for each revision since the last compaction."""

    def __init__(self, path: str) -> None:
        self.mutex = threading.Lock()
        self.revision = self.oldest = 1
        self.states: dict[int, State] = {1: {}}
        self.events: dict[int, list[Item]] = {1: []}
        self.log = open(path, "a+b")
        self.log.seek(0)
        intact = 0
        for line in self.log.read().split(b"\n")[:-1]:
            try:
                self.apply(json.loads(line.decode()))
            except ValueError:
                break  # A crash has torn the last record, which was never acknowledged.
            intact += len(line) + 1
        self.log.truncate(intact)
        os.fsync(self.log.fileno())
        os.fsync(os.open(DATA, os.O_RDONLY))

    def append(self, events: list[Item]) -> None:
        """After a disk error, the end of the log is unknown until a restart."""
        try:
            self.log.write(json.dumps(events).encode() + b"\n")
            self.log.flush()
            os.fsync(self.log.fileno())
        except OSError as error:
            print("cannot write the log:", error, flush=True)
            os._exit(1)

    def apply(self, events: list[Item]) -> None:
        state = self.states[self.revision] | {event[0]: event for event in events}
        self.revision += 1
        self.states[self.revision] = {k: item for k, item in state.items() if item[1] is not None}
        self.events[self.revision] = events
        self.compact(self.revision - KEPT_REVISIONS)

    def compact(self, oldest: int) -> None:
        while self.oldest < oldest:
            del self.states[self.oldest], self.events[self.oldest]
            self.oldest += 1

    def run(self, steps: list[list[Any]]) -> list[Any] | None:
        """Executes steps at one revision. Returns None if a read's revision is not kept."""
        state = dict(self.states[self.revision])
        events: list[Item] = []
        results: list[Any] = []
        refused = False
        for kind, key, *argument in steps:
            if kind == "put":
                state[key] = (key, argument[0], self.revision + 1)
                events.append(state[key])
                results.append(None)
            elif kind == "delete":
                results.append(state.pop(key, None) is not None)
                events += [(key, None, self.revision + 1)] if results[-1] else []
            else:
                at = 0 if MISTAKE == "revisions" else argument[0]
                refused |= at > 0 and at not in self.states
                then = self.states.get(at, state)
                results.append([item for k, item in sorted(then.items()) if k.startswith(key)])
        if events and (not refused or MISTAKE == "failed-writes"):
            self.append(events)
            self.apply(events)
        return None if refused else results

    def answer(self, f: str, key: str, value: Any) -> Json:
        if f == "compact":
            self.compact(self.revision)
            return {"type": "ok", "value": {"revision": self.revision}}
        result: Json = {}
        if f == "txn-if":
            modified = self.states[self.revision].get(key, (key, None, 0))[2]
            result["succeeded"] = modified == value["modified"]
            steps = value["then" if result["succeeded"] else "else"]
        else:
            steps = [[f, key, value["value"] if f == "put" else value]]
        results = self.run(steps)
        if results is None:
            return {"type": "fail", "error": "compacted"}
        if f == "txn-if":
            result["results"] = results
        elif f != "put":
            result["deleted" if f == "delete" else "items"] = results[0]
        return {"type": "ok", "value": {"revision": self.revision, **result}}


@dataclass
class Watch:
    prefix: str
    start: int
    next: int
    notify: bool
    notice_due: float = 0.0


class Stream:
    """The watches of one connection. Each method returns the messages to send."""

    def __init__(self) -> None:
        self.watches: dict[int, Watch] = {}

    def handle(self, f: str, key: str, value: Any) -> list[Json]:
        now = STORE.revision
        if f == "watch":
            start = value["from"] or now + 1
            prefix = key[:-1] if MISTAKE == "watch-range" else key
            self.watches[value["watch"]] = Watch(prefix, start, start, value["notify"])
            return [{"watch": value["watch"], "created": now}]
        if f == "unwatch":
            return [{"watch": value, "cancelled": True}] if self.watches.pop(value, None) else []
        # A notice for the stream must be true for all its watches, or it must not be sent.
        sent = [] if MISTAKE == "watch-progress" else self.advance_all()
        begun = all(watch.start <= now + 1 for watch in self.watches.values())
        complete = all(watch.next > now for watch in self.watches.values())
        if begun and (complete or MISTAKE == "watch-progress"):
            sent.append({"progress": now})
        return sent

    def advance_all(self) -> list[Json]:
        return [
            {"watch": number, **message}
            for number, watch in list(self.watches.items())
            for message in self.advance(number, watch)
        ]

    def advance(self, number: int, watch: Watch) -> list[Json]:
        if watch.next < STORE.oldest:
            del self.watches[number]
            return [{"compacted": STORE.oldest}]
        revisions = range(watch.next, STORE.revision + 1)[:REVISIONS_PER_MESSAGE]
        changes = [[e for e in STORE.events[r] if e[0].startswith(watch.prefix)] for r in revisions]
        watch.next += len(revisions)
        if MISTAKE == "watch-ordered" and len(revisions) > 1:
            watch.next -= 1
        events = [event for change in chosen(watch, [c for c in changes if c]) for event in change]
        if MISTAKE == "watch-atomic" and events:
            return [{"events": [event]} for event in events]
        if events:
            return [{"events": events}]
        if watch.notify and watch.next == STORE.revision + 1 and watch.notice_due < time.monotonic():
            watch.notice_due = time.monotonic() + NOTICE_SECONDS
            return [{"progress": STORE.revision}]
        return []


def chosen(watch: Watch, changes: list[list[Item]]) -> list[list[Item]]:
    """The changes of one message: all of them, unless the server makes a mistake."""
    if MISTAKE == "watch-resumable" and len(changes) > 1 and changes[0][0][2] == watch.start:
        return changes[1:]
    if MISTAKE == "watch-gapless" and len(changes) > 2:
        overwritten = {event[0] for event in changes[-1]}
        kept = [c for c in changes[1:-1] if any(event[0] not in overwritten for event in c)]
        return [changes[0], *kept, changes[-1]]
    return changes


class Connection(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        self.request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        try:
            self.serve(Stream())
        except OSError:
            pass  # The client has gone.

    def serve(self, stream: Stream) -> None:
        unread = b""
        while True:
            if select.select([self.request], [], [], TICK_SECONDS if stream.watches else None)[0]:
                if not (received := self.request.recv(65536)):
                    return
                unread += received
            *lines, unread = unread.split(b"\n")
            replies: list[Json] = []
            with STORE.mutex:
                for f, key, value in map(json.loads, lines):
                    if f in ("watch", "unwatch", "progress"):
                        replies += stream.handle(f, key, value)
                    else:
                        replies.append(STORE.answer(f, key, value))
                replies += stream.advance_all()
            if replies:
                self.request.sendall("".join(json.dumps(each) + "\n" for each in replies).encode())


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


STORE = Store(os.path.join(DATA, "log"))
print("starting at revision", STORE.revision, flush=True)
Server((HOST, int(PORT)), Connection).serve_forever()
