"""Files and folders. Runs on a disk with a crash model too."""
import mmap
import os
from typing import Callable

from common import run, show


def files() -> None:
    file = os.open("a", os.O_CREAT | os.O_RDWR | os.O_DSYNC, 0o666)
    show("write", lambda: (os.write(file, b"abc"), os.writev(file, [b"d", b"ef"]), os.pwrite(file, b"X", 1)))
    show("offset", lambda: (os.lseek(file, 0, os.SEEK_CUR), os.pread(file, 9, 0)))
    with open("a", "ab", buffering=0) as appending:
        show("append", lambda: (appending.write(b"g"), appending.tell()))
    show("allocate", lambda: (os.posix_fallocate(file, 0, 9), os.posix_fallocate(file, 0, 2), os.pread(file, 20, 0)))
    show("truncate", lambda: (os.ftruncate(file, 4), os.truncate("a", 3), os.fsync(file), os.stat("a").st_size))
    show("mapped", lambda: mmap.mmap(file, 3, prot=mmap.PROT_READ)[:])
    with mmap.mmap(file, 3) as shared:
        shared[:1] = b"M"
        show("stored", lambda: (shared.flush(), os.pread(file, 9, 0)))
    os.makedirs("d/e")
    cases: dict[str, Callable[[], object]] = {
        "exclusive": lambda: os.open("a", os.O_CREAT | os.O_EXCL),
        "no parent": lambda: os.open("x/y", os.O_CREAT),
        "below a file": lambda: os.mkdir("a/y"),
        "folder exists": lambda: os.mkdir("d"),
        "write a folder": lambda: os.open("d", os.O_WRONLY),
        "unlink a folder": lambda: os.unlink("d"),
        "rmdir a file": lambda: os.rmdir("a"),
        "not empty": lambda: os.rmdir("d"),
        "file over folder": lambda: os.rename("a", "d"),
        "folder over file": lambda: os.rename("d", "a"),
        "into itself": lambda: os.rename("d", "d/e/f"),
        "no source": lambda: os.rename("x", "a"),
        "read only": lambda: os.write(os.open("a", os.O_RDONLY), b"x"),
        "link": lambda: (os.link("a", "d/b"), os.path.samefile("a", "d/b"), os.path.samefile("a", "d")),
        "symlink": lambda: (os.symlink("d", "s"), open("s/c", "w").write("c"), sorted(os.listdir("d"))),
        "mode": lambda: (os.chmod("a", 0o600), oct(os.stat("a").st_mode)),
        "replace": lambda: (os.rename("d/c", "a"), open("a").read(), os.unlink("d/b")),
        "deleted": lambda: (os.write(file, b"z"), os.fsync(file), os.pread(file, 9, 0)),
        "sync a folder": lambda: os.fsync(os.open("d", os.O_RDONLY)),
    }
    for name, case in cases.items():
        show(name, case)
    for number in range(1_500):
        os.close(os.open(f"d/e/a-long-name-of-a-file-{number}", os.O_CREAT))
    show("delete while listing", lambda: (len([os.unlink(each) for each in os.scandir("d/e")]), os.rmdir("d/e")))
    show("left", lambda: sorted(os.listdir()))


run(files)
