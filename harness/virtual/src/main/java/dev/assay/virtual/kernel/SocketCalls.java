package dev.assay.virtual.kernel;

import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Namespaces;
import dev.assay.virtual.linux.Sys;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.DatagramSocket;
import dev.assay.virtual.net.NetHost;
import dev.assay.virtual.net.SocketFile;
import dev.assay.virtual.net.StreamSocket;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/** Creating, connecting and configuring sockets. There is no IPv6. */
final class SocketCalls {
  private static final int INET6 = 10;
  private static final int NETLINK = 16;
  private static final int STREAM = 1;
  private static final int DATAGRAM = 2;
  private static final int KIND = 0xf;
  private static final int SOCKET_LEVEL = 1;
  private static final int LONGEST_ADDRESS = 128;
  private static final int SOCKET = Sys.number("socket");

  private SocketCalls() {}

  private interface OnSocket {
    long with(Call call, SocketFile socket);
  }

  static void addTo(CallTable table) {
    table.on("socket", SocketCalls::create);
    table.on("socketpair", SocketCalls::pair);
    table.on("bind", emulated(SocketCalls::bind));
    table.on("listen", emulated((_, socket) -> listen(socket)));
    table.on("accept", emulated((call, socket) -> accept(call, stream(socket), 0)));
    table.on("accept4", emulated((call, socket) -> accept(call, stream(socket), call.intArg(3))));
    table.on("connect", emulated(SocketCalls::connect));
    table.on("shutdown", emulated(SocketCalls::shutDown));
    table.on("getsockname", emulated((call, socket) -> name(call, socket, socket.local())));
    table.on("getpeername", emulated((call, socket) -> name(call, socket, socket.remote())));
    table.on("setsockopt", emulated(SocketCalls::setOption));
    table.on("getsockopt", emulated(SocketCalls::getOption));
  }

  private static CallTable.Handler emulated(OnSocket handler) {
    return call ->
        TransferCalls.file(call) instanceof SocketFile socket
            ? handler.with(call, socket)
            : Call.PASS;
  }

  private static StreamSocket stream(SocketFile socket) {
    if (socket instanceof StreamSocket stream) {
      return stream;
    }
    throw new Errno(Errno.EOPNOTSUPP);
  }

  /** A netlink socket is real: it lists the guest's interfaces, and answers at once. */
  private static long create(Call call) {
    int family = call.intArg(0);
    int kind = call.intArg(1) & KIND;
    Errno.require(family != INET6, Errno.EAFNOSUPPORT);
    if (family == NETLINK) {
      return Call.PASS;
    }
    if (family > Address.INET || kind > DATAGRAM) {
      throw CallTable.unsupported(call, " for family %s and type %s".formatted(family, kind));
    }
    NetHost host = call.guest.host;
    SocketFile socket = kind == STREAM ? host.stream(family) : host.datagram(family);
    return DescriptorCalls.add(call, call.execute(), socket, isNonBlocking(call.intArg(1)));
  }

  private static boolean isNonBlocking(int flags) {
    return (flags & DescriptorCalls.NON_BLOCKING) != 0;
  }

  private static long pair(Call call) {
    StreamSocket one = call.guest.host.stream(Address.UNIX);
    StreamSocket other = call.guest.host.stream(Address.UNIX);
    one.pairWith(other, (call.intArg(1) & KIND) != STREAM);
    return DescriptorCalls.addPair(call, call.arg(3), one, other, call.intArg(1));
  }

  static Address address(Call call, SocketFile socket, long address, int length) {
    Errno.require(length <= LONGEST_ADDRESS, Errno.EINVAL);
    Address parsed = Address.parse(call.bytes(address, length), socket.family);
    boolean relative = !parsed.path().isEmpty() && "/\0".indexOf(parsed.path().charAt(0)) < 0;
    return relative
        ? new Address(0, 0, GuestPaths.absolute(call, GuestPaths.CWD, parsed.path()))
        : parsed;
  }

  static void putAddress(
      Call call, VirtualFile file, @Nullable Address value, long to, long length) {
    if (to != 0 && length != 0) {
      byte[] bytes =
          value != null && file instanceof SocketFile it ? value.bytes(it.family) : new byte[0];
      putSized(call, bytes, to, length);
    }
  }

  private static void putSized(Call call, byte[] bytes, long to, long length) {
    call.put(to, bytes, 0, Math.clamp(call.struct(length, 4).getInt(), 0, bytes.length));
    call.put(length, Bytes.ofInts(bytes.length));
  }

