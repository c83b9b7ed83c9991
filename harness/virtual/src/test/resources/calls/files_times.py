"""The times of files. Runs on a disk with a crash model too."""
import mmap
import os
import struct
import time
from typing import Callable

from common import BAD, CLOSED, buffer, fails, raw, run, show

CWD = -100
NOW = (1 << 30) - 1
OMIT = (1 << 30) - 2
TICK = 0.02  # longer than a tick of the real kernel's timestamps


def advance(name: str, path: str, change: Callable[[], object]) -> None:
    """Shows whether a change advances the times of the last modification and change."""
    before = os.lstat(path)
    time.sleep(TICK)
    change()
    after = os.lstat(path)
    print(name, after.st_mtime_ns > before.st_mtime_ns, after.st_ctime_ns > before.st_ctime_ns,
          after.st_ctime <= time.time() < after.st_ctime + 60)


def changes() -> None:
    os.mkdir("d")
    file = os.open("f", os.O_CREAT | os.O_RDWR)
    advance("write", "f", lambda: os.write(file, b"abc"))
    advance("empty write", "f", lambda: os.write(file, b""))
    advance("read and sync", "f", lambda: (os.pread(file, 1, 0), os.fsync(file)))
    advance("ftruncate", "f", lambda: os.ftruncate(file, 9))
    advance("truncate", "f", lambda: os.truncate("f", 8))
    advance("O_TRUNC", "f", lambda: open("f", "w").close())
    advance("allocate", "f", lambda: os.posix_fallocate(file, 0, 4096))
    advance("chmod", "f", lambda: os.chmod("f", 0o600))
    advance("chown", "f", lambda: os.chown("f", os.getuid(), -1))
    advance("link", "f", lambda: os.link("f", "g"))
    advance("rename", "f", lambda: os.rename("g", "h"))
    advance("unlink", "f", lambda: os.unlink("h"))
    advance("touch", "f", lambda: os.utime("f"))
    advance("store", "f", lambda: store(file))
    advance("new entry", "d", lambda: open("d/a", "w").close())
    advance("old entry", "d", lambda: open("d/a", "w").close())
    advance("entry leaves", "d", lambda: os.rename("d/a", "a"))
    advance("entry arrives", "d", lambda: os.rename("a", "d/a"))
    advance("entry deleted", "d", lambda: os.unlink("d/a"))
    advance("failure", "d", lambda: fails("rmdir", b"d/a"))


def store(file: int) -> None:
    with mmap.mmap(file, 4096) as pages:
        pages[0] = 1
        pages.flush()


def setting() -> None:
    os.symlink("f", "s")
    file = os.open("f", os.O_RDONLY)
    for call, *arguments in [
            ("utime", b"f", buffer(struct.pack("2q", 1, 2))),
            ("utimes", b"s", buffer(struct.pack("4q", 3, 4, 5, 6))),
            ("futimesat", CWD, b"f", buffer(struct.pack("4q", -7, 8, 4 * 10**9, 9))),
            ("utimensat", file, 0, buffer(struct.pack("4q", 10, 11, 12, 999_999_999))),
            ("utimensat", CWD, b"f", buffer(struct.pack("4q", 13, OMIT, 14, 15))),
            ("utimensat", CWD, b"f", buffer(struct.pack("4q", 16, 17, 18, OMIT))),
            ("utimensat", CWD, b"s", buffer(struct.pack("4q", 19, 20, 21, 22)), 0x100)]:
        raw(call, *arguments)
        show(call, lambda: (os.stat("f").st_atime_ns, os.stat("f").st_mtime_ns))
    show("of the link", lambda: os.lstat("s").st_mtime_ns)
    raw("utimensat", CWD, b"f", buffer(struct.pack("4q", 0, NOW, 0, OMIT)))
    show("now", lambda: (abs(os.stat("f").st_atime - time.time()) < 60, os.stat("f").st_mtime_ns))
    show("renamed", lambda: (os.rename("f", "d/f"), os.stat("d/f").st_mtime_ns))
    fails("utime", b"no", 0)
    fails("utimes", b"d", BAD)
    fails("futimesat", CLOSED, b"f", 0)
    fails("utimensat", CWD, b"d", buffer(struct.pack("4q", 0, 10**9, 0, 0)))


run(changes, setting)
