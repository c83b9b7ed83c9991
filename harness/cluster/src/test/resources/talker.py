"""A node for ProxyBypassIT: talker.py serve|call|both|idle tcp|udp|unix|unix-datagram PORT [STYLE].

STYLE is lasting (one connection), short (one for each message) or once; autobound lets the
kernel choose the name of a Unix socket. Prints a line when ready.
"""
import socket
import sys
import threading
import time

role, protocol, port = sys.argv[1], sys.argv[2], int(sys.argv[3])
style = sys.argv[4] if len(sys.argv) > 4 else "lasting"
unix = protocol.startswith("unix")
stream = protocol in ("tcp", "unix")
target = "\0talker-%d" % port if unix else ("127.0.0.1", port)


def make():
    return socket.socket(socket.AF_UNIX if unix else socket.AF_INET,
                         socket.SOCK_STREAM if stream else socket.SOCK_DGRAM)


def echo(link):
    with link:
        while link.recv(16):
            time.sleep(0.02)
            link.send(b"y")


def serve(listener):
    while True:
        if stream:
            threading.Thread(target=echo, args=(listener.accept()[0],), daemon=True).start()
        else:
            listener.recv(16)


def call():
    link = make()
    if stream or style == "lasting":
        link.connect(target)
        link.send(b"x")
    else:
        link.sendto(b"x", target)
    if stream:
        link.recv(16)
    if style != "lasting":
        link.close()
    return link


if style == "autobound":
    target = ""
if role != "call":
    listener = make()
    if protocol == "tcp":
        # A free port may still have an earlier server's connections in TIME_WAIT.
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    listener.bind(target)
    if stream:
        listener.listen(50)
    threading.Thread(target=serve, args=(listener,), daemon=True).start()
kept = call() if role in ("call", "both") else None
print("ready", flush=True)
for _ in range(6000):
    time.sleep(0.01)
    if style == "short":
        call()
