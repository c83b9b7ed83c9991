package dev.assay.simulator;

import dev.assay.server.broadcast.HistoryGuard;
import dev.assay.server.paxos.PaxosText;
import dev.assay.server.zab.MessageText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Keeps the messages between nodes that were sent near some moments, without heartbeats, for a
 * picture of them. The world does the same with and without a listener.
 */
public final class Traffic {
  /** Of a message that did not arrive. */
  public static final long NEVER = -1;

  /** So many before each moment are kept, those next to it, and as many after it. */
  private static final int MOST = 500;

  private final long reach;
  private final List<Near> moments = new ArrayList<>();
  private long sent;

  /**
   * A message.
   *
   * @param sent when, in nanoseconds of the world
   * @param arrived when the other node's host had it; {@link #NEVER} if it did not come
   * @param text what it says
   */
  public record Transfer(String from, String to, long sent, long arrived, String text) {}

  /** A message in flight. */
  static final class Parcel {
    final byte[] bytes;
    private long arrived = NEVER;

    private Parcel(byte[] bytes) {
      this.bytes = bytes;
    }

    /** Delivers the bytes. Of a datagram that arrives twice, the first time is kept. */
    byte[] arrive(long now) {
      arrived = arrived == NEVER ? now : arrived;
      return bytes;
    }
  }

  private record Heard(long number, String from, String to, long sent, String text, Parcel parcel) {
    Transfer transfer() {
      return new Transfer(from, to, sent, parcel.arrived, text);
    }
  }

  /** What is kept around one moment. */
  private record Near(long moment, Deque<Heard> before, List<Heard> after) {
    void offer(Heard heard) {
      if (heard.sent > moment) {
        if (after.size() < MOST) {
          after.add(heard);
        }
        return;
      }
      before.add(heard);
      if (before.size() > MOST) {
        before.remove();
      }
    }
  }

  /**
   * One that listens.
   *
   * @param moments when, in nanoseconds of the world
   * @param reach how long before and after
   */
  public Traffic(List<Long> moments, long reach) {
    this.reach = reach;
    for (long moment : moments) {
      this.moments.add(new Near(moment, new ArrayDeque<>(), new ArrayList<>()));
    }
  }

  public static Traffic unheard() {
    return new Traffic(List.of(), 0);
  }

  /** What was heard, in the order in which it was sent. */
  public List<Transfer> transfers() {
    NavigableMap<Long, Transfer> inOrder = new TreeMap<>();
    for (Near near : moments) {
      near.before.forEach(heard -> inOrder.put(heard.number, heard.transfer()));
      near.after.forEach(heard -> inOrder.put(heard.number, heard.transfer()));
    }
    return List.copyOf(inOrder.values());
  }

  Parcel link(String from, String to, long now, byte[] bytes) {
    return send(from, to, now, bytes, Traffic::ofLink);
  }

  Parcel datagram(String from, String to, long now, byte[] bytes) {
    return send(from, to, now, bytes, Traffic::ofDatagram);
  }

  private static String ofLink(byte[] bytes) {
    return PaxosText.knows(bytes) ? PaxosText.ofLink(bytes) : MessageText.ofLink(bytes);
  }

  private static String ofDatagram(byte[] bytes) {
    return PaxosText.knows(bytes) ? PaxosText.ofDatagram(bytes) : MessageText.ofDatagram(bytes);
  }

  private Parcel send(
      String from, String to, long now, byte[] bytes, Function<byte[], String> describe) {
    Parcel parcel = new Parcel(bytes);
    sent++;
    for (Near near : moments) {
      boolean close = Math.abs(now - near.moment) <= reach;
      String text = close ? describe.apply(HistoryGuard.untagged(bytes)) : "";
      if (!text.isEmpty()) {
        near.offer(new Heard(sent, from, to, now, text, parcel));
      }
    }
    return parcel;
  }
}
