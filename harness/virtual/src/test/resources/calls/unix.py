"""Unix sockets: their files, their queues, and passing descriptors. Runs on a disk with a crash model too."""
import array
import os
import socket
import struct
import time
from socket import AF_UNIX, SCM_RIGHTS, SOCK_DGRAM, SOL_SOCKET

from common import CLOSED, SETTLE, connected, events, run, show


def listener(path: str) -> socket.socket:
    server = socket.socket(AF_UNIX)
    server.bind(path)
    server.listen(0)
    return server


def reach(path: str) -> object:
    with socket.socket(AF_UNIX) as client:
        client.setblocking(False)
        client.connect(path)
        return client.getpeername()


def names() -> None:
    old = listener("a")
    show("taken", lambda: listener("a"))
    os.rename("a", "b")
    show("renamed", lambda: (reach("b"), old.accept()[1]))
    os.link("b", "c"), os.symlink("c", "d")
    show("linked", lambda: reach("d"))
    show("backlog", lambda: reach("d"))
    with listener("a"):
        show("bound again", lambda: reach("a"))
    show("stale", lambda: reach("a"))
    open("plain", "w").close()
    show("no socket", lambda: reach("plain"))
    show("other type", lambda: socket.socket(AF_UNIX, SOCK_DGRAM).connect("b"))
    show("unbound", socket.socket(AF_UNIX).listen)


def queues() -> None:
    a, b = (socket.socket(AF_UNIX, SOCK_DGRAM) for _ in range(2))
    a.bind("from"), b.bind("to")
    if os.fork() == 0:
        for number in range(40):
            a.sendto(bytes([number]) * 50_000, "to")
        os._exit(0)
    time.sleep(SETTLE)
    show("nothing is dropped", lambda: {(data[0] - number, sender) for number in range(40) for data, sender in [b.recvfrom(1)]})
    os.wait()
    a.connect("to"), b.close()
    show("closed", lambda: a.send(b"x"))
    a, b = socket.socketpair()
    a.send(b"unread"), b.close()
    show("reset", lambda: (events(a), a.recv(1)))
    a, b = socket.socketpair(type=SOCK_DGRAM)
    a.send(b""), a.send(b"long")
    show("datagrams", lambda: (b.type, b.getsockopt(SOL_SOCKET, socket.SO_TYPE), b.recv(9), b.recvmsg(2)))


def rights(*descriptors: int) -> list[tuple[int, int, array.array]]:  # type: ignore[type-arg]
    return [(SOL_SOCKET, SCM_RIGHTS, array.array("i", descriptors))]


def descriptors() -> None:
    a, b = socket.socketpair()
    read, write = os.pipe()
    near, far = connected()
    file = os.open("passed", os.O_CREAT | os.O_RDWR)
    a.send(b"before")
    a.sendmsg([b"files"], rights(write, far.fileno(), file))
    a.send(b"after")
    os.close(write), far.close(), os.close(file)
    show("still open", lambda: events(read))
    data, received, flags, _ = socket.recv_fds(b, 99, 9)
    print(data, flags, [each - received[0] for each in received], b.recv(99))
    for each in received:
        os.write(each, b"x"), os.close(each)
    show("written", lambda: (os.read(read, 9), os.read(read, 9), near.recv(9), near.recv(9), open("passed").read()))
    read, write = os.pipe()
    a.sendmsg([b"x"], rights(write, write, write))
    show("truncated", lambda: (lambda got: (len(got[1]), got[2], os.close(got[1][0])))(socket.recv_fds(b, 9, 1)))
    a.sendmsg([b"x"], rights(write))
    os.close(write)
    show("dropped by a plain read", lambda: (b.recv(9), os.read(read, 9)))
    show("bad", lambda: a.sendmsg([b"x"], rights(read, CLOSED)))


def credentials() -> None:
    with listener("admin") as server:
        child = os.fork()
        if child == 0:
            client = socket.socket(AF_UNIX)
            client.connect("admin")
            os.write(client.fileno(), client.recv(1))
            os._exit(0)
        accepted = server.accept()[0]
        own = struct.pack("iII", child, os.getuid(), os.getgid())
        show("peer", lambda: accepted.getsockopt(SOL_SOCKET, socket.SO_PEERCRED, 12) == own)
        accepted.setsockopt(SOL_SOCKET, socket.SO_PASSCRED, 1)
        accepted.send(b"x")
        show("sender", lambda: accepted.recvmsg(1, 99)[1] == [(SOL_SOCKET, socket.SCM_CREDENTIALS, own)])
        os.wait()


run(names, queues, descriptors, credentials)
