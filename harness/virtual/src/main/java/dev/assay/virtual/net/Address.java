package dev.assay.virtual.net;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** An IPv4 address and a port, or the path of a Unix socket. An abstract path begins with NUL. */
public record Address(int ip, int port, String path) {
  public static final int UNIX = 1;
  public static final int INET = 2;
  public static final int LOOPBACK = 0x7f000001;
  static final Address NONE = new Address(0, 0);

  public Address(int ip, int port) {
    this(ip, port, "");
  }

  public static Address of(InetSocketAddress address) {
    return new Address(
        ByteBuffer.wrap(address.getAddress().getAddress()).getInt(), address.getPort());
  }

  /** Reads a {@code sockaddr} for a socket of this family. */
  public static Address parse(byte[] bytes, int family) {
    Errno.require(bytes.length >= (family == UNIX ? 2 : 16), Errno.EINVAL);
    Errno.require(Bytes.wrap(bytes).getShort() == family, Errno.EAFNOSUPPORT);
    if (family == INET) {
      return new Address(ByteBuffer.wrap(bytes).getInt(4), ByteBuffer.wrap(bytes).getChar(2));
    }
    String path = new String(bytes, 2, bytes.length - 2, StandardCharsets.ISO_8859_1);
    int end = path.indexOf('\0');
    return new Address(0, 0, end > 0 ? path.substring(0, end) : path);
  }

  /** As a {@code sockaddr}. */
  public byte[] bytes(int family) {
    if (family == INET) {
      return ByteBuffer.allocate(16).put((byte) INET).putChar(2, (char) port).putInt(4, ip).array();
    }
    String end = path.isEmpty() || path.startsWith("\0") ? "" : "\0";
    return ("\1\0" + path + end).getBytes(StandardCharsets.ISO_8859_1);
  }

  boolean isLoopback() {
    return ip >>> 24 == 127;
  }
}
