"""Traffic between the hosts of SshHostsIT.

serve PORT                  echoes TCP and UDP in the background
try ADDRESS PORT SECONDS    prints the protocols over which an echo arrives
talk ADDRESS PORT PROTOCOL  exchanges messages over one socket, and prints a line for each
"""

import itertools
import os
import socket
import sys
import threading
import time

KINDS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}


def echo_stream(connection: socket.socket) -> None:
    with connection:
        while data := connection.recv(1):
            connection.send(data)


def echo_datagrams(server: socket.socket) -> None:
    while True:
        server.sendto(*server.recvfrom(1))


def serve(port: int) -> None:
    listener = socket.create_server(("", port), family=socket.AF_INET6, dualstack_ipv6=True)
    datagrams = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    datagrams.bind(("", port))
    if os.fork():
        return
    for stream in range(3):
        os.dup2(os.open(os.devnull, os.O_RDWR), stream)
    threading.Thread(target=echo_datagrams, args=[datagrams]).start()
    while True:
        threading.Thread(target=echo_stream, args=[listener.accept()[0]]).start()


def connect(address: str, port: int, protocol: str, seconds: float) -> socket.socket:
    client = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, KINDS[protocol])
    client.settimeout(seconds)
    client.connect((address, port))
    return client


def exchange(client: socket.socket) -> None:
    client.send(b"x")
    if client.recv(1) != b"x":
        raise ConnectionError("closed")


def attempt(address: str, port: int, seconds: float) -> None:
    for protocol in KINDS:
        try:
            exchange(connect(address, port, protocol, seconds))
            print(protocol)
        except OSError:
            pass


def talk(address: str, port: int, protocol: str) -> None:
    """Never reconnects or repeats, so one reset or lost datagram ends the output for good."""
    client = connect(address, port, protocol, 3600)
    for number in itertools.count(1):
        began = time.monotonic()
        exchange(client)
        print(number, round(1000 * (time.monotonic() - began)), flush=True)
        time.sleep(0.05)


if sys.argv[1] == "serve":
    serve(int(sys.argv[2]))
elif sys.argv[1] == "try":
    attempt(sys.argv[2], int(sys.argv[3]), float(sys.argv[4]))
else:
    talk(sys.argv[2], int(sys.argv[3]), sys.argv[4])
