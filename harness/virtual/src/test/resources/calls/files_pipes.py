"""Pipes, FIFOs, descriptors and locks. Runs on a disk with a crash model too."""
import fcntl
import os
import signal
import struct
import termios
import time

from common import BAD, CLOSED, SETTLE, buffer, events, fails, later, raw, run, show


def pipes() -> None:
    reader, writer = os.pipe2(os.O_NONBLOCK)
    show("size", lambda: (fcntl.fcntl(reader, fcntl.F_GETPIPE_SZ), fcntl.fcntl(writer, fcntl.F_SETPIPE_SZ, 5000)))
    show("fill", lambda: (os.write(writer, bytes(9999)), events(writer), fcntl.ioctl(writer, termios.FIONREAD, bytes(4))))
    fails("fcntl", writer, fcntl.F_SETPIPE_SZ, 1)
    show("grown", lambda: (fcntl.fcntl(reader, fcntl.F_SETPIPE_SZ, 1 << 17), events(writer), os.write(writer, bytes(99999))))
    fails("write", reader, b"x", 1)
    fails("read", writer, buffer(1), 1)
    os.close(reader)
    show("nothing for nobody", lambda: os.write(writer, b""))


def descriptors() -> None:
    show("pipe", lambda: raw("pipe", buffer(8)))
    for call, *arguments in [("pipe", BAD), ("pipe2", buffer(8), 1), ("close", CLOSED), ("close_range", 9, 8),
                             ("dup", CLOSED), ("dup2", CLOSED, 99), ("dup3", 1, 1), ("eventfd2", 0, 2),
                             ("epoll_create", 0), ("epoll_create1", 1)]:
        fails(call, *arguments)
    reader, writer = os.pipe()
    raw("dup3", writer, 200, os.O_CLOEXEC)
    os.close(writer)
    show("last writer", lambda: (events(reader), raw("close_range", 200, 201), events(reader)))
    counter = os.eventfd(1, os.EFD_NONBLOCK)
    for value in 2**64 - 1, 2**64 - 2:
        fails("write", counter, struct.pack("Q", value), 8)
    show("full counter", lambda: (os.eventfd_write(counter, 2**64 - 3), events(counter), os.eventfd_read(counter)))
    if os.fork() == 0:
        raw("setrlimit", 7, buffer(16))
        fails("eventfd", 0)
        fails("inotify_init")
        os._exit(0)
    os.wait()


def interrupt(*_: object) -> None:
    raise InterruptedError(4, "alarm")


def fifos() -> None:
    os.mkfifo("fifo")
    fails("open", b"fifo", os.O_WRONLY | os.O_NONBLOCK)
    reader = os.open("fifo", os.O_RDONLY | os.O_NONBLOCK)
    show("no writer yet", lambda: (events(reader), os.read(reader, 1)))
    writer = os.open("fifo", os.O_WRONLY | os.O_TRUNC)
    fails("read", reader, buffer(1), 1)
    show("data", lambda: (os.write(writer, b"abc"), events(reader), os.read(reader, 1), fcntl.fcntl(writer, fcntl.F_GETFL) & 3))
    os.close(writer)
    show("hang-up", lambda: events(reader))
    os.close(reader)
    both = os.open("fifo", os.O_RDWR)
    show("both ends, and no old data", lambda: (events(both), os.write(both, b"x"), os.read(both, 9), oct(os.fstat(both).st_mode)))
    fails("fsync", both)
    os.close(both)
    signal.signal(signal.SIGALRM, interrupt)
    signal.setitimer(signal.ITIMER_REAL, SETTLE)
    show("interrupted", lambda: os.open("fifo", os.O_RDONLY))
    fails("open", b"fifo", os.O_WRONLY | os.O_NONBLOCK)
    other = later(lambda: open("fifo", "rb").close())
    show("the writer waits", lambda: os.close(os.open("fifo", os.O_WRONLY)))
    other.join()
    if os.fork() == 0:
        time.sleep(SETTLE)
        with open("fifo", "wb") as out:
            os.unlink("fifo")
            out.write(b"late")
        os._exit(0)
    show("the reader waits", lambda: open("fifo", "rb").read())
    os.wait()


def locks() -> None:
    file, other = os.open("lock", os.O_CREAT | os.O_RDWR), os.open("lock", os.O_RDWR)
    fcntl.flock(file, fcntl.LOCK_EX)
    fails("flock", other, fcntl.LOCK_SH | fcntl.LOCK_NB)
    fails("flock", CLOSED, fcntl.LOCK_SH)
    later(lambda: fcntl.flock(file, fcntl.LOCK_UN))
    show("flock waits", lambda: fcntl.flock(other, fcntl.LOCK_SH))
    fcntl.lockf(file, fcntl.LOCK_EX, 1, 0)
    reader, writer = os.pipe()
    if os.fork() == 0:
        fcntl.lockf(file, fcntl.LOCK_EX, 1, 1)
        os.write(writer, b"x")
        fcntl.lockf(file, fcntl.LOCK_EX, 1, 0)
        os._exit(0)
    os.read(reader, 1)
    time.sleep(10 * SETTLE)
    for command in fcntl.F_SETLK, fcntl.F_SETLKW:
        fails("fcntl", file, command, buffer(struct.pack("hhqqq", fcntl.F_WRLCK, 0, 1, 1, 0)))
    fcntl.lockf(file, fcntl.LOCK_UN, 1, 0)
    show("the child got it", lambda: os.wait()[1])


run(pipes, descriptors, fifos, locks)
