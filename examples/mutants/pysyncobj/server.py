"""A key-value server on PySyncObj 0.3.11. It speaks the line protocol of ../client.py.

Usage: server DATA CLIENT_ADDRESS RAFT_ADDRESS OTHER_RAFT_ADDRESS...

The library alone is unsafe under faults, which would hide the mutants among its own bugs. Journal, Guards and
Network therefore add durability and work around those bugs, without a change to the library's source."""
import gzip
import json
import os
import pickle
import socket
import struct
import sys
import time
import warnings
import zlib

import pysyncobj.serializer
import pysyncobj.syncobj
from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated
from pysyncobj.journal import MemoryJournal
from pysyncobj.poller import POLL_EVENT_TYPE
from pysyncobj.transport import TCPTransport

# Times are in seconds.
TICK = 0.01
HEARTBEAT = 0.02  # also the batching period; a commit takes two
PING = 0.5
PEER_TIMEOUT = 2
REQUEST_TIMEOUT = 2
SNAPSHOT_ENTRIES = 100
UNLIMITED = 2**26  # bytes; more than any log or snapshot of a test
WORD_COUNTS = {"read": 2, "elements": 2, "write": 3, "add": 3, "cas": 4}  # including the operation's name
HEADER = struct.Struct("<II")  # a record's length and CRC
ROLES = ["follower", "candidate", "leader"]

warnings.filterwarnings("ignore", "GzipFile was opened for writing")  # by the library


def log(text: str) -> None:
    print(f"{time.time():.3f} {text}", file=sys.stderr, flush=True)


def sync(path: str) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def replace_durably(temporary: str, path: str) -> None:
    try:
        sync(temporary)
        os.rename(temporary, path)
        sync(os.path.dirname(path))
    except OSError as error:
        log(f"cannot replace {path}: {error}")
        os._exit(1)  # the library would catch any exception, and continue


class Journal(MemoryJournal):
    """Stores entries, term and vote. The library's FileJournal stores only entries, and never syncs them.

    An entry is (command, index, term). A record is (term, vote, number of entries to keep, entries to append)."""

    def __init__(self, path: str, snapshot: str) -> None:
        super().__init__()
        self.path, self.term, self.vote = path, 0, None
        if os.path.exists(path):
            with open(path, "rb") as file:
                self.replay(file)
        if os.path.exists(snapshot):
            # After a crash between a snapshot and its compaction, the library would discard the whole log.
            with gzip.open(snapshot) as file:
                _, last, first, _ = pickle.load(file)
            if first in self[:] and last in self[:]:
                self.deleteEntriesTo(self[:].index(first))
        self.rewrite()

    def replay(self, file) -> None:
        while len(header := file.read(HEADER.size)) == HEADER.size:
            length, checksum = HEADER.unpack(header)
            record = file.read(min(length, UNLIMITED))
            if not record or zlib.crc32(record) != checksum:
                return  # a torn write
            self.term, self.vote, keep, entries = pickle.loads(record)
            self.deleteEntriesFrom(keep)
            for entry in entries:
                self.add(*entry)

    def write(self, path: str, mode: str, keep: int) -> None:
        record = pickle.dumps((self.term, self.vote, keep, self[keep:]))
        with open(path, mode) as file:
            file.write(HEADER.pack(len(record), zlib.crc32(record)) + record)
        self.saved = self[:]

    def rewrite(self) -> None:
        self.write(self.path + ".tmp", "wb", 0)
        replace_durably(self.path + ".tmp", self.path)

    def save(self, term: int, vote: str | None) -> None:
        if (term, vote, self[:]) == (self.term, self.vote, self.saved):
            return
        self.term, self.vote = term, vote
        keep = len(os.path.commonprefix([self.saved, self[:]]))
        if keep == 0:
            self.rewrite()
        else:
            self.write(self.path, "ab", keep)
            sync(self.path)

    def covers(self, index: int, term: int) -> bool:
        return index < self[0][1] or any(entry[1:] == (index, term) for entry in self[:])


