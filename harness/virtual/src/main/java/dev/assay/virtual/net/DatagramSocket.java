package dev.assay.virtual.net;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.net.Message.Control;
import dev.assay.virtual.net.Option.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A UDP socket. */
public final class DatagramSocket extends InternetSocket {
  private static final int LONGEST = 65_507;
  private static final int LONGEST6 = 65_527;
  private static final int HEADER_BYTES = 28;
  private static final int MOST_SEGMENTS = 64;

  /** What a datagram takes of the receive buffer apart from its data. */
  private static final int OVERHEAD = 256;

  /** The receive buffer unless the program sets one. A guest's reads may wait for its threads. */
  private static final int CAPACITY = 1 << 20;

  /** The values of {@code IP_MTU_DISCOVER} that forbid fragments: DO and PROBE. */
  private static final List<Long> UNFRAGMENTED = List.of(2L, 3L);

  private static final int IPV6_PKTINFO = 50;
  private static final int IPV6_HOPLIMIT = 52;

  private final Deque<Datagram> queue = new ArrayDeque<>();
  private int queued;
  private boolean readEnded;
  private boolean writeEnded;

  private record Datagram(
      byte[] bytes, Address from, Address to, int hops, int service, Runnable read) {}

  DatagramSocket(NetHost host, int family) {
    super(host, family, DATAGRAM);
  }

  /** Whether {@link #send} honours a control message. The source address follows from the route. */
  public static boolean knows(Control control) {
    return switch (control.level()) {
      case Level.UDP -> control.type() == Option.UDP_SEGMENT.number;
      case Level.IP ->
          List.of(Option.IP_TOS.number, Option.IP_TTL.number, Option.IP_PKTINFO.number)
              .contains(control.type());
      case Level.IPV6 ->
          List.of(IPV6_PKTINFO, IPV6_HOPLIMIT, Option.IPV6_TCLASS.number).contains(control.type());
      default -> false;
    };
  }

  @Override
  public void connect(Address to) {
    restoreLocal();
    NetHost.Route route = route(to);
    local = source(route);
    remote = route.target();
  }

  /** Forgets the peer. */
  public void disconnect() {
    remote = null;
    restoreLocal();
  }

  public int send(byte[] bytes, Address to) {
    return send(Message.of(bytes, to));
  }