  private static long name(Call call, SocketFile socket, Address address) {
    putAddress(call, socket, address, call.arg(1), call.arg(2));
    return 0;
  }

  private static long bind(Call call, SocketFile socket) {
    Address address = address(call, socket, call.arg(1), call.intArg(2));
    if (socket.family == Address.UNIX) {
      if (GuestPaths.onDisk(call, address.path()) != null) {
        throw CallTable.unsupported(call, " for a socket in its data folder under disk faults");
      }
      // The real kernel creates the file, or chooses an abstract name.
      var _ = Errno.checked(call.execute());
      String own = "\0%05x".formatted(++call.guest.lastInode);
      address = address.path().isEmpty() ? new Address(0, 0, own) : address;
    }
    socket.bind(address);
    return 0;
  }

  private static long listen(SocketFile socket) {
    stream(socket).listen();
    return 0;
  }

  private static long accept(Call call, StreamSocket listener, int flags) {
    if (listener.pending() == null) {
      return TransferCalls.await(call, listener, VirtualFile.IN, 0);
    }
    long descriptor = Errno.checked(call.executeAs(SOCKET, listener.family, STREAM | flags, 0));
    StreamSocket accepted = listener.accept();
    var _ = DescriptorCalls.add(call, descriptor, accepted, isNonBlocking(flags));
    putAddress(call, accepted, accepted.peerAddress(), call.arg(1), call.arg(2));
    return descriptor;
  }

  private static long connect(Call call, SocketFile socket) {
    if (socket instanceof DatagramSocket it && call.struct(call.arg(1), 2).getShort() == 0) {
      it.disconnect();
      return 0;
    }
    Address to = address(call, socket, call.arg(1), call.intArg(2));
    if (to.path().startsWith("/")) {
      Errno.require(Files.exists(call.guest.nursery.path(to.path())), Errno.ENOENT);
    }
    if (!(socket instanceof StreamSocket stream)) {
      socket.connect(to);
      return 0;
    }
    if (call.first) {
      if (stream.connectOrReport(to)) {
        return 0;
      }
      if (stream.nonBlocking && stream.family == Address.INET) {
        return -Errno.EINPROGRESS;
      }
    }
    if (stream.isConnecting()) {
      long result = TransferCalls.await(call, stream, VirtualFile.OUT, 0);
      return result == -Errno.EAGAIN ? -Errno.EINPROGRESS : result;
    }
    var _ = stream.connectOrReport(to);
    return 0;
  }

  private static long shutDown(Call call, SocketFile socket) {
    int how = call.intArg(1);
    Errno.require(how >= 0 && how <= 2, Errno.EINVAL);
    if (!(socket instanceof StreamSocket stream)) {
      return -Errno.ENOTCONN;
    }
    stream.shutDown(how != 1, how != 0);
    return 0;
  }

  /** The real socket stores the options, and validates them. */
  private static long setOption(Call call, SocketFile socket) {
    int option = call.intArg(2);
    // IP_ADD_MEMBERSHIP
    if (call.intArg(1) == 0 && option == 35) {
      throw CallTable.unsupported(call, " to join a multicast group");
    }
    if (call.intArg(1) == SOCKET_LEVEL && call.intArg(4) >= 4) {
      boolean on = call.struct(call.arg(3), 4).getInt() != 0;
      switch (option) {
        case 2 -> socket.reusesAddress = on;
        case 15 -> socket.reusesPort = on;
        case 20 -> socket.receiveNanos = call.nanosAt(call.arg(3), 1_000);
        case 21 -> socket.sendNanos = call.nanosAt(call.arg(3), 1_000);
        case 13 -> {
          if (socket instanceof StreamSocket stream) {
            stream.aborts = on && call.struct(call.arg(3), 8).getInt(4) == 0;
          }
        }
        default -> {}
      }
    }
    return Call.PASS;
  }

  private static long getOption(Call call, SocketFile socket) {
    byte[] value =
        call.intArg(1) != SOCKET_LEVEL
            ? null
            : switch (call.intArg(2)) {
              // SO_ERROR, SO_PEERCRED and SO_ACCEPTCONN
              case 4 -> Bytes.ofInts(socket.takeError());
              case 17 -> Bytes.ofInts(call.process.innerPid, Namespaces.USER, Namespaces.USER);
              case 30 ->
                  Bytes.ofInts(socket instanceof StreamSocket it && it.isListening() ? 1 : 0);
              default -> null;
            };
    if (value == null) {
      return Call.PASS;
    }
    putSized(call, value, call.arg(3), call.arg(4));
    return 0;
  }
}
