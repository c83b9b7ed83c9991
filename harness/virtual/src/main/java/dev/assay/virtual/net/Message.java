package dev.assay.virtual.net;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Data that a socket sends or receives, with its ancillary data.
 *
 * @param address the receiver of a sent message, or the sender of a received one; null on a
 *     connection
 * @param files the descriptors that it passes; code that drops the message must discard them
 * @param sender the process that sent it, which only Unix sockets keep
 */
public record Message(
    byte[] bytes,
    @Nullable Address address,
    List<Control> controls,
    List<? extends Enclosure> files,
    @Nullable Credentials sender) {

  /** A control message other than passed descriptors. */
  public record Control(int level, int type, byte[] data) {}

  /** An open file on its way to another process. */
  public interface Enclosure {
    void discard();
  }

  /** A process of a host. */
  public record Credentials(NetHost host, int pid) {
    /** A process of another PID namespace has the id 0. */
    public int pidOn(NetHost viewer) {
      return viewer.equals(host) ? pid : 0;
    }
  }

  public static Message of(byte[] bytes, @Nullable Address address) {
    return new Message(bytes, address, List.of(), List.of(), null);
  }

  public Message with(byte[] other, List<? extends Enclosure> enclosed) {
    return new Message(other, address, controls, enclosed, sender);
  }

  public void discardFiles() {
    files.forEach(Enclosure::discard);
  }
}
