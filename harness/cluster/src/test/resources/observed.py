"""A node for ObservedServerIT: observed.py PORT MANNER.

MANNER is reads (the wall clock), forks (only a forked worker reads it), deaf (to SIGTERM), or plain.
"""
import os
import select
import signal
import socket
import sys
import time

port: int = int(sys.argv[1])
manner: str = sys.argv[2]
if manner == "deaf":
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
listener: socket.socket = socket.create_server(("127.0.0.1", port))
if manner == "forks" and os.fork() == 0:
    listener.close()
    while True:
        time.time()
        select.select([], [], [], 0.05)
while True:
    if manner == "reads":
        time.time()
    if select.select([listener], [], [], 0.05)[0]:
        try:
            with listener.accept()[0] as link:
                link.recv(4)
                link.sendall(b"Mode: standalone")
        except OSError:
            pass