  @Override
  public int send(Message message) {
    Address target = message.address() == null ? remote : message.address();
    if (target == null) {
      throw new Errno(Errno.EDESTADDRREQ);
    }
    byte[] bytes = message.bytes();
    boolean six = target.six();
    Errno.require(bytes.length <= (six ? LONGEST6 : LONGEST), Errno.EMSGSIZE);
    Errno.require(target.port() != 0 || message.address() == null, Errno.EINVAL);
    throwError();
    Errno.require(!writeEnded, Errno.EPIPE);
    NetHost.Route route = route(target);
    int segment = segmentBytes(message, route);
    int hops =
        six
            ? value(message, Option.IPV6_UNICAST_HOPS, IPV6_HOPLIMIT)
            : value(message, Option.IP_TTL, Option.IP_TTL.number);
    Option kind = six ? Option.IPV6_TCLASS : Option.IP_TOS;
    int service = value(message, kind, kind.number);
    for (int at = 0; at == 0 || at < bytes.length; at += segment) {
      byte[] part = Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + segment));
      Runnable read = route.out().show(part, true);
      Datagram datagram = new Datagram(part, source(route), route.target(), hops, service, read);
      route.out().sendDatagram(part.length, () -> arrive(route, datagram));
    }
    return bytes.length;
  }

  /** The size of the datagrams into which a message is split. */
  private int segmentBytes(Message message, NetHost.Route route) {
    int length = message.bytes().length;
    int asked = value(message, Option.UDP_SEGMENT, Option.UDP_SEGMENT.number);
    Errno.require(asked == 0 || length <= asked * MOST_SEGMENTS, Errno.EINVAL);
    boolean fits =
        route.out().isLocal
            || (asked == 0 ? length : Math.min(asked, length)) + HEADER_BYTES <= Interface.MTU;
    Errno.require(fits || asked == 0, Errno.EINVAL);
    Errno.require(
        fits || !UNFRAGMENTED.contains(options.get(Option.IP_MTU_DISCOVER)), Errno.EMSGSIZE);
    return asked == 0 ? Math.max(1, length) : asked;
  }

  /** An option's value, unless a control message of this type overrides it. */
  private int value(Message message, Option option, int controlType) {
    int value = (int) options.get(option);
    for (Control each : message.controls()) {
      if (each.level() == option.level && each.type() == controlType) {
        int length = each.data().length;
        Errno.require(
            length == (option == Option.UDP_SEGMENT ? Short.BYTES : Integer.BYTES)
                || (option == Option.IP_TOS && length == 1),
            Errno.EINVAL);
        int given = Bytes.wrap(Arrays.copyOf(each.data(), Integer.BYTES)).getInt();
        value = given == -1 ? value : given;
      }
    }
    return value;
  }

  private void arrive(NetHost.Route route, Datagram datagram) {
    if (route.host().receiver(false, datagram.from, datagram.to)
        instanceof DatagramSocket receiver) {
      receiver.add(datagram);
    } else if (route.target().equals(remote) && !route.host().isSilentTo(host)) {
      route.back().sendDatagram(0, this::refused);
    }
  }

  private void refused() {
    error = Errno.ECONNREFUSED;
    changed(ERROR);
  }

  private void add(Datagram datagram) {
    if (queued < options.get(Option.SO_RCVBUF, CAPACITY)) {
      queue.add(datagram);
      count(datagram.bytes().length + OVERHEAD);
      changed(IN);
    }
  }

  private void count(int bytes) {
    queued += bytes;
    host.network.account(bytes);
  }

  @Override
  public @Nullable Message receive(int most, boolean peek) {
    throwError();
    Datagram next = queue.peek();
    if (next == null) {
      return readEnded && !nonBlocking ? Message.of(NOTHING, null) : null;
    }
    if (!peek) {
      count(-queue.remove().bytes().length - OVERHEAD);
      next.read.run();
    }
    return new Message(next.bytes, next.from, controls(next), List.of(), null);
  }

  /** The control messages that the options ask for, in Linux's order. */
  private List<Control> controls(Datagram it) {
    List<Control> all = new ArrayList<>();
    int device = it.from.isLoopback() || it.from.ip() == host.ip ? 1 : 2;
    int to = Integer.reverseBytes(it.to.ip());
    if (options.isOn(Option.IPV6_RECVPKTINFO)) {
      byte[] data = Bytes.of(Bytes.buffer(20).put(it.to.ip6()).putInt(device));
      all.add(new Control(Level.IPV6, IPV6_PKTINFO, data));
    }
    if (it.to.six()) {
      offer(all, Option.IPV6_RECVHOPLIMIT, IPV6_HOPLIMIT, Bytes.ofInts(it.hops));
      offer(all, Option.IPV6_RECVTCLASS, Option.IPV6_TCLASS.number, Bytes.ofInts(it.service));
    } else {
      offer(all, Option.IP_PKTINFO, Option.IP_PKTINFO.number, Bytes.ofInts(device, to, to));
      offer(all, Option.IP_RECVTTL, Option.IP_TTL.number, Bytes.ofInts(it.hops));
      offer(all, Option.IP_RECVTOS, Option.IP_TOS.number, new byte[] {(byte) it.service});
    }
    return all;
  }

  private void offer(List<Control> all, Option wanted, int controlType, byte[] data) {
    if (options.isOn(wanted)) {
      all.add(new Control(wanted.level, controlType, data));
    }
  }

  /** Linux ends the waits of an unconnected socket too, although it reports an error. */
  @Override
  public void shutDown(boolean reading, boolean writing) {
    readEnded |= reading;
    writeEnded |= writing;
    changed(ANY);
    Errno.require(remote != null, Errno.ENOTCONN);
  }

  @Override
  public int available() {
    return queue.isEmpty() ? 0 : queue.element().bytes().length;
  }

  @Override
  public int readiness() {
    return OUT
        | (queue.isEmpty() ? 0 : IN)
        | (readEnded ? IN | PEER_ENDED : 0)
        | (readEnded && writeEnded ? HANG_UP : 0)
        | (error == 0 ? 0 : ERROR);
  }

  @Override
  boolean receivesFrom(Address sender) {
    return remote == null || remote.equals(sender);
  }

  @Override
  boolean maySharePortWith(InternetSocket other) {
    return bothHave(Option.SO_REUSEADDR, other) || bothHave(Option.SO_REUSEPORT, other);
  }

  @Override
  protected void onClose() {
    super.onClose();
    count(-queued);
    queue.clear();
  }
}
