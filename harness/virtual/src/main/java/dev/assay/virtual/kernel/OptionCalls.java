package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.InternetSocket;
import dev.assay.virtual.net.Option;
import dev.assay.virtual.net.Option.Level;
import dev.assay.virtual.net.SocketFile;
import dev.assay.virtual.net.StreamSocket;
import dev.assay.virtual.net.UnixSocket;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code setsockopt} and {@code getsockopt}. The options that are kept are listed in {@link
 * Option}.
 */
final class OptionCalls {
  private static final int LONGEST_VALUE = 256;

  private static final Key SO_TYPE = new Key(Level.SOCKET, 3);
  private static final Key SO_ERROR = new Key(Level.SOCKET, 4);
  private static final Key SO_PEERCRED = new Key(Level.SOCKET, 17);
  private static final Key SO_RCVLOWAT = new Key(Level.SOCKET, 18);
  private static final Key SO_SNDLOWAT = new Key(Level.SOCKET, 19);
  private static final Key SO_ACCEPTCONN = new Key(Level.SOCKET, 30);
  private static final Key SO_PROTOCOL = new Key(Level.SOCKET, 38);
  private static final Key SO_DOMAIN = new Key(Level.SOCKET, 39);
  private static final Key SO_INCOMING_NAPI_ID = new Key(Level.SOCKET, 56);
  private static final Key TCP_INFO = new Key(Level.TCP, 11);
  private static final Key TCP_CONGESTION = new Key(Level.TCP, 13);

  /** IP_ADD_MEMBERSHIP, IP_ADD_SOURCE_MEMBERSHIP, IPV6_ADD_MEMBERSHIP and MCAST_JOIN_GROUP. */
  private static final Set<Key> JOINING =
      Set.of(
          new Key(Level.IP, 35),
          new Key(Level.IP, 39),
          new Key(Level.IPV6, 20),
          new Key(Level.IP, 42),
          new Key(Level.IPV6, 42));

  /**
   * Nothing depends on these: the interface for multicasts, the congestion control, a subscription
   * to changes of the interfaces, and the count of dropped datagrams.
   */
  private static final Set<Key> WITHOUT_EFFECT =
      Set.of(
          new Key(Level.IP, 32),
          new Key(Level.IPV6, 17),
          TCP_CONGESTION,
          new Key(Level.NETLINK, 1),
          new Key(Level.SOCKET, 40));

  /**
   * Programs probe for these, since older kernels lack them or they need privileges: SO_PEERSEC,
   * SO_MARK, SO_BUSY_POLL, SO_PEERGROUPS, SO_ZEROCOPY, SO_PEERPIDFD, TCP_ULP, TCP_INQ, TCP_IS_MPTCP
   * and NETLINK_GET_STRICT_CHK.
   */
  private static final Set<Key> OPTIONAL =
      Set.of(
          new Key(Level.SOCKET, 31),
          new Key(Level.SOCKET, 36),
          new Key(Level.SOCKET, 46),
          new Key(Level.SOCKET, 59),
          new Key(Level.SOCKET, 60),
          new Key(Level.SOCKET, 77),
          new Key(Level.TCP, 31),
          new Key(Level.TCP, 36),
          new Key(Level.TCP, 43),
          new Key(Level.NETLINK, 12));

  private static final List<Integer> PRIVILEGED = List.of(36, 46);

  private OptionCalls() {}

  private record Key(int level, int number) {
    String text(String verb) {
      return "%s the socket option %s of level %s".formatted(verb, number, level);
    }
  }

  static void addTo(CallTable table) {
    table.on("setsockopt", SocketCalls.emulated(OptionCalls::set));
    table.on("getsockopt", SocketCalls.emulated(OptionCalls::get));
  }

  private static long set(Call call, SocketFile socket) {
    Key key = new Key(call.intArg(1), call.intArg(2));
    byte[] value = call.bytes(call.arg(3), Math.min(call.intArg(4), LONGEST_VALUE));
    Errno.require(
        socket.hasLevel(key.level),
        socket.family == Address.UNIX ? Errno.EOPNOTSUPP : Errno.ENOPROTOOPT);
    Option option = Option.of(key.level, key.number);
    if (option != null) {
      socket.set(option, value);
      return 0;
    }
    if (JOINING.contains(key)) {
      throw CallTable.unsupported(call, " to join a multicast group");
    }
    if (OPTIONAL.contains(key)) {
      boolean privileged = key.level == Level.SOCKET && PRIVILEGED.contains(key.number);
      return call.refuse(key.text("set"), privileged ? Errno.EPERM : Errno.ENOPROTOOPT);
    }
    if (WITHOUT_EFFECT.contains(key)
        || (key.equals(SO_RCVLOWAT) && Arrays.equals(value, Bytes.ofInts(1)))) {
      return 0;
    }
    Errno.require(readOnly(socket, key) == null || key.equals(SO_RCVLOWAT), Errno.ENOPROTOOPT);
    if (!Arrays.equals(value, new byte[value.length])) {
      call.noteGap(key.text("set") + ", which has no effect here");
    }
    return 0;
  }

  private static long get(Call call, SocketFile socket) {
    Key key = new Key(call.intArg(1), call.intArg(2));
    int room = call.struct(call.arg(4), 4).getInt();
    Errno.require(room >= 0, Errno.EINVAL);
    Errno.require(socket.hasLevel(key.level), Errno.EOPNOTSUPP);
    Option option = Option.of(key.level, key.number);
    byte[] value = option == null ? readOnly(socket, key) : socket.options.bytes(option);
    if (OPTIONAL.contains(key)) {
      return call.refuse(key.text("read"), Errno.ENOPROTOOPT);
    }
    if (value == null) {
      call.noteGap(key.text("read") + ", which is missing here");
      return -Errno.ENOPROTOOPT;
    }
    if (key.equals(SO_ERROR)) {
      value = Bytes.ofInts(socket.takeError());
    }
    call.put(call.arg(3), value, 0, Math.min(room, value.length));
    call.put(call.arg(4), Bytes.ofInts(Math.min(room, value.length)));
    return 0;
  }

  /** The value of an option that reports the socket's state. Reading it here changes nothing. */
  private static byte @Nullable [] readOnly(SocketFile socket, Key key) {
    if (key.equals(SO_PEERCRED)) {
      return socket instanceof UnixSocket unix ? unix.peerCredentials() : Bytes.ofInts(0, -1, -1);
    }
    if (key.equals(SO_INCOMING_NAPI_ID)) {
      // No device has a receive queue of its own.
      return Bytes.ofInts(0);
    }
    if (socket instanceof StreamSocket stream && key.level == Level.TCP) {
      byte[] algorithm = Arrays.copyOf(Bytes.ofText("cubic"), 16);
      return key.equals(TCP_INFO) ? stream.info() : key.equals(TCP_CONGESTION) ? algorithm : null;
    }
    int protocol = socket.type == SocketFile.STREAM ? Level.TCP : Level.UDP;
    List<Key> keys =
        List.of(SO_TYPE, SO_ERROR, SO_RCVLOWAT, SO_SNDLOWAT, SO_ACCEPTCONN, SO_PROTOCOL, SO_DOMAIN);
    int[] values = {
      socket.type,
      0,
      1,
      1,
      socket.isListening() ? 1 : 0,
      socket instanceof InternetSocket ? protocol : 0,
      socket.family
    };
    return keys.contains(key) ? Bytes.ofInts(values[keys.indexOf(key)]) : null;
  }
}
