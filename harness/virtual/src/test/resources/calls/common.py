"""Support for the other programs in this folder, which print what system calls do.

EmulatedCallsIT runs each of them in an empty, writable folder, on the real kernel and on the emulated one.
The output must be the same, so a program prints no address, pid, port or measured time.
"""
import ctypes
import errno
import os
import pathlib
import select
import socket
import threading
from typing import Callable

LIBC = ctypes.CDLL(None, use_errno=True)
LIBC.syscall.restype = ctypes.c_long
SETTLE = 0.05  # seconds in which the real kernel delivers a packet on loopback
BAD = 8  # an address that is not mapped
CLOSED = 999  # a descriptor that is not open
TABLE = pathlib.Path(__file__).parents[3] / "main/resources/dev/assay/virtual/linux/calls.txt"
NUMBERS = {name: int(words[0]) + at for words in map(str.split, TABLE.read_text().splitlines()[1:])
           for at, name in enumerate(words[1:])}


def raw(call: str, *arguments: object) -> int:
    """Makes exactly this system call. An argument is a number, bytes or a ctypes object."""
    values = [ctypes.c_long(each) if isinstance(each, int) else each for each in arguments]
    result: int = LIBC.syscall(ctypes.c_long(NUMBERS[call]), *values, *[ctypes.c_long(0)] * (6 - len(values)))
    if result == -1:
        raise OSError(ctypes.get_errno(), call)
    return result


def buffer(size_or_content: int | bytes) -> ctypes.Array[ctypes.c_char]:
    content = bytes(size_or_content)
    return ctypes.create_string_buffer(content, len(content))


def show(name: str, call: Callable[[], object]) -> None:
    try:
        print(name, call(), flush=True)
    except OSError as error:
        print(name, errno.errorcode.get(error.errno or 0, type(error).__name__), flush=True)


def fails(call: str, *arguments: object) -> None:
    """Prints a system call's error, as in "stat: ENOENT". Every handler needs such a line."""
    show(call + ":", lambda: raw(call, *arguments))


def events(file: socket.socket | int) -> int:
    poll = select.poll()
    poll.register(file, select.POLLIN | select.POLLOUT | select.POLLRDHUP)
    return sum(ready for _, ready in poll.poll(0))


def connected() -> tuple[socket.socket, socket.socket]:
    with socket.create_server(("127.0.0.1", 0)) as server:
        client = socket.create_connection(server.getsockname())
        return client, server.accept()[0]


def later(work: Callable[[], object]) -> threading.Thread:
    thread = threading.Timer(SETTLE, work)
    thread.start()
    return thread


def run(*groups: Callable[[], None]) -> None:
    os.umask(0o022)
    for group in groups:
        group()
    print("end")
