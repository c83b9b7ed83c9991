"""Issues ids from ranges that it reserves on disk. A restart skips the rest of a range."""
import os
import socket
import sys

RANGE = 10
host, port, data, bug = sys.argv[1:]
directory = os.open(data, os.O_RDONLY)
record = os.open(f"{data}/reserved", os.O_RDWR | os.O_CREAT)
os.fsync(directory)


def reserve(limit: int) -> int:
    os.pwrite(record, limit.to_bytes(8, "big"), 0)
    if bug != "unsynced":
        os.fsync(record)
    return limit


issued = reserved = 0 if bug == "forgetful" else int.from_bytes(os.read(record, 8), "big")
listener = socket.create_server((host, int(port)))
while True:
    link, _ = listener.accept()
    with link:
        if issued == reserved:
            reserved = reserve(reserved + RANGE)
        issued += 1
        try:
            link.sendall(f"{host}/{issued}\n".encode())
        except OSError:
            pass
