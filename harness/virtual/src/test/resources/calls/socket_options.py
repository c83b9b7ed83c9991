"""Socket options, interfaces, and the errors of the calls on sockets."""
import ctypes
import fcntl
import os
import socket
import struct
import time
from socket import AF_INET, IPPROTO_IP, IPPROTO_TCP, SOCK_DGRAM, SOL_SOCKET

from common import BAD, CLOSED, SETTLE, buffer, connected, events, fails, later, raw, run, show

UDP_SEGMENT = 103


def errors() -> None:
    tcp, udp = socket.socket(), socket.socket(type=SOCK_DGRAM)
    read, _ = os.pipe()
    length = buffer(struct.pack("i", 16))
    fails("socket", AF_INET, socket.SOCK_STREAM | 0x100, 0)
    fails("socket", AF_INET, socket.SOCK_STREAM, socket.IPPROTO_UDP)
    fails("socketpair", AF_INET, socket.SOCK_STREAM, 0, buffer(8))
    fails("bind", tcp.fileno(), buffer(3), 3)
    fails("bind", read, buffer(16), 16)
    fails("listen", udp.fileno(), 1)
    fails("accept", tcp.fileno(), 0, 0)
    fails("accept4", udp.fileno(), 0, 0, 0)
    fails("connect", tcp.fileno(), BAD, 16)
    fails("shutdown", tcp.fileno(), 1)
    fails("shutdown", tcp.fileno(), 7)
    fails("getsockname", tcp.fileno(), BAD, length)
    fails("getpeername", tcp.fileno(), buffer(16), length)
    fails("setsockopt", tcp.fileno(), SOL_SOCKET, socket.SO_KEEPALIVE, buffer(1), 1)
    fails("setsockopt", tcp.fileno(), IPPROTO_TCP, socket.TCP_KEEPCNT, buffer(4), 4)
    fails("setsockopt", udp.fileno(), IPPROTO_TCP, socket.TCP_NODELAY, buffer(4), 4)
    fails("setsockopt", tcp.fileno(), SOL_SOCKET, socket.SO_TYPE, buffer(4), 4)
    fails("getsockopt", udp.fileno(), IPPROTO_TCP, socket.TCP_NODELAY, buffer(16), length)
    fails("sendto", udp.fileno(), b"x", 1, 0, 0, 0)
    fails("sendto", read, b"x", 1, 0, 0, 0)
    fails("recvfrom", udp.fileno(), buffer(1), 1, socket.MSG_DONTWAIT, 0, 0)
    for call in "sendmsg", "recvmsg":
        fails(call, udp.fileno(), BAD, 0)
    for call in "sendmmsg", "recvmmsg":
        fails(call, udp.fileno(), BAD, 1, 0, 0)
    for call in "read", "write", "readv", "writev":
        fails(call, CLOSED, buffer(16), 1)
    fails("read", tcp.fileno(), buffer(1), 1)


def options() -> None:
    with socket.create_server(("127.0.0.1", 0)) as server:
        asked = [(SOL_SOCKET, socket.SO_KEEPALIVE, 5), (IPPROTO_TCP, socket.TCP_NODELAY, 1), (SOL_SOCKET, socket.SO_RCVBUF, 9_000),
                 (IPPROTO_TCP, socket.TCP_KEEPIDLE, 33), (IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 1_500), (SOL_SOCKET, socket.SO_SNDBUF, 1)]
        for option in asked:
            server.setsockopt(*option)
        server.setsockopt(SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 0, 20_000))
        server.setsockopt(SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        client = socket.create_connection(server.getsockname())
        accepted = server.accept()[0]
        show("inherited", lambda: [accepted.getsockopt(level, name) for level, name, _ in asked])
        show("inherited timeout", lambda: accepted.recv(1))
        show("linger", lambda: accepted.getsockopt(SOL_SOCKET, socket.SO_LINGER, 8))
        show("kinds", lambda: [server.getsockopt(SOL_SOCKET, name) for name in
                               (socket.SO_TYPE, socket.SO_DOMAIN, socket.SO_PROTOCOL, socket.SO_ACCEPTCONN)])
        show("receive queue", lambda: accepted.getsockopt(SOL_SOCKET, 56))
        show("states", lambda: [each.getsockopt(IPPROTO_TCP, socket.TCP_INFO, 1) for each in (server, client, socket.socket())])
        show("unsent", lambda: fcntl.ioctl(client, 0x5411, bytes(4)))
        accepted.close()
        time.sleep(SETTLE)
        show("aborted", lambda: client.recv(1))
    a, b = connected()
    a.shutdown(socket.SHUT_WR)
    time.sleep(SETTLE)
    show("closing", lambda: [each.getsockopt(IPPROTO_TCP, socket.TCP_INFO, 1) for each in (a, b)])
    b.send(b"abcdef")
    show("discard", lambda: (raw("recvfrom", a.fileno(), 0, 2, socket.MSG_TRUNC), a.recv(9)))
    one, other = socket.socket(), socket.socket()
    for each in one, other:
        each.setsockopt(SOL_SOCKET, socket.SO_REUSEADDR, 1)
        each.bind(one.getsockname())
    one.listen()
    show("second listener", other.listen)


def datagrams() -> None:
    a, b = (socket.socket(type=SOCK_DGRAM) for _ in range(2))
    b.bind(("", 0))
    to = ("127.0.0.1", b.getsockname()[1])
    a.sendmsg([bytes(2_500)], [(socket.IPPROTO_UDP, UDP_SEGMENT, struct.pack("H", 1_000))], 0, to)
    show("segments", lambda: [len(b.recv(9_999)) for _ in range(3)])
    for name in 8, 12, socket.IP_RECVTOS:
        b.setsockopt(IPPROTO_IP, name, 1)
    a.setsockopt(IPPROTO_IP, socket.IP_TTL, 7)
    for room in 200, 52, 0:
        a.sendto(b"x", to)
        show("ancillary", lambda: b.recvmsg(9, room)[:3])
    a.connect(to)
    data = [buffer(b"one"), buffer(b"three")]
    vectors = [buffer(struct.pack("PN", ctypes.addressof(each), len(each))) for each in data]
    headers = buffer(b"".join(struct.pack("8Q", 0, 0, ctypes.addressof(each), 1, 0, 0, 0, 0) for each in vectors))
    show("several sent", lambda: raw("sendmmsg", a.fileno(), headers, 2, 0))
    show("several received", lambda: (raw("recvmmsg", b.fileno(), headers, 2, 0, 0), headers.raw[56], headers.raw[120]))
    later(lambda: show("shut down", lambda: b.shutdown(socket.SHUT_RD))).join()
    show("woken", lambda: (b.recv(1), events(b)))


def interfaces() -> None:
    show("first", lambda: (socket.if_nameindex()[0], socket.if_nametoindex("lo"), socket.if_indextoname(1)))
    show("missing", lambda: fcntl.ioctl(socket.socket(), 0x8915, b"none".ljust(40, b"\0")))
    own = socket.socket()
    show("address", lambda: [fcntl.ioctl(own, request, b"lo".ljust(40, b"\0"))[16:24] for request in (0x8915, 0x891B)])
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW) as routes:
        routes.send(struct.pack("IHHII8x", 24, 22, 0x301, 77, 0))
        show("first address", lambda: (lambda reply: (reply[4:12], reply[16:24]))(routes.recv(99_999)))


run(errors, options, datagrams, interfaces)
