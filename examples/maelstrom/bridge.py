"""Runs a Maelstrom node as a server, and carries its messages over the network.

The arguments are the node's name, the list NAME=HOST,… of all nodes, and the node's shell command. A message between
nodes is a datagram, or has a connection of its own if it is too long for one. Either may be lost, as in Maelstrom.
"""
import itertools
import json
import socket
import subprocess
import sys
import threading
from typing import Any, Callable

CLIENTS, PEERS = 7000, 7001  # ports
LONGEST_DATAGRAM = 60_000

me = sys.argv[1]
hosts = dict(each.split("=") for each in sys.argv[2].split(","))
names = list(hosts)
node = subprocess.Popen("exec " + sys.argv[3], shell=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
writing = threading.Lock()
datagrams = socket.socket(type=socket.SOCK_DGRAM)
datagrams.bind((hosts[me], PEERS))
clients: dict[str, socket.socket] = {}
# A client's number names its node, since another node may reply to a forwarded request.
numbers = itertools.count(len(names) + names.index(me), len(names))


def start(function: Callable[..., None], *arguments: Any) -> None:
    threading.Thread(target=function, args=arguments, daemon=True).start()


def encode(source: str, destination: str, body: dict[str, Any]) -> bytes:
    return json.dumps({"src": source, "dest": destination, "body": body}).encode() + b"\n"


def deliver(line: bytes) -> None:
    with writing:
        node.stdin.write(line)
        node.stdin.flush()


def route(line: bytes) -> None:
    message = json.loads(line)
    to = message["dest"]
    home = to if to in hosts else names[int(to[1:]) % len(names)] if to[1:].isdigit() else None
    try:
        if home is None:
            refusal = {"type": "error", "code": 10, "in_reply_to": message["body"].get("msg_id")}
            start(deliver, encode(to, me, {**refusal, "text": f"Assay has no service {to}"}))
        elif home != me and len(line) > LONGEST_DATAGRAM:
            start(send_long, hosts[home], line)
        elif home != me:
            datagrams.sendto(line, (hosts[home], PEERS))
        elif to == me:
            deliver(line)
        else:
            clients[to].sendall(line)
    except (KeyError, OSError):
        pass  # the client has left, or the link is cut


def send_long(host: str, line: bytes) -> None:
    try:
        with socket.create_connection((host, PEERS), 1) as connection:
            connection.sendall(line)
    except OSError:
        pass


def receive_long(connection: socket.socket) -> None:
    connection.settimeout(2)
    line = connection.makefile("rb").readline()
    if line.endswith(b"\n"):
        route(line)


def receive_datagrams() -> None:
    while True:
        route(datagrams.recv(LONGEST_DATAGRAM))


def serve_client(connection: socket.socket) -> None:
    name = f"c{next(numbers)}"
    clients[name] = connection
    try:
        for line in connection.makefile("rb"):
            deliver(encode(name, me, json.loads(line)))
    finally:
        del clients[name]


def listen(port: int, serve: Callable[[socket.socket], None]) -> None:
    def handle(connection: socket.socket) -> None:
        with connection:
            try:
                serve(connection)
            except OSError:
                pass

    listener = socket.create_server((hosts[me], port))
    while True:
        start(handle, listener.accept()[0])


deliver(encode("c0", me, {"type": "init", "msg_id": 0, "node_id": me, "node_ids": names}))
for output in node.stdout:
    sent = json.loads(output)
    if sent["body"].get("type") == "init_ok":
        start(receive_datagrams)
        start(listen, PEERS, receive_long)
        start(listen, CLIENTS, serve_client)
    elif sent["dest"] == me:
        start(deliver, output)  # the node may be blocked in writing
    else:
        route(output)
sys.exit(node.wait())
