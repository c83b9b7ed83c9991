"""Threads, futexes and locks."""
import fcntl
import multiprocessing
import os
import threading
import time

from common import SETTLE, later, run, show


def threads() -> None:
    event = threading.Event()
    began = time.monotonic()
    show("timed out", lambda: (event.wait(0.03), time.monotonic() - began >= 0.03))
    later(event.set)
    show("woken", lambda: event.wait(9))
    shared = multiprocessing.Semaphore(0)
    child = multiprocessing.Process(target=lambda: (time.sleep(SETTLE), shared.release()))
    child.start()
    show("between processes", lambda: shared.acquire(timeout=9))
    child.join()
    one, other = open("lock", "w"), open("lock")
    fcntl.flock(one, fcntl.LOCK_EX)
    show("locked", lambda: fcntl.flock(other, fcntl.LOCK_EX | fcntl.LOCK_NB))
    later(one.close)
    show("unlocked", lambda: fcntl.flock(other, fcntl.LOCK_EX))
    show("random", lambda: len({os.urandom(8), os.urandom(8), open("/dev/urandom", "rb").read(8)}))


run(threads)
