"""Timers, signal files, futexes and System V objects, and the errors of the calls that wait."""
import ctypes
import errno
import mmap
import os
import select
import signal
import struct
import threading
import time

from common import BAD, CLOSED, LIBC, SETTLE, buffer, events, fails, later, raw, run, show

NO_PROCESS = 0x3FFFFFFF
USR1 = struct.pack("Q", 1 << signal.SIGUSR1 - 1)
SOON = struct.pack("llll", 0, 0, 0, 20_000_000)
PRIVATE = 128


def errors() -> None:
    read, _ = os.pipe()
    poll = raw("epoll_create1", 0)
    fails("epoll_ctl", poll, 9, read, buffer(12))
    fails("epoll_wait", poll, buffer(12), 0, 0)
    fails("epoll_pwait", read, buffer(12), 1, 0, 0, 8)
    fails("poll", BAD, 1, 0)
    fails("ppoll", 0, 0, struct.pack("ll", -1, 0), 0, 8)
    for call in "select", "pselect6":
        fails(call, -1, 0, 0, 0, 0, 0)
    for call in "kill", "tkill":
        fails(call, NO_PROCESS, 0)
    fails("kill", os.getpid(), 99)
    fails("tgkill", os.getpid(), NO_PROCESS, 0)
    fails("rt_sigqueueinfo", NO_PROCESS, 0, BAD)
    fails("rt_tgsigqueueinfo", NO_PROCESS, NO_PROCESS, 0, BAD)
    fails("rt_sigsuspend", USR1, 1)
    fails("rt_sigtimedwait", USR1, 0, bytes(16), 8)
    fails("signalfd", read, USR1, 8)
    fails("signalfd4", -1, USR1, 8, 1)
    fails("clone", 0x10000 | 0x400, 0)
    fails("execve", b"missing", 0, 0)
    fails("execveat", CLOSED, b"missing", 0, 0, 0)
    fails("wait4", -1, 0, 0, 0)
    fails("waitid", 0, 0, buffer(128), os.WEXITED, 0)
    fails("prctl", 1, 99)
    fails("futex", BAD + 1, 1, 1)
    fails("futex", buffer(4), PRIVATE, 1, 0)
    fails("timerfd_create", 99, 0)
    fails("timerfd_settime", read, 0, SOON, 0)
    fails("timerfd_gettime", CLOSED, buffer(32))
    fails("setitimer", 0, struct.pack("llll", 0, 0, 0, 10**6), 0)
    fails("getitimer", 9, buffer(32))
    fails("timer_create", 99, 0, buffer(4))
    fails("timer_settime", 99, 0, SOON, 0)
    for call in "timer_gettime", "timer_getoverrun", "timer_delete":
        fails(call, 99, buffer(32))
    signal.signal(signal.SIGALRM, lambda *_: None)
    signal.setitimer(signal.ITIMER_REAL, 0.3)
    fails("pause")
    child = raw("fork")
    if child == 0:
        os._exit(3)
    show("forked", lambda: os.waitid(os.P_PID, child, os.WEXITED).si_status)  # type: ignore[union-attr]


def main_thread() -> None:
    signal.signal(signal.SIGUSR2, signal.default_int_handler)
    stop = threading.Event()
    for _ in range(4):
        threading.Thread(target=stop.wait).start()
    for _ in range(6):
        try:
            later(lambda: os.kill(os.getpid(), signal.SIGUSR2))
            began = time.monotonic()
            time.sleep(5)
        except KeyboardInterrupt:
            print("interrupted", time.monotonic() - began < 4)
    stop.set()
    for each in threading.enumerate()[1:]:
        each.join()


def signal_files() -> None:
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    file = raw("signalfd4", -1, USR1, 8, 0)
    show("no signal", lambda: events(file))
    with select.epoll() as poll:
        poll.register(file, select.EPOLLIN)
        later(lambda: os.kill(os.getpid(), signal.SIGUSR1))
        show("ready", lambda: len(poll.poll(9)))
        show("short", lambda: os.read(file, 8))
        show("read", lambda: (os.read(file, 999)[0], poll.poll(0)))
    timer = ctypes.c_int()
    raw("timer_create", time.CLOCK_REALTIME, struct.pack("Qii48x", 42, signal.SIGUSR1, 0), ctypes.byref(timer))
    due = time.time_ns() + 30_000_000
    raw("timer_settime", timer.value, 1, struct.pack("llll", 0, 0, *divmod(due, 10**9)), 0)
    show("timer", lambda: (struct.unpack_from("Iii36xQ", os.read(file, 999)), time.time_ns() >= due))


def mutex(**attributes: int) -> object:
    kind = buffer(16)
    LIBC.pthread_mutexattr_init(kind)
    for name, value in attributes.items():
        getattr(LIBC, "pthread_mutexattr_set" + name)(kind, value)
    lock = ctypes.byref(ctypes.c_char.from_buffer(mmap.mmap(-1, 4_096)))
    LIBC.pthread_mutex_init(lock, kind)
    return lock


def locks() -> None:
    for protocol in 0, 1:
        for unlocks in True, False:
            lock = mutex(pshared=1, robust=1, protocol=protocol)
            read, write = os.pipe()
            if os.fork() == 0:
                LIBC.pthread_mutex_lock(lock)
                os.write(write, b"x")
                time.sleep(SETTLE)
                os._exit(LIBC.pthread_mutex_unlock(lock) if unlocks else 0)
            os.read(read, 1)
            print(protocol, unlocks, errno.errorcode.get(LIBC.pthread_mutex_lock(lock)), os.wait()[1])
            LIBC.pthread_mutex_consistent(lock), LIBC.pthread_mutex_unlock(lock)
    one, other = buffer(4), buffer(4)
    waiter = threading.Thread(target=raw, args=("futex", one, PRIVATE, 0, 0))
    waiter.start()
    fails("futex", one, PRIVATE | 4, 0, 1, other, 5)
    while raw("futex", one, PRIVATE | 4, 0, 1, other, 0) == 0:
        time.sleep(0.01)
    show("requeued", lambda: (raw("futex", one, PRIVATE | 1, 1), raw("futex", one, PRIVATE | 5, 1, 1, other, 7 << 12), other.raw))
    waiter.join()


def system_v() -> None:
    fails("shmget", 0, 0, 0o1600)
    fails("shmat", -1, 0, 0)
    fails("shmctl", -1, 2, buffer(112))
    fails("semget", 0, -1, 0o1600)
    fails("semctl", -1, 0, 12)
    segment = raw("shmget", 0, 4_096, 0o1600)
    shared = ctypes.c_int.from_address(raw("shmat", segment, 0, 0))
    raw("shmctl", segment, 0, 0)
    semaphores = raw("semget", 0, 1, 0o1600)
    take = struct.pack("Hhh", 0, -1, 0)
    try:
        fails("semop", semaphores, struct.pack("Hhh", 0, -1, 0x800), 1)
        fails("semtimedop", semaphores, take, 1, SOON[16:])
        if os.fork() == 0:
            time.sleep(SETTLE)
            shared.value = 7
            os._exit(raw("semop", semaphores, struct.pack("Hhh", 0, 1, 0), 1))
        show("taken", lambda: (raw("semop", semaphores, take, 1), shared.value, os.wait()[1]))
    finally:
        raw("semctl", semaphores, 0, 0)


run(errors, main_thread, signal_files, locks, system_v)
