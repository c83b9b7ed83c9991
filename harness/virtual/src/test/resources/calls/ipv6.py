"""Sockets of IPv6, and how they share ports with IPv4. Needs the address ::1."""
import socket
import struct
from socket import AF_INET6, IPPROTO_IPV6, IPV6_V6ONLY, SOCK_DGRAM

from common import run, show


def streams() -> None:
    with socket.create_server(("::", 0), family=AF_INET6, dualstack_ipv6=True) as both:
        port = both.getsockname()[1]
        for host in "127.0.0.1", "::1", "::ffff:127.0.0.1":
            client = socket.create_connection((host, port))
            accepted, peer = both.accept()
            print(host, client.getsockname()[0], client.getpeername()[0], accepted.getsockname()[0], peer[0], accepted.family)
        show("taken", lambda: socket.socket().bind(("127.0.0.1", port)))
        show("too late", lambda: both.setsockopt(IPPROTO_IPV6, IPV6_V6ONLY, 1))
    with socket.create_server(("::", 0), family=AF_INET6) as only:
        port = only.getsockname()[1]
        show("only IPv6", lambda: socket.create_connection(("127.0.0.1", port)))
        show("free", lambda: socket.socket().bind(("", port)))
    with socket.create_server(("", 0)) as old:
        show("only IPv4", lambda: socket.create_connection(("::1", old.getsockname()[1])))
    show("foreign", lambda: socket.socket(AF_INET6).bind(("2001:db8::1", 0)))
    show("unbound", lambda: socket.socket(AF_INET6).getsockname())


def datagrams() -> None:
    a, b = (socket.socket(AF_INET6, SOCK_DGRAM) for _ in range(2))
    b.bind(("::1", 0))
    for name in socket.IPV6_RECVPKTINFO, socket.IPV6_RECVHOPLIMIT, socket.IPV6_RECVTCLASS:
        b.setsockopt(IPPROTO_IPV6, name, 1)
    a.sendmsg([b"x"], [(IPPROTO_IPV6, socket.IPV6_HOPLIMIT, struct.pack("i", 2))], 0, b.getsockname())
    show("ancillary", lambda: b.recvmsg(9, 200)[:3])


run(streams, datagrams)
