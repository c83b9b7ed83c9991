"""Names, permissions and attributes. Runs on a disk with a crash model too."""
import os
import stat
import struct

from common import BAD, CLOSED, buffer, fails, raw, run, show

CWD = -100
NO_FOLLOW = 0x100


def drop_privileges() -> None:
    """Root then obeys a file's mode, as its owner."""
    raw("capset", buffer(struct.pack("Ii", 0x20080522, 0)), buffer(24))


def make(name: str | bytes, mode: int = 0o644) -> None:
    os.close(os.open(name, os.O_CREAT | os.O_WRONLY, mode))


def opening() -> None:
    file = os.open("sealed", os.O_CREAT | os.O_WRONLY, 0o444)
    show("new and read-only", lambda: (os.write(file, b"abc"), oct(os.fstat(file).st_mode), open("sealed").read()))
    os.mkdir("d")
    os.symlink("nowhere", "dangling")
    os.symlink("loop", "loop")
    for name, flags in [(b"sealed", os.O_WRONLY | os.O_TRUNC), (b"sealed/", 0), (b"new/", os.O_CREAT), (b"", 0),
                        (b"dangling", os.O_CREAT | os.O_EXCL), (b"dangling", os.O_NOFOLLOW), (b"loop", 0),
                        (b"missing/../sealed", 0), (b"sealed/../sealed", 0), (b"sealed", os.O_DIRECTORY),
                        (b"n" * 256, os.O_CREAT), (b"d/" * 2048, 0), (b"d", os.O_CREAT)]:
        fails("open", name, flags, 0o644)
    fails("openat", CLOSED, b"x", 0)
    fails("openat", file, b"x", os.O_CREAT)
    fails("creat", b"missing/x", 0o644)
    show("not truncated", lambda: os.stat("sealed").st_size)
    show("through a dangling link", lambda: (make("dangling"), os.path.isfile("nowhere")))
    show("creat", lambda: os.write(raw("creat", b"d/c", 0o600), b"12"))
    again = os.open("d/c", os.O_RDONLY)
    show("reopened", lambda: (os.write(os.open(f"/proc/self/fd/{again}", os.O_WRONLY), b"x"), os.read(again, 9)))
    os.unlink("d/c")
    show("reopened when deleted", lambda: (os.write(os.open(f"/dev/fd/{again}", os.O_WRONLY), b"y"), os.pread(again, 9, 0)))
    os.mkdir("closed", 0o555)
    for call, *rest in [("mkdir", 0o755), ("creat", 0o644), ("mknod", stat.S_IFIFO)]:
        fails(call, b"closed/x", *rest)
    fails("rename", b"sealed", b"closed/x")


def names() -> None:
    make("f")
    for call, *arguments in [
            ("mkdir", b"f", 0), ("mkdirat", CWD, b"f/x", 0), ("rmdir", b"d/."), ("rmdir", b"f"), ("unlink", b"f/"),
            ("unlink", b"d/"), ("unlinkat", CWD, b"f", 1), ("unlinkat", CWD, b"no", 0), ("rename", b"f", b"g/"),
            ("rename", b"d/.", b"e"), ("renameat", CWD, b"no", CWD, b"g"), ("renameat2", CWD, b"f", CWD, b"sealed", 1),
            ("link", b"f", b"sealed"), ("link", b"d", b"e"), ("linkat", CWD, b"no", CWD, b"g", 0),
            ("linkat", CWD, b"f", CWD, b"g", 1), ("symlink", b"", b"g"), ("symlinkat", b"x", CWD, b"f"),
            ("mknod", b"f", stat.S_IFIFO), ("mknodat", CWD, b"g", stat.S_IFDIR), ("truncate", b"d", 0),
            ("truncate", b"sealed", 0), ("truncate", b"f", -1), ("mkdir", b"n" * 256, 0)]:
        fails(call, *arguments)
    show("at", lambda: [raw("mkdirat", CWD, b"e/", 0o700), raw("renameat", CWD, b"e/", CWD, b"d/e"),
                        raw("renameat2", CWD, b"d/e", CWD, b"e", 1), raw("unlinkat", CWD, b"e", 0x200)])
    show("exact target", lambda: (raw("symlinkat", b"d//./", CWD, b"s"), os.readlink("s")))
    os.symlink("f", "to-f")
    show("link follows", lambda: (raw("linkat", CWD, b"to-f", CWD, b"hard", 0x400), os.path.islink("hard")))
    show("two names of a file", lambda: (os.rename("f", "hard"), os.path.exists("f"), os.stat("f").st_nlink))
    file = os.open("f", os.O_RDONLY)
    number = os.fstat(file).st_ino
    for name in "hard", "f":
        os.unlink(name)
        show("links", lambda: (os.fstat(file).st_nlink, os.fstat(file).st_ino == number))
    for kind in stat.S_IFREG, stat.S_IFIFO, stat.S_IFSOCK:
        raw("mknodat", CWD, b"node", kind | 0o666)
        show("node", lambda: (os.link("node", "twin"), os.rename("twin", "d/twin"), oct(os.stat("d/twin").st_mode),
                              os.unlink("node"), os.unlink("d/twin")))
    odd = [b"\xff\xfe", "\u00fc".encode(), "\uf7ff".encode(), b"\xc3"]
    os.mkdir(b"\xe9")
    for each in odd:
        make(b"\xe9/" + each)
    show("any bytes", lambda: (os.rename(b"\xe9/\xc3", b"\xe9/\x80"), sorted(os.listdir(b"\xe9"))))
    show("any target", lambda: (os.symlink(b"\xe9/\x80", b"\x81"), os.readlink(b"\x81"), os.path.isfile(b"\x81")))


