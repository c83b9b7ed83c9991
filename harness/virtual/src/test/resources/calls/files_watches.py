"""inotify. Runs on a disk with a crash model too."""
import fcntl
import os
import struct
import termios

from common import CLOSED, buffer, events, fails, later, raw, run, show

ALL_BUT_READS = 0xffe
CREATE = 0x100
MODIFY = 0x2


def drain(instance: int) -> list[tuple[int, str, bool, bytes]]:
    data = os.read(instance, 4096) if events(instance) else b""
    found = []
    while data:
        watch, mask, cookie, length = struct.unpack_from("iIII", data)
        found.append((watch, hex(mask), cookie != 0, data[16:16 + length].rstrip(b"\0")))
        data = data[16 + length:]
    return found


def changes() -> None:
    os.mkdir("d")
    instance = raw("inotify_init1", os.O_NONBLOCK)
    show("watch", lambda: raw("inotify_add_watch", instance, b"d", ALL_BUT_READS))
    fails("read", instance, buffer(99), 99)
    file = os.open("d/a", os.O_CREAT | os.O_WRONLY)
    show("merged", lambda: (os.write(file, b"1"), os.write(file, b"2"), fcntl.ioctl(instance, termios.FIONREAD, bytes(4))))
    fails("read", instance, buffer(16), 16)
    show("created", lambda: drain(instance))
    show("watch the file", lambda: raw("inotify_add_watch", instance, b"d/a", ALL_BUT_READS))
    for name, change in [
            ("chmod", lambda: os.chmod("d/a", 0o600)), ("touch", lambda: os.utime("d/a")),
            ("rename", lambda: os.rename("d/a", "d/b")), ("resize", lambda: os.ftruncate(file, 1)),
            ("close", lambda: os.close(file)), ("link", lambda: os.link("d/b", "d/c")),
            ("unlink", lambda: os.unlink("d/c")), ("mkdir", lambda: os.mkdir("d/e")),
            ("move out", lambda: os.rename("d/e", "e")), ("symlink", lambda: os.symlink("b", "d/s")),
            ("list", lambda: os.close(os.open("d", os.O_RDONLY)))]:
        change()
        show(name, lambda: drain(instance))
    # Kernels differ in the order of these events.
    show("replace", lambda: (os.rename("d/s", "d/b"), sorted(drain(instance))))
    show("all gone", lambda: (os.unlink("d/b"), os.rmdir("d"), sorted(drain(instance))))


def options() -> None:
    instance = raw("inotify_init")
    watch = raw("inotify_add_watch", instance, b".", CREATE | 1 << 31)
    other = later(lambda: os.mkdir("once"))
    show("waits", lambda: len(os.read(instance, 32)))
    other.join()
    show("once", lambda: drain(instance))
    fails("inotify_rm_watch", instance, watch)
    watch = raw("inotify_add_watch", instance, b".", CREATE)
    show("added", lambda: raw("inotify_add_watch", instance, b".", MODIFY | 0x2000_0000) == watch)
    with open("f", "w") as file:
        file.write("x")
    show("removed", lambda: (raw("inotify_rm_watch", instance, watch), drain(instance)))
    raw("inotify_add_watch", instance, b".", CREATE)
    for arguments in [(instance, b"no", CREATE), (instance, b"f", CREATE | 0x100_0000), (instance, b".", 0),
                      (instance, b".", CREATE | 0x1000_0000), (CLOSED, b".", CREATE), (1, b".", CREATE)]:
        fails("inotify_add_watch", *arguments)
    fails("inotify_init1", 1)


run(changes, options)
