"""A node for PatchedClocksIT: clocks.py PORT [waits|late].

It appends its wall clocks to the file "clocks".
With "waits", a thread sleeps until a time on the wall clock. With "late", one does so after a jump.
"""
import ctypes
import select
import socket
import sys
import threading
import time

libc: ctypes.CDLL = ctypes.CDLL(None)
libc.time.restype = ctypes.c_long
pair = (ctypes.c_long * 2)()


def wait(after: float) -> None:
    while time.time() < after:
        time.sleep(0.01)
    libc.clock_nanosleep(0, 1, (ctypes.c_long * 2)(int(time.time()) + 600, 0), None)


if sys.argv[2:]:
    after: float = time.time() + 1000 if sys.argv[2] == "late" else 0
    threading.Thread(target=wait, args=(after,), daemon=True).start()
listener: socket.socket = socket.create_server(("127.0.0.1", int(sys.argv[1])))
while True:
    libc.gettimeofday(pair, None)
    with open("clocks", "a") as log:
        log.write(f"{time.time()} {pair[0] + pair[1] / 1e6} {libc.time(None)}\n")
    time.sleep(0.01)
    if select.select([listener], [], [], 0)[0]:
        try:
            with listener.accept()[0] as link:
                link.recv(4)
                link.sendall(b"Mode: standalone")
        except OSError:
            pass
