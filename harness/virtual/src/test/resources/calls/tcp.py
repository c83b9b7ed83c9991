"""TCP connections."""
import fcntl
import os
import socket
import struct
import time

from common import SETTLE, connected, events, later, run, show


def bind_again(closes_first: str, sends: bool) -> None:
    with socket.socket() as server:
        server.bind(("127.0.0.1", 0))
        server.listen()
        address = server.getsockname()
        ends = {"client": socket.create_connection(address), "server": server.accept()[0]}
    ends.pop(closes_first).close()
    time.sleep(SETTLE)
    with ends.popitem()[1] as last:
        if sends:
            last.send(b"x")
    time.sleep(SETTLE)
    with socket.socket() as again:
        again.bind(address)


def tcp() -> None:
    show("bind after the server's close", lambda: bind_again("server", False))
    show("bind after the client's close", lambda: bind_again("client", False))
    show("bind after a reset", lambda: bind_again("server", True))
    a, b = connected()
    show("names", lambda: a.getpeername() == b.getsockname() and b.getpeername() == a.getsockname())
    show("idle", lambda: events(b))
    a.sendall(b"hello")
    show("peek", lambda: b.recv(3, socket.MSG_PEEK))
    show("available", lambda: struct.unpack("i", fcntl.ioctl(b, 0x541B, b"\0" * 4)))
    later(lambda: a.sendmsg([b" wor", b"ld"]))
    show("wait for all", lambda: b.recv(11, socket.MSG_WAITALL))
    show("empty", lambda: b.recv(1, socket.MSG_DONTWAIT))
    b.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 0, 20_000))
    show("timeout", lambda: os.read(b.fileno(), 1))
    a.shutdown(socket.SHUT_WR)
    time.sleep(SETTLE)
    show("half closed", lambda: (events(b), b.recv(1), b.send(b"x"), a.recv(1)))
    show("write after shutdown", lambda: a.send(b"x"))

    a, b = connected()
    b.close()
    time.sleep(SETTLE)
    show("first write after close", lambda: a.send(b"x"))
    time.sleep(SETTLE)
    show("second write after close", lambda: a.send(b"x"))

    a, b = connected()
    a.send(b"unread")
    time.sleep(SETTLE)
    b.close()
    time.sleep(SETTLE)
    show("reset", lambda: events(a))
    show("read after reset", lambda: a.recv(1))
    show("read again", lambda: a.recv(1))

    a, b = connected()
    data = bytes(range(256)) * 40_000
    writer = later(lambda: (a.sendall(data), a.close()))
    show("large", lambda: b.makefile("rb").read() == data)
    writer.join()

    with socket.create_server(("127.0.0.1", 0)) as server:
        address = server.getsockname()
        show("in use", lambda: socket.create_server(address))
        show("not connected", lambda: socket.socket().recv(1))
        eager = socket.socket()
        eager.setblocking(False)
        show("begin", lambda: eager.connect(address))
        time.sleep(SETTLE)
        show("done", lambda: (events(eager), eager.connect_ex(address), eager.connect_ex(address)))
    show("refused", lambda: socket.create_connection(address))
    eager = socket.socket()
    eager.setblocking(False)
    eager.connect_ex(address)
    time.sleep(SETTLE)
    show("refused later", lambda: (events(eager), eager.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)))
    show("foreign address", lambda: socket.socket().bind(("192.0.2.1", 0)))


run(tcp)