class Guards:
    """A mixin for a transport. It saves the journal before each message, and filters what the library mishandles."""

    def __init__(self, store, node, others) -> None:
        self.store, self.journal = store, store._SyncObj__raftLog
        super().__init__(store, node, others)

    def send(self, node, message: dict) -> bool:
        self.journal.save(self.store.raftCurrentTerm, self.store._SyncObj__votedForNodeId)
        if message["type"] == "next_node_idx":
            message["term"] = self.store.raftCurrentTerm
        elif "serialized" in message:
            # Until a snapshot is complete, the receiver would apply commit_index to a log that it has not checked.
            chunk = message["serialized"]
            if not chunk:
                message["commit_index"] = 1
            elif chunk[0]:
                message.update(serialized=(chunk[0], True, True), last=self.journal[1][1:])
            else:
                return True  # the empty last chunk
        return super().send(node, message)

    def _onMessageReceived(self, node, message: dict) -> None:
        if message["type"] == "next_node_idx" and message["term"] != self.store.raftCurrentTerm:
            return  # the library would count a reply from an earlier term
        if "last" in message and self.journal.covers(*message["last"]):
            # The library would install this old snapshot, and delete the acknowledged entries after it.
            # A stray chunk in its place counts only as a heartbeat.
            super()._onMessageReceived(node, {**message, "serialized": (b"", False, False), "commit_index": 1})
            if message["term"] == self.store.raftCurrentTerm:
                reply = {"type": "next_node_idx", "next_node_idx": message["last"][0] + 1}
                self.send(node, {**reply, "reset": False, "success": True})
            return
        if message.get("prevLogIdx") is not None:
            _, index, term = self.journal[-1]
            if term == message["term"] and message["prevLogIdx"] + len(message["entries"]) < index:
                return  # overtaken on a newer connection; the library would delete the later entries
        super()._onMessageReceived(node, message)


class Network(Guards, TCPTransport):
    """Replaces silent connections. The library checks its timeout only when a socket has an event."""

    def __init__(self, store, node, others) -> None:
        self.heard = dict.fromkeys(others, time.monotonic())
        self.pinged = 0.0
        super().__init__(store, node, others)

    def _onNodeConnected(self, node) -> None:
        self.heard[node] = time.monotonic()
        super()._onNodeConnected(node)

    def _onMessageReceived(self, node, message: dict) -> None:
        self.heard[node] = time.monotonic()
        super()._onMessageReceived(node, message)

    def _onTick(self) -> None:
        now = time.monotonic()
        if now - self.pinged > PING:
            self.pinged = now
            for node, connection in list(self._connections.items()):
                if now - self.heard[node] > PEER_TIMEOUT:
                    self.heard[node] = now
                    connection.disconnect()
                else:
                    self.send(node, {"type": "ping"})
        super()._onTick()


