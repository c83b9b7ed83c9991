"""The kernel's asynchronous I/O. Runs on a disk with a crash model too."""
import ctypes
import os
import struct

from common import BAD, CLOSED, buffer, fails, later, raw, run, show

READ, WRITE, SYNC, SYNC_DATA, READ_VECTOR, WRITE_VECTOR = 0, 1, 2, 3, 7, 8
Memory = ctypes.Array[ctypes.c_char]


def set_up() -> int:
    context = ctypes.c_long(0)
    raw("io_setup", 16, ctypes.byref(context))
    return context.value


def request(operation: int, file: int, data: Memory | None = None, count: int = 0, offset: int = 0,
            counter: int = 0) -> Memory:
    address = 0 if data is None else ctypes.addressof(data)
    return buffer(struct.pack("QIIHhIQQqQII", operation, 0, 0, operation, 0, file, address, count, offset, 0,
                              counter != 0, counter))


def pointers(*requests: Memory) -> Memory:
    return buffer(b"".join(struct.pack("Q", ctypes.addressof(each)) for each in requests))


def complete(context: int, *requests: Memory, call: str = "io_getevents") -> list[tuple[int, ...]]:
    count = raw("io_submit", context, len(requests), pointers(*requests))
    room = buffer(32 * count)
    raw(call, context, count, count, room, 0)
    return sorted(struct.iter_unpack("Q8xq8x", room))


def transfers() -> None:
    context, file, counter = set_up(), os.open("a", os.O_CREAT | os.O_RDWR), os.eventfd(0)
    data, room = buffer(b"abcd"), buffer(9)
    show("several", lambda: complete(context, request(WRITE, file, data, 4), request(WRITE, file, data, 2, 4, counter),
                                     request(READ, file, room, 9, 1, counter)))
    show("read", lambda: (room.raw, os.eventfd_read(counter)))
    show("syncs", lambda: complete(context, request(SYNC, file), request(SYNC_DATA, file), call="io_pgetevents"))
    vector = buffer(struct.pack("4Q", ctypes.addressof(room), 1, ctypes.addressof(room) + 3, 2))
    show("vectors", lambda: (complete(context, request(WRITE_VECTOR, file, vector, 2, 6),
                                      request(READ_VECTOR, file, vector, 2)), room.raw, os.pread(file, 20, 0)))
    show("up to a bad one", lambda: complete(context, request(READ, file, room, 1), request(READ, CLOSED, room, 1)))
    for bad in [request(99, file), request(READ, CLOSED, room, 1), request(READ, file, room, 1, -1),
                request(WRITE, os.open("a", os.O_RDONLY), data, 1), request(READ, file, room, 1, 0, file)]:
        fails("io_submit", context, 1, pointers(bad))
    fails("io_cancel", context, request(READ, file, room, 1), buffer(32))
    show("timeout", lambda: raw("io_getevents", context, 1, 1, buffer(32), buffer(struct.pack("qq", 0, 10**6))))
    show("no minimum", lambda: raw("io_getevents", context, 0, 1, buffer(32), 0))
    fails("io_getevents", context, 2, 1, buffer(32), 0)


def contexts() -> None:
    fails("io_setup", 0, buffer(8))
    fails("io_setup", 1, BAD)
    context = set_up()
    other = later(lambda: raw("io_destroy", context))
    fails("io_getevents", context, 1, 1, buffer(32), 0)
    other.join()
    fails("io_destroy", context)
    fails("io_pgetevents", context, 1, 1, buffer(32), 0)


run(transfers, contexts)
