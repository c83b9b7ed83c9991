package dev.assay.virtual.net;

import dev.assay.core.spi.Driver;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** One direction of a connection. Its packets arrive in order, however late. */
final class Lane {
  final Wire wire;

  /** Called when its first packet cannot pass. */
  Runnable onStall = () -> {};

  /** Whether a {@link DyingConnection} drops all its packets. */
  boolean dead;

  private final NetHost from;
  private final NetHost to;
  private final int boot;
  private final Deque<Packet> packets = new ArrayDeque<>();
  private @Nullable ClientLink client;
  private boolean toClient;
  private boolean advancing;
  private boolean abandoned;

  /** Whether the first packet was lost, and arrives only if the sender sends it again. */
  private boolean lost;

  private record Packet(long due, int bytes, boolean closing, Runnable arrival) {}

  Lane(Wire wire, NetHost from, NetHost to) {
    this.wire = wire;
    this.from = from;
    this.to = to;
    this.boot = from.boots;
  }

  /** Subjects it to the faults of a resident client, if there is one. */
  void serve(@Nullable ClientLink link, boolean inbound) {
    client = link;
    toClient = inbound;
  }

  /** A packet without bytes is a control packet, and is not counted as a message. */
  void send(int bytes, Runnable arrival) {
    send(bytes, false, arrival);
  }

  /** Sends a FIN or a reset. Those of a process that died in a power loss never leave the host. */
  void sendClosing(Runnable arrival) {
    if (isOrphaned() && !dead) {
      Lane fresh = new Lane(wire, from, to);
      fresh.serve(client, toClient);
      fresh.sendClosing(arrival);
    } else {
      send(0, true, arrival);
    }
  }

  private void send(int bytes, boolean closing, Runnable arrival) {
    if (wire.isLocal) {
      arrival.run();
      return;
    }
    long late = client != null && toClient ? client.delayNanos(this, bytes) : 0;
    packets.add(new Packet(wire.enter(bytes, true) + late, bytes, closing, arrival));
    if (packets.size() == 1 && !advancing) {
      wire.network.driver.at(packets.element().due, this::advance);
    }
  }

  /** The sender has given up, and retransmits nothing. */
  void abandon() {
    abandoned = true;
  }

  /** Whether the sender has forgotten the connection without telling the receiver. */
  boolean isOrphaned() {
    return abandoned || (from.boots != boot && !to.isHarness);
  }

  /** Whether the receiving host is without power. */
  boolean isUnanswered() {
    return to.isSilentTo(from);
  }

  /** Whether a packet that is sent now would arrive. */
  boolean isPassable() {
    return !dead && !wire.isBlocked() && !isUnanswered() && (client == null || !client.isCut());
  }

  /** The wire has refused the first packet, and has either dropped or kept it. */
  void stalled(boolean dropped) {
    lost |= dropped;
    onStall.run();
  }

  /** Delivers what is due. Exactly one of a timer and the wire is to call it next. */
  void advance() {
    Driver driver = wire.network.driver;
    advancing = true;
    while (!packets.isEmpty()) {
      Packet next = packets.element();
      if (isOrphaned() && (lost || next.closing)) {
        wire.network.account(-packets.remove().bytes);
        continue;
      }
      if (next.due > driver.now()) {
        driver.at(next.due, this::advance);
        break;
      }
      if ((client != null && !client.admits(this, toClient, next.bytes))
          || !wire.admits(this, next.bytes)) {
        break;
      }
      lost = false;
      packets.remove().arrival.run();
    }
    advancing = false;
  }

  /** Frees the packets of a dead lane. */
  void discard() {
    wire.network.account(-bytes());
    packets.clear();
  }

  /** The messages that are due. */
  long waiting() {
    long now = wire.network.driver.now();
    return packets.stream().filter(packet -> packet.bytes > 0 && packet.due <= now).count();
  }

  int bytes() {
    return packets.stream().mapToInt(Packet::bytes).sum();
  }
}
