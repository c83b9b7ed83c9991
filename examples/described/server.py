"""A placeholder for your server: registers, replicated by Paxos without a log.

A candidate gets a majority to promise its term, and adopts the newest state among them. As the
leader, it sends the whole state to a majority before it answers any request, even a read.
"""

import json
import os
import queue
import random
import socket
import socketserver
import sys
import threading
import time
from typing import Any, NamedTuple, Optional

HOST, PORT, DATA, PEERS = sys.argv[1:]
NODES = PEERS.split(",")
WEAK = os.environ.get("ASSAY_SET_MODE") == "weak"
HEARTBEAT, TIMEOUT = 0.1, 0.5  # seconds


class State(NamedTuple):
    """The content of a node's disk, and also the only message between nodes."""

    term: int  # The node rejects messages from lower terms.
    version: list[int]  # The term in which the registers last changed, and a counter.
    registers: dict[str, Any]


state = State(0, [0, 0], {})
won_term = -1  # The node leads while this is its term.
election_time = time.monotonic() + HEARTBEAT * NODES.index(HOST)
disk_lock = threading.Lock()
leader_lock = threading.Lock()  # A node has one broadcast in progress at a time.
outboxes = {host: queue.SimpleQueue() for host in NODES if host != HOST}


def save(new: State) -> State:
    """Replaces the file atomically. After a disk error, its content is unknown until a restart."""
    try:
        with open(f"{DATA}/state.new", "w") as file:
            file.write(json.dumps(new))
            file.flush()
            os.fsync(file.fileno())
        os.rename(f"{DATA}/state.new", f"{DATA}/state")
        folder = os.open(DATA, os.O_RDONLY)
        os.fsync(folder)
        os.close(folder)
    except OSError as error:
        print("cannot save the state:", error, flush=True)
        os._exit(1)
    return new


def accept(message: State) -> Optional[State]:
    """Returns this node's durable state, or None if it has promised a higher term."""
    global state, election_time
    with disk_lock:
        if message.term < state.term:
            return None
        new = message if message.version > state.version else state._replace(term=message.term)
        if new != state:
            state = save(new)
        election_time = time.monotonic() + TIMEOUT * random.uniform(1, 2)
        return state


def send_to(host: str) -> None:
    """Delivers the messages for one peer, and drops those that are no longer awaited."""
    peer = None
    while True:
        message, deadline, replies = outboxes[host].get()
        if time.monotonic() > deadline:
            continue
        try:
            peer = peer or socket.create_connection((host, int(PORT)), TIMEOUT).makefile("rw")
            print(json.dumps(["accept", "", message]), file=peer, flush=True)
            reply = json.loads(peer.readline())
            replies.put(reply and State(*reply))
        except (OSError, ValueError):
            peer = None
            replies.put(None)


def broadcast(message: State) -> list[State]:
    """Returns the states of a majority that has accepted the message, or else resigns."""
    global won_term
    own = accept(message)  # Durable first, so that a restarted node never reuses a term.
    if own:
        accepted, replies, deadline = [own], queue.SimpleQueue(), time.monotonic() + TIMEOUT
        for outbox in outboxes.values():
            outbox.put((message, deadline, replies))
        try:
            while len(accepted) <= len(NODES) // 2:
                if reply := replies.get(timeout=max(0, deadline - time.monotonic())):
                    accepted.append(reply)
            return accepted
        except queue.Empty:
            pass
    won_term = -1
    return []


def campaign() -> bool:
    global won_term
    term = (state.term // len(NODES) + 1) * len(NODES) + NODES.index(HOST)  # unique to this node
    if promises := broadcast(state._replace(term=term)):
        newest = max(promises, key=lambda promise: promise.version)
        if broadcast(State(term, [term, 0], newest.registers)):
            won_term = term
            print("became the leader in term", term, flush=True)
    return won_term == term


def execute(f: str, key: str, value: Any) -> dict[str, Any]:
    now = state
    if now.term != won_term:
        return {"error": "not the leader"}
    held = now.registers.get(key)
    mismatch = f == "cas" and held != value[0]
    if f != "read" and not mismatch:
        registers = {**now.registers, key: value[1] if f == "cas" else value}
        if f == "delete":
            del registers[key]
        now = State(now.term, [now.term, now.version[1] + 1], registers)
    if not broadcast(now):
        return {"error": "no majority"}
    return {"error": "mismatch"} if mismatch else {"value": held if f == "read" else value}


def answer(f: str, key: str, value: Any) -> Any:
    now = state
    if f == "accept":
        return accept(State(*value))
    if f == "status":  # Clock faults apply only to a server that reads the wall clock.
        return {"leader": now.term == won_term, "term": now.term, "time": time.time()}
    if f == "read" and WEAK:  # The bug: this node may have missed writes.
        return {"value": now.registers.get(key)}
    with leader_lock:
        return campaign() if f == "campaign" else execute(f, key, value)


class Connection(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        try:
            while (line := self.rfile.readline()).endswith(b"\n"):
                self.wfile.write(json.dumps(answer(*json.loads(line))).encode() + b"\n")
        except ConnectionError:
            pass


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


if "state" in os.listdir(DATA):
    with open(f"{DATA}/state") as stored:
        state = save(State(*json.load(stored)))  # The last process may have died before its sync.
    election_time += TIMEOUT * 2 if outboxes else 0  # Another node may lead already.
threading.Thread(target=Server((HOST, int(PORT)), Connection).serve_forever, daemon=True).start()
for other in outboxes:
    threading.Thread(target=send_to, args=[other], daemon=True).start()
while True:
    with leader_lock:
        if (current := state).term == won_term:
            broadcast(current)
        elif time.monotonic() > election_time:
            campaign()
    time.sleep(HEARTBEAT)
