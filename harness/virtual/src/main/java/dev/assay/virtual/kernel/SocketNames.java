package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.DatagramSocket;
import dev.assay.virtual.net.SocketFile;
import dev.assay.virtual.net.UnixSocket;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads and writes the addresses in a call's arguments, and finds the files of Unix sockets. */
final class SocketNames {
  private static final int LONGEST = 128;
  private static final int MULTICAST_PREFIX = 0xe;

  private SocketNames() {}

  static Address read(Call call, SocketFile socket, long address, int length) {
    Errno.require(length <= LONGEST, Errno.EINVAL);
    return Address.parse(call.bytes(address, length), socket.family);
  }

  /** An address to connect or send to. A UDP socket for IPv6 accepts one for IPv4 too. */
  static Address target(Call call, SocketFile socket, long address, int length) {
    Errno.require(length <= LONGEST, Errno.EINVAL);
    byte[] bytes = call.bytes(address, length);
    boolean four = socket instanceof DatagramSocket && length > 0 && bytes[0] == Address.INET;
    Address to = Address.parse(bytes, four ? Address.INET : socket.family);
    if (socket instanceof DatagramSocket
        && (to.ip() >>> 28 == MULTICAST_PREFIX || (to.ip() & 0xff) == 0xff)) {
      call.noteGap("sent to a broadcast or multicast address, which is unreachable here");
    }
    return to;
  }

  /** Stores an address, and its length at {@code length}. Null is an empty address. */
  static void put(Call call, SocketFile socket, @Nullable Address value, long to, long length) {
    if (to != 0 && length != 0) {
      byte[] bytes = value == null ? new byte[0] : value.bytes(socket.family);
      int room = call.struct(length, 4).getInt();
      Errno.require(room >= 0, Errno.EINVAL);
      call.put(to, bytes, 0, Math.min(room, bytes.length));
      call.put(length, Bytes.ofInts(bytes.length));
    }
  }

  static boolean isFile(Address name) {
    return !name.path().isEmpty() && !name.path().startsWith("\0");
  }

  /** The name of a socket's file, decoded like any other path. */
  static String path(Call call, Address name) {
    return call.text(call.scratch((name.path() + "\0").getBytes(StandardCharsets.ISO_8859_1)));
  }

  static RealStat.Key file(Call call, Address name) {
    String path = GuestPaths.locate(call, GuestPaths.CWD, path(call, name), true, true).path();
    RealStat file = GuestPaths.stat(call.guest, path);
    if (file == null) {
      throw new Errno(Errno.ENOENT);
    }
    Errno.require(file.allows(RealStat.WRITE), Errno.EACCES);
    Errno.require(file.is(RealStat.SOCKET), Errno.ECONNREFUSED);
    return file.key();
  }

  static UnixSocket find(Call call, UnixSocket caller, Address name) {
    Errno.require(!name.path().isEmpty(), Errno.EINVAL);
    return caller.find(name, isFile(name) ? file(call, name) : null);
  }
}
