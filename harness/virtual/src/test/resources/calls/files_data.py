"""Writing, copying, mapping and syncing. Runs on a disk with a crash model too."""
import ctypes
import fcntl
import mmap
import os
import resource
import socket
import struct
import termios

from common import BAD, CLOSED, buffer, fails, later, raw, run, show

PAGE = 4096
MS_SYNC = 4


def create(name: str, content: bytes = b"") -> int:
    file = os.open(name, os.O_CREAT | os.O_RDWR | os.O_TRUNC, 0o644)
    os.pwrite(file, content, 0)
    return file


def content(file: int) -> bytes:
    return os.pread(file, 99, 0)


def writing() -> None:
    file = create("a", b"abc")
    fcntl.fcntl(os.dup(file), fcntl.F_SETFL, os.O_APPEND)
    show("append set later", lambda: (os.write(file, b"d"), os.pwrite(file, b"e", 0), content(file), os.lseek(file, 0, 1)))
    fcntl.fcntl(file, fcntl.F_SETFL, 0)
    show("append cleared", lambda: (os.pwrite(file, b"A", 0), content(file)))
    for flags in 0, os.RWF_DSYNC, os.RWF_SYNC, os.RWF_APPEND:
        show("pwritev2", lambda: (os.pwritev(file, [b"1", b"2"], 1, flags | os.RWF_HIPRI), content(file)))
    room = bytearray(2)
    show("own offset", lambda: (os.pwritev(file, [b"X"], -1, os.RWF_DSYNC), os.preadv(file, [room], -1, os.RWF_HIPRI), room))
    reader, writer = os.pipe()
    show("of a pipe", lambda: (os.pwritev(writer, [b"pq"], -1, os.RWF_DSYNC), os.preadv(reader, [room], -1, os.RWF_HIPRI), room))
    one = buffer(b"z")
    vector = buffer(struct.pack("QQ", ctypes.addressof(one), 1))
    show("pwritev", lambda: (raw("pwritev", file, vector, 1, 0), content(file)))
    fails("pwritev", file, vector, 1, -1)
    fails("pwrite64", os.open("a", os.O_RDONLY), one, 1, 0)
    fails("pwrite64", writer, one, 1, 0)
    fails("pwrite64", file, BAD, 1, 0)
    for call in "preadv2", "pwritev2":
        fails(call, file, vector, 1, 0, 0, 1 << 30)
        fails(call, CLOSED, vector, 1, 0, 0, 0)
    show("flags", lambda: fcntl.fcntl(os.open("a", os.O_RDWR | os.O_SYNC), fcntl.F_GETFL) & os.O_SYNC == os.O_SYNC)
    show("unread", lambda: fcntl.ioctl(file, termios.FIONREAD, bytes(4)))
    fails("ioctl", file, termios.TCGETS, buffer(64))
    fails("ioctl", CLOSED, 0x80086601, buffer(8))
    fails("fcntl", file, 9999)
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (1 << 20, limits[1]))
    show("up to the limit", lambda: os.pwrite(file, b"abc", (1 << 20) - 1))
    fails("pwrite64", file, one, 1, 1 << 20)
    fails("ftruncate", file, 2 << 20)
    resource.setrlimit(resource.RLIMIT_FSIZE, limits)


def allocating() -> None:
    file = create("b", b"abcdef")
    for mode, offset, length in (1, 0, 20), (3, 1, 2), (3, 5, 20), (0, 4, 4):
        show("fallocate", lambda: (raw("fallocate", file, mode, offset, length), content(file)))
    fails("fallocate", file, 0, 0, 0)
    fails("fallocate", file, 2, 0, 1)
    fails("fallocate", os.open("b", os.O_RDONLY), 0, 0, 1)
    fails("fallocate", os.pipe()[1], 0, 0, 1)
    fails("ftruncate", os.open("b", os.O_RDONLY), 0)


def syncing() -> None:
    file = create("c", bytes(2 * PAGE))
    show("syncs", lambda: (raw("fdatasync", file), raw("syncfs", file), raw("sync_file_range", file, 0, 0, 7)))
    for call in "fsync", "fdatasync":
        for descriptor in CLOSED, os.pipe()[0], os.open("/dev/null", os.O_WRONLY), os.open("c", os.O_PATH):
            fails(call, descriptor)
    fails("syncfs", CLOSED)
    fails("sync_file_range", file, 0, 0, 8)
    fails("sync_file_range", CLOSED, 0, 0, 2)
    address = raw("mmap", 0, 2 * PAGE, mmap.PROT_READ | mmap.PROT_WRITE, mmap.MAP_SHARED, file, 0)
    ctypes.memmove(address, b"m", 1)
    show("msync", lambda: (raw("msync", address, 1, MS_SYNC), os.pread(file, 2, 0)))
    fails("msync", address + 1, 1, MS_SYNC)
    fails("msync", address, 1, MS_SYNC | 1)
    raw("munmap", address + PAGE, PAGE)
    fails("msync", address, 2 * PAGE, MS_SYNC)
    fails("mmap", 0, PAGE, mmap.PROT_WRITE, mmap.MAP_SHARED, os.open("c", os.O_RDONLY), 0)
    os.sync()


def copying() -> None:
    source, target = create("from", b"0123456789"), create("to")
    show("copy", lambda: (os.copy_file_range(source, target, 3), os.copy_file_range(source, target, 99, 8, 5),
                          os.copy_file_range(source, target, 9, 10), os.lseek(source, 0, 1), os.lseek(target, 0, 1)))
    show("sendfile", lambda: (os.sendfile(target, source, None, 1), os.sendfile(target, source, 0, 1), content(target)))
    reader, writer = os.pipe()
    second_reader, second_writer = os.pipe()
    left, right = socket.socketpair()
    show("file to pipe", lambda: (os.splice(source, writer, 4, 2), raw("tee", reader, second_writer, 3, 0)))
    show("pipe to file", lambda: (os.splice(reader, target, 1, None, 0), content(target)))
    show("pipe to pipe", lambda: (os.splice(reader, second_writer, 9), os.read(second_reader, 9)))
    later(lambda: os.sendfile(left.fileno(), source, 5, 3))
    show("through sockets", lambda: (os.splice(right.fileno(), writer, 9), os.splice(reader, right.fileno(), 9), left.recv(9)))
    room = buffer(b"vm")
    vector = buffer(struct.pack("QQ", ctypes.addressof(room), 2))
    show("memory", lambda: (raw("vmsplice", writer, vector, 1), os.read(reader, 1), raw("vmsplice", reader, vector, 1), room.raw))
    appending = os.open("to", os.O_WRONLY | os.O_APPEND)
    for call, *arguments in [
            ("copy_file_range", source, 0, appending, 0, 1), ("copy_file_range", source, 0, writer, 0, 1),
            ("copy_file_range", source, 0, source, 0, 2), ("copy_file_range", source, 0, target, 0, 1, 1),
            ("sendfile", appending, source, 0, 1), ("sendfile", target, CLOSED, 0, 1), ("sendfile", target, reader, 0, 1),
            ("splice", source, 0, target, 0, 1), ("splice", reader, 0, target, 0, 1, 2), ("splice", reader, 0, writer, 0, 1),
            ("splice", reader, buffer(8), target, 0, 1), ("splice", writer, 0, target, 0, 1),
            ("tee", source, writer, 1), ("tee", reader, second_writer, 1, 2), ("vmsplice", source, vector, 1)]:
        fails(call, *arguments)


run(writing, allocating, syncing, copying)
