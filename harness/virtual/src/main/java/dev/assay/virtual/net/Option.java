package dev.assay.virtual.net;

import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The socket options that the emulation knows. Setting any other is a gap. */
public enum Option {
  // These change what the emulation does.
  SO_REUSEADDR(Level.SOCKET, 2, Kind.FLAG),
  SO_SNDBUF(Level.SOCKET, 7, Kind.BUFFER),
  SO_RCVBUF(Level.SOCKET, 8, Kind.BUFFER),
  SO_KEEPALIVE(Level.SOCKET, 9, Kind.FLAG),
  SO_LINGER(Level.SOCKET, 13, Kind.LINGER),
  SO_REUSEPORT(Level.SOCKET, 15, Kind.FLAG),
  SO_PASSCRED(Level.SOCKET, 16, Kind.FLAG),
  SO_RCVTIMEO(Level.SOCKET, 20, Kind.TIME),
  SO_SNDTIMEO(Level.SOCKET, 21, Kind.TIME),
  SO_SNDBUFFORCE(Level.SOCKET, 32, Kind.BUFFER),
  SO_RCVBUFFORCE(Level.SOCKET, 33, Kind.BUFFER),
  TCP_KEEPIDLE(Level.TCP, 4, 1, 32_767, 7_200),
  TCP_KEEPINTVL(Level.TCP, 5, 1, 32_767, 75),
  TCP_KEEPCNT(Level.TCP, 6, 1, 127, 9),
  TCP_SYNCNT(Level.TCP, 7, 1, 127, 6),
  TCP_USER_TIMEOUT(Level.TCP, 18, 0, Integer.MAX_VALUE, 0),
  UDP_SEGMENT(Level.UDP, 103, 0, 65_535, 0),
  IP_TOS(Level.IP, 1, Integer.MIN_VALUE, Integer.MAX_VALUE, 0),
  IP_TTL(Level.IP, 2, 1, 255, 64),
  IP_PKTINFO(Level.IP, 8, Kind.FLAG),
  IP_MTU_DISCOVER(Level.IP, 10, 0, 5, 1),
  IP_RECVTTL(Level.IP, 12, Kind.FLAG),
  IP_RECVTOS(Level.IP, 13, Kind.FLAG),
  IPV6_UNICAST_HOPS(Level.IPV6, 16, 0, 255, 64),
  IPV6_V6ONLY(Level.IPV6, 26, Kind.FLAG),
  IPV6_RECVPKTINFO(Level.IPV6, 49, Kind.FLAG),
  IPV6_RECVHOPLIMIT(Level.IPV6, 51, Kind.FLAG),
  IPV6_RECVTCLASS(Level.IPV6, 66, Kind.FLAG),
  IPV6_TCLASS(Level.IPV6, 67, 0, 255, 0),

  // These only tune how soon, in which packets, or with which priority data travels.
  SO_DONTROUTE(Level.SOCKET, 5, Kind.FLAG),
  SO_NO_CHECK(Level.SOCKET, 11, Kind.FLAG),
  SO_PRIORITY(Level.SOCKET, 12, 0, 6, 0),
  SO_INCOMING_CPU(Level.SOCKET, 49, Integer.MIN_VALUE, Integer.MAX_VALUE, -1),
  TCP_NODELAY(Level.TCP, 1, Kind.FLAG),
  TCP_MAXSEG(Level.TCP, 2, 88, 32_767, 536),
  TCP_CORK(Level.TCP, 3, Kind.FLAG),
  TCP_LINGER2(Level.TCP, 8, -1, Integer.MAX_VALUE, 60),
  TCP_DEFER_ACCEPT(Level.TCP, 9, 0, Integer.MAX_VALUE, 0),
  TCP_QUICKACK(Level.TCP, 12, 0, Integer.MAX_VALUE, 1),
  TCP_THIN_LINEAR_TIMEOUTS(Level.TCP, 16, Kind.FLAG),
  TCP_FASTOPEN(Level.TCP, 23, 0, Integer.MAX_VALUE, 0),
  TCP_NOTSENT_LOWAT(Level.TCP, 25, Integer.MIN_VALUE, Integer.MAX_VALUE, 0),
  TCP_FASTOPEN_CONNECT(Level.TCP, 30, Kind.FLAG),
  UDP_GRO(Level.UDP, 104, Kind.FLAG),
  IP_BIND_ADDRESS_NO_PORT(Level.IP, 24, Kind.FLAG),
  IPV6_MTU_DISCOVER(Level.IPV6, 23, 0, 5, 1),
  IPV6_FLOWINFO_SEND(Level.IPV6, 33, Kind.FLAG),
  IPV6_DONTFRAG(Level.IPV6, 62, Kind.FLAG),
  NETLINK_CAP_ACK(Level.NETLINK, 10, Kind.FLAG),
  NETLINK_EXT_ACK(Level.NETLINK, 11, Kind.FLAG),

  // This affects only a bind to a foreign address, which is then a gap.
  IP_FREEBIND(Level.IP, 15, Kind.FLAG),

  // These ask for ICMP errors, which any network may drop.
  IP_RECVERR(Level.IP, 11, Kind.FLAG),
  IPV6_RECVERR(Level.IPV6, 25, Kind.FLAG),

  // These affect only urgent data, broadcasts and multicasts, whose use is a gap.
  SO_BROADCAST(Level.SOCKET, 6, Kind.FLAG),
  SO_OOBINLINE(Level.SOCKET, 10, Kind.FLAG),
  IP_MULTICAST_TTL(Level.IP, 33, 0, 255, 1),
  IP_MULTICAST_LOOP(Level.IP, 34, 0, 1, 1),
  IP_MULTICAST_ALL(Level.IP, 49, 0, 1, 1),
  IPV6_MULTICAST_HOPS(Level.IPV6, 18, 0, 255, 1),
  IPV6_MULTICAST_LOOP(Level.IPV6, 19, 0, 1, 1),
  IPV6_MULTICAST_ALL(Level.IPV6, 29, 0, 1, 1);

  private static final Map<Long, Option> BY_NUMBER =
      Stream.of(values())
          .collect(Collectors.toMap(each -> key(each.level, each.number), Function.identity()));

  public final int level;
  public final int number;
  final Kind kind;
  final int least;
  final int most;
  final int initial;

  /** The levels of options and control messages. */
  public static final class Level {
    public static final int IP = 0;
    public static final int SOCKET = 1;
    public static final int TCP = 6;
    public static final int UDP = 17;
    public static final int IPV6 = 41;
    public static final int NETLINK = 270;

    private Level() {}
  }

  enum Kind {
    FLAG,
    NUMBER,
    BUFFER,
    LINGER,
    TIME
  }

  Option(int level, int number, Kind kind) {
    this(level, number, kind, Integer.MIN_VALUE, Integer.MAX_VALUE, 0);
  }

  Option(int level, int number, int least, int most, int initial) {
    this(level, number, Kind.NUMBER, least, most, initial);
  }

  Option(int level, int number, Kind kind, int least, int most, int initial) {
    this.level = level;
    this.number = number;
    this.kind = kind;
    this.least = least;
    this.most = most;
    this.initial = initial;
  }

  private static long key(int level, int number) {
    return (long) level << Integer.SIZE | Integer.toUnsignedLong(number);
  }

  public static @Nullable Option of(int level, int number) {
    return BY_NUMBER.get(key(level, number));
  }
}
