"""Pipes, counters and the calls that wait for them."""
import os
import select
import struct
import sys
import time

from common import LIBC, events, later, run, show


def polling() -> None:
    read, write = os.pipe()
    with select.epoll() as level, select.epoll() as edge, select.epoll() as once, select.epoll() as outer:
        level.register(read, select.EPOLLIN)
        edge.register(read, select.EPOLLIN | select.EPOLLET)
        once.register(read, select.EPOLLIN | select.EPOLLONESHOT)
        outer.register(level.fileno(), select.EPOLLIN)
        show("twice", lambda: level.register(read))
        show("absent", lambda: level.modify(write, select.EPOLLOUT))
        show("regular", lambda: level.register(os.open(sys.argv[0], os.O_RDONLY)))
        for step in ("empty", "written", "again", "written"):
            if step == "written":
                os.write(write, b"x")
            show(step, lambda: [[ready for _, ready in each.poll(0)] for each in (level, edge, once, outer)])
        os.read(read, 9)
        copy = os.dup(write)
        os.close(write)
        show("a copy is open", lambda: (events(read), level.poll(0.01)))
        later(lambda: os.close(copy))
        show("hang-up", lambda: ([ready for _, ready in level.poll(5)], os.read(read, 1)))
    read, write = os.pipe2(os.O_NONBLOCK)
    show("full", lambda: (os.write(write, b"x" * 100_000), events(write)))
    show("still full", lambda: os.write(write, b"x"))
    show("select", lambda: [len(each) for each in select.select([read], [write], [read], 0.01)])
    os.close(read)
    show("closed", lambda: select.select([read], [], [], 0))
    show("broken", lambda: (events(write), os.write(write, b"x")))
    counter = os.eventfd(2, os.EFD_SEMAPHORE | os.EFD_NONBLOCK)
    show("semaphore", lambda: (os.eventfd_read(counter), os.eventfd_read(counter), events(counter)))
    timer = LIBC.timerfd_create(time.CLOCK_MONOTONIC, 0)
    began = time.monotonic()
    LIBC.timerfd_settime(timer, 0, struct.pack("llll", 0, 0, 0, 30_000_000), None)
    show("timer", lambda: (os.read(timer, 8), time.monotonic() - began >= 0.03))


run(polling)
