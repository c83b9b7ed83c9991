"""UDP and Unix sockets."""
import os
import socket

from common import events, run, show


def datagrams() -> None:
    a, b = (socket.socket(type=socket.SOCK_DGRAM) for _ in range(2))
    b.bind(("127.0.0.1", 0))
    show("no address", lambda: a.send(b"x"))
    show("too long", lambda: a.sendto(b"x" * 70_000, b.getsockname()))
    for data in (b"first", b"", b"third"):
        a.sendto(data, b.getsockname())
    show("cut", lambda: b.recvmsg(3)[::2])
    show("nothing", lambda: b.recv(9))
    show("sender", lambda: b.recvfrom(9)[1] == ("127.0.0.1", a.getsockname()[1]))
    a.connect(b.getsockname())
    b.close()
    a.send(b"x")
    show("refused", lambda: a.recv(1))

    a, b = socket.socketpair(type=socket.SOCK_SEQPACKET)
    a.send(b"one"), a.send(b"two"), a.close()
    show("messages", lambda: [b.recv(9) for _ in range(3)])
    with socket.socket(socket.AF_UNIX) as server, socket.socket(socket.AF_UNIX) as client:
        name = f"\0assay-test-{os.getpid()}"
        server.bind(name), server.listen(), client.connect(name), client.send(b"x")
        show("unix", lambda: (server.accept()[0].recv(1), client.getpeername() == name.encode()))
        show("unix closed", lambda: (events(client), client.recv(1)))
    show("no such socket", lambda: socket.socket(socket.AF_UNIX).connect("missing"))


run(datagrams)
