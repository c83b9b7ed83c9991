package dev.assay.virtual.net;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the next data that is sent on some links, and all that follows it on its connection. That
 * includes the sender's close, as if a proxy in between were stuck.
 */
public final class HeldRequest {
  private final List<Wire> wires;
  private final Predicate<Address> wanted;
  private @Nullable StreamSocket sender;
  private int bytes;

  /** The offset in the receiver's stream at which the first held packet ends. */
  private long end;

  /** Catches only a connection whose sender has dialled a {@code wanted} address. */
  public HeldRequest(List<Wire> wires, Predicate<Address> wanted) {
    this.wires = wires;
    this.wanted = wanted;
    wires.forEach(wire -> wire.requests.add(this));
  }

  /** Whether it holds a lane's packet of this size, which is due. */
  boolean holds(Lane lane, int size) {
    if (sender == null && size > 0) {
      for (StreamSocket socket : lane.wire.connections) {
        if (socket.sendsOn(lane)
            && socket.isOpen()
            && socket.peer().isOpen()
            && wanted.test(socket.remote())) {
          sender = socket;
          bytes = size;
          end = socket.peer().taken() + socket.peer().available() + size;
        }
      }
    }
    return sender != null && sender.sendsOn(lane);
  }

  public boolean hasCaught() {
    return sender != null;
  }

  /** Holds no further packet, and lets the held ones go on. */
  public void release() {
    wires.forEach(wire -> wire.requests.remove(this));
    if (sender != null) {
      sender.lane().wire.network.driver.post(sender.lane()::advance);
    }
  }

  private StreamSocket receiver() {
    return Objects.requireNonNull(sender).peer();
  }

  /**
   * The name of the receiving host. This and the methods below need a connection that is caught.
   */
  public String host() {
    return receiver().host.name;
  }

  /** The size of the first held packet. */
  public int bytes() {
    return bytes;
  }

  public boolean isOpenAtSender() {
    return Objects.requireNonNull(sender).isOpen();
  }

  public boolean isOpenAtReceiver() {
    return receiver().isOpen();
  }

  /** Whether the first held packet is in the receiver's socket, or was read from it. */
  public boolean hasArrived() {
    return receiver().taken() + receiver().available() >= end;
  }

  public boolean wasRead() {
    return receiver().taken() >= end;
  }
}