class Store(SyncObj):
    """The replicated state. The library puts every attribute that is set after its constructor into snapshots."""

    def __init__(self, data: str, address: str, others: list[str], transport: type = Network) -> None:
        snapshot = f"{data}/snapshot"
        pysyncobj.syncobj.createJournal = lambda path: Journal(path, snapshot)
        pysyncobj.serializer.atomicReplace = replace_durably
        conf = SyncObjConf(
            autoTick=False,
            bindAddress=address,
            maxBindRetries=1,
            raftMinTimeout=0.4,
            raftMaxTimeout=0.8,
            leaderFallbackTimeout=1,
            appendEntriesPeriod=HEARTBEAT,
            connectionTimeout=PEER_TIMEOUT,
            connectionRetryTime=0.1,
            commandsWaitLeader=False,
            journalFile=f"{data}/journal",
            fullDumpFile=snapshot,
            useFork=False,
            logCompactionMinEntries=SNAPSHOT_ENTRIES,
            # The library is safe only if each request reaches the end of the leader's log.
            appendEntriesBatchSizeBytes=UNLIMITED,
            logCompactionBatchSize=UNLIMITED,
            onStateChanged=lambda _, role: log(f"role={ROLES[role]} term={self.raftCurrentTerm}"),
        )
        super().__init__(address, others, conf, transportClass=transport)
        journal = self._SyncObj__raftLog
        self._SyncObj__raftCurrentTerm, self._SyncObj__votedForNodeId = journal.term, journal.vote
        self.registers: dict[str, str] = {}
        self.sets: dict[str, list[str]] = {}

    @replicated
    def execute(self, operation: str, key: str, *values: str) -> str | None:
        """Returns the answer, or None for a plain "ok". Reads go through the log too."""
        if operation == "read":
            return "ok " + self.registers.get(key, "null")
        if operation == "elements":
            return f"ok [{','.join(self.sets.get(key, []))}]"
        if operation == "add":
            self.sets.setdefault(key, []).append(values[0])
        elif operation == "cas" and self.registers.get(key) != values[0]:
            return "fail mismatch"
        else:
            self.registers[key] = values[-1]
        return None

    def submit(self, request: str, reply) -> None:
        """Calls reply with the answer at most once, now or in a later tick."""

        def finish(answer: str | None, error: int) -> None:
            if error == FAIL_REASON.SUCCESS:
                reply(answer or "ok")
            else:
                reply("fail discarded" if error == FAIL_REASON.DISCARDED else f"info error {error}")

        words = request.split()
        if words[:1] == ["leads"]:
            reply("ok " + json.dumps(self._isLeader()))
        elif not words or len(words) != WORD_COUNTS.get(words[0]):
            reply("fail malformed")
        elif not self._isLeader():
            reply("fail follower")
        else:
            self.execute(*words, callback=finish)
            self._checkCommandsToApply()  # by the next tick, this node might be a follower, and forward the request


class Client:
    """A client's connection, which has at most one open request."""

    def __init__(self, store: Store, connection: socket.socket, deadlines: dict) -> None:
        self.store, self.connection, self.deadlines, self.received = store, connection, deadlines, b""
        connection.setblocking(False)
        store._poller.subscribe(connection.fileno(), self.read, POLL_EVENT_TYPE.READ | POLL_EVENT_TYPE.ERROR)

    def read(self, descriptor: int, _event: int) -> None:
        try:
            data = self.connection.recv(4096)
        except BlockingIOError:
            return
        except OSError:
            data = b""
        if not data:
            self.store._poller.unsubscribe(descriptor)
            self.connection.close()
        *requests, self.received = (self.received + data).split(b"\n")
        for request in requests:
            self.start(request.decode(errors="replace"))

    def start(self, request: str) -> None:
        def reply(answer: str) -> None:
            if self.deadlines.pop(reply, None) is not None:
                try:
                    self.connection.sendall(answer.encode() + b"\n")
                except OSError:
                    pass  # the client times out

        self.deadlines[reply] = time.monotonic() + REQUEST_TIMEOUT
        self.store.submit(request, reply)


def main() -> None:
    data, listen, address, *others = sys.argv[1:]
    data = os.path.abspath(data)
    os.makedirs(data, exist_ok=True)
    sync(os.path.dirname(data))
    store = Store(data, address, others)
    deadlines: dict = {}  # of the open requests, by their reply function
    host, port = listen.split(":")
    listener = socket.create_server((host, int(port)))
    listener.setblocking(False)

    def accept(_descriptor: int, _event: int) -> None:
        try:
            Client(store, listener.accept()[0], deadlines)
        except (BlockingIOError, ConnectionError):
            pass  # the connection was reset first

    store._poller.subscribe(listener.fileno(), accept, POLL_EVENT_TYPE.READ)
    while True:
        store.doTick(TICK)
        now = time.monotonic()
        for reply in [reply for reply, deadline in deadlines.items() if deadline < now]:
            reply("info timeout")
