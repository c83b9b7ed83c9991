package dev.assay.virtual.net;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * An IP address and a port, or the name of a Unix socket. An abstract name begins with NUL.
 *
 * <p>A host's only IPv6 address is {@code ::1}. So with {@code six}, {@code ip} is 0 for {@code
 * ::}, 1 for {@code ::1}, and 2 for any other. An IPv4-mapped address is stored as IPv4. A netlink
 * address has its groups in {@code ip}.
 */
public record Address(int ip, int port, boolean six, String path) {
  public static final int UNIX = 1;
  public static final int INET = 2;
  public static final int INET6 = 10;
  public static final int NETLINK = 16;
  public static final int LOOPBACK = 0x7f000001;
  static final Address NONE = new Address(0, 0);
  static final Address NONE6 = new Address(0, 0, true, "");

  private static final int LOOPBACK6 = 1;
  private static final int FOREIGN6 = 2;
  private static final long MAPPED = 0xffff;
  private static final int LONGEST_UNIX = 110;

  public Address(int ip, int port) {
    this(ip, port, false, "");
  }

  public static Address named(String path) {
    return new Address(0, 0, false, path);
  }

  public static Address of(InetSocketAddress address) {
    byte[] ip = address.getAddress().getAddress();
    return ip.length == Integer.BYTES
        ? new Address(ByteBuffer.wrap(ip).getInt(), address.getPort())
        : ofSix(ByteBuffer.wrap(ip), address.getPort());
  }

  private static Address ofSix(ByteBuffer ip, int port) {
    long high = ip.getLong();
    long low = ip.getLong();
    if (high == 0 && low >>> Integer.SIZE == MAPPED) {
      return new Address((int) low, port);
    }
    return new Address(high == 0 && low >>> 1 == 0 ? (int) low : FOREIGN6, port, true, "");
  }

  /** Reads a {@code sockaddr} for a socket of this family. */
  public static Address parse(byte[] bytes, int family) {
    int least = family == UNIX ? 2 : family == NETLINK ? 12 : family == INET ? 16 : 24;
    Errno.require(bytes.length >= least, Errno.EINVAL);
    boolean internet = family == INET || family == INET6;
    Errno.require(
        Bytes.wrap(bytes).getShort() == family, internet ? Errno.EAFNOSUPPORT : Errno.EINVAL);
    ByteBuffer big = ByteBuffer.wrap(bytes);
    return switch (family) {
      case INET -> new Address(big.getInt(4), big.getChar(2));
      case INET6 -> ofSix(big.position(8), big.getChar(2));
      case NETLINK -> new Address(Bytes.wrap(bytes).getInt(8), Bytes.wrap(bytes).getInt(4));
      default -> {
        Errno.require(bytes.length <= LONGEST_UNIX, Errno.EINVAL);
        String path = new String(bytes, 2, bytes.length - 2, StandardCharsets.ISO_8859_1);
        int end = path.indexOf('\0');
        yield named(end > 0 ? path.substring(0, end) : path);
      }
    };
  }

  /** As a {@code sockaddr}. */
  public byte[] bytes(int family) {
    return switch (family) {
      case INET ->
          ByteBuffer.allocate(16).put((byte) INET).putChar(2, (char) port).putInt(4, ip).array();
      case INET6 ->
          ByteBuffer.allocate(28).put((byte) INET6).putChar(2, (char) port).put(8, ip6()).array();
      case NETLINK -> Bytes.ofInts(NETLINK, port, ip);
      default -> {
        String end = path.isEmpty() || path.startsWith("\0") ? "" : "\0";
        yield ("\1\0" + path + end).getBytes(StandardCharsets.ISO_8859_1);
      }
    };
  }

  /** The 16 bytes of the address, as an IPv6 socket shows it. */
  public byte[] ip6() {
    return ByteBuffer.allocate(16).putInt(8, six ? 0 : (int) MAPPED).putInt(12, ip).array();
  }

  Address withPort(int other) {
    return new Address(ip, other, six, path);
  }

  /** The loopback address of its own IP version. */
  Address onLoopback() {
    return new Address(six ? LOOPBACK6 : LOOPBACK, port, six, path);
  }

  boolean isLoopback() {
    return six ? ip == LOOPBACK6 : ip >>> 24 == 127;
  }
}
