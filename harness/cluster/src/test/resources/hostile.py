"""A program that misbehaves: hostile.py WAY. It ignores SIGTERM, and writes files where it runs.

It cannot hurt the machine if a bound fails: it stops at 150 processes, 256 MiB of memory or
16 MiB of files, and all its processes exit after 90 s.
"""
import mmap
import os
import signal
import sys
import threading
import time
from collections.abc import Callable

MIB = 1 << 20
MOST_PROCESSES = 150
LIFE_SECONDS = 90
kept: list[object] = []


def linger() -> None:
    time.sleep(LIFE_SECONDS)
    os._exit(0)


def forks(count: int, child: Callable[[], object], reap: bool = False) -> None:
    for _ in range(count):
        if os.fork() == 0:
            child()
            os._exit(0)
        if reap:
            os.wait()
        time.sleep(0.01)


def daemon() -> None:
    os.setsid()
    forks(1, linger)


def anonymous_daemon() -> None:
    os.setsid()
    forks(1, lambda: os.execve("/bin/sleep", ["sleep", str(LIFE_SECONDS)], {}))


def threads() -> None:
    for _ in range(MOST_PROCESSES):
        threading.Thread(target=linger).start()
        time.sleep(0.01)


def allocate(mebibytes: int) -> None:
    for _ in range(mebibytes // 4):
        kept.append(b"x" * (4 * MIB))
        time.sleep(0.01)


def allocate_and_linger() -> None:
    allocate(32)
    linger()


def shared_memory() -> None:
    area = mmap.mmap(-1, 256 * MIB)
    kept.append(area)
    for _ in range(64):
        area.write(b"x" * (4 * MIB))
        time.sleep(0.01)


def write(name: str) -> None:
    os.makedirs("deep/down", exist_ok=True)
    with open(name, "ab") as file:
        file.write(os.urandom(16 * MIB))


def empty_files() -> None:
    os.mkdir("many")
    for number in range(1000):
        open("many/%d" % number, "w").close()


def await_cgroup() -> None:
    for _ in range(3000):
        with open("/proc/self/cgroup") as groups:
            text = groups.read()
        if text.count("assay.bounds") >= (2 if ":memory:" in text else 1):
            return
        time.sleep(0.01)
    sys.exit("never entered a cgroup")


def fork_burst() -> None:
    """Prints a byte for each child, and exits with an error when the kernel refuses one."""
    await_cgroup()
    for _ in range(MOST_PROCESSES):
        if os.fork() == 0:
            linger()
        os.write(1, b"\x01")


def memory_burst() -> None:
    await_cgroup()
    for _ in range(256):
        kept.append(b"x" * MIB)
        os.write(1, b"\x01")


def hidden() -> None:
    await_cgroup()
    forks(MOST_PROCESSES, anonymous_daemon, reap=True)


def innocent() -> None:
    """Seems to need 10 times 32 MiB of memory and 1 TiB of disk, and starts many processes."""
    allocate(32)
    forks(9, linger)
    forks(50, lambda: None, reap=True)
    with open("sparse", "wb") as file:
        file.truncate(1 << 40)


WAYS: dict[str, Callable[[], object]] = {
    "zombies": lambda: forks(MOST_PROCESSES, lambda: None),
    "children": lambda: forks(MOST_PROCESSES, linger),
    "few-children": lambda: forks(3, linger),
    "daemons": lambda: forks(MOST_PROCESSES, daemon, reap=True),
    "threads": threads,
    "memory": lambda: allocate(256),
    "some-memory": lambda: allocate(32),
    "memory-of-children": lambda: forks(8, allocate_and_linger),
    "shared-memory": shared_memory,
    "log": lambda: os.write(1, b"flood\n" * (16 * MIB // 6)),
    "disk": lambda: write("deep/down/file"),
    # In parts, since Assay shares a temporary folder if a script names a path in it.
    "temporary": lambda: write(os.path.join("/dev", "shm", "hostile")),
    "empty-files": empty_files,
    "fork-burst": fork_burst,
    "memory-burst": memory_burst,
    "hidden": hidden,
    "innocent": innocent,
}

signal.signal(signal.SIGTERM, signal.SIG_IGN)
WAYS[sys.argv[1]]()
print("done", file=sys.stderr, flush=True)
linger()