def inodes() -> None:
    os.makedirs("p/q/r")
    make("p/file")
    before = os.stat("p/q").st_ino
    fails("rmdir", b"p/q")
    fails("rename", b"p/file", b"p/q")
    show("same number", lambda: os.stat("p/q").st_ino == before)
    show("listed numbers", lambda: {each.inode() == os.lstat(each).st_ino for each in os.scandir("p")})
    show("links of folders", lambda: (os.stat("p").st_nlink, os.stat("p/q/r").st_nlink))
    folder, room = os.open("p/q/r", os.O_RDONLY), buffer(256)
    show("old listing", lambda: (raw("getdents", folder, room, 256), room.raw[23], room.raw[47]))
    for call in "getdents", "getdents64":
        fails(call, os.open("p", os.O_RDONLY), room, 8)
        fails(call, os.open("p/file", os.O_RDONLY), room, 256)
    for call in "stat", "lstat", "statfs":
        fails(call, b"no", room)
        show(call, lambda: raw(call, b"p", room))
    fails("fstat", CLOSED, room)
    fails("fstatfs", CLOSED, room)
    fails("newfstatat", CWD, b"p", BAD, 0)
    show("longest name", lambda: os.fstatvfs(folder).f_namemax)
    fails("statx", CWD, b"no", 0, 0x7ff, room)
    fails("statx", CWD, b"p", 0x6000, 0x7ff, room)
    for name in "sealed", "/dev/null":
        raw("statx", CWD, name.encode(), 0, 0x7ff, room)
        it = os.stat(name)
        show("statx", lambda: struct.unpack_from("16xIIIH2xQQ", room) ==
             (it.st_nlink, it.st_uid, it.st_gid, it.st_mode, it.st_ino, it.st_size))
        show("statx times and devices", lambda: struct.unpack_from("qI4x4I", room, 112) ==
             (*divmod(it.st_mtime_ns, 10**9), os.major(it.st_rdev), os.minor(it.st_rdev), os.major(it.st_dev), os.minor(it.st_dev)))


def attributes() -> None:
    make("m")
    os.symlink("m", "to-m")
    file = os.open("m", os.O_RDONLY)
    for change in [lambda: os.chmod("to-m", 0o600), lambda: os.fchmod(file, 0o640),
                   lambda: raw("fchmodat", CWD, b"m", 0o604), lambda: os.chmod(f"/proc/self/fd/{file}", 0o644)]:
        show("mode", lambda: (change(), oct(os.stat("m").st_mode)))
    fails("chmod", b"no", 0)
    fails("fchmodat", CWD, b"m/", 0)
    fails("fchmod", os.open("m", os.O_PATH), 0)
    for call, *place in [("chown", b"m"), ("lchown", b"to-m"), ("fchown", file), ("fchownat", CWD, b"m")]:
        show(call, lambda: raw(call, *place, os.getuid(), -1))
        fails(call, *place, os.getuid() + 1, -1)
    for call in "setxattr", "lsetxattr", "removexattr", "lremovexattr":
        fails(call, b"no", b"user.a", b"b", 1)
    for call in "fsetxattr", "fremovexattr":
        fails(call, CLOSED, b"user.a", b"b", 1)
    os.unlink("m")
    show("mode when deleted", lambda: (os.fchmod(file, 0o400), oct(os.fstat(file).st_mode)))


run(drop_privileges, opening, names, inodes, attributes)
