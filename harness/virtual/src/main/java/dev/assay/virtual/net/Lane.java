package dev.assay.virtual.net;

import dev.assay.core.spi.Driver;
import java.util.ArrayDeque;
import java.util.Deque;

/** One direction of a connection. Its packets arrive in order, however late. */
final class Lane {
  final Wire wire;
  private final Deque<Packet> packets = new ArrayDeque<>();
  private boolean advancing;

  private record Packet(long due, int bytes, Runnable arrival) {}

  Lane(Wire wire) {
    this.wire = wire;
  }

  /** A packet without bytes is a control packet, and is not counted as a message. */
  void send(int bytes, Runnable arrival) {
    if (wire.isLocal) {
      arrival.run();
      return;
    }
    packets.add(new Packet(wire.enter(bytes, true), bytes, arrival));
    if (packets.size() == 1 && !advancing) {
      wire.network.driver.at(packets.element().due, this::advance);
    }
  }

  /** Delivers what is due. Exactly one of a timer and the wire is to call it next. */
  void advance() {
    Driver driver = wire.network.driver;
    advancing = true;
    while (!packets.isEmpty()) {
      Packet next = packets.element();
      if (next.due > driver.now()) {
        driver.at(next.due, this::advance);
        break;
      }
      if (!wire.admits(this, next.bytes)) {
        break;
      }
      packets.remove().arrival.run();
    }
    advancing = false;
  }

  /** The messages that are due. */
  long waiting() {
    long now = wire.network.driver.now();
    return packets.stream().filter(packet -> packet.bytes > 0 && packet.due <= now).count();
  }
}
