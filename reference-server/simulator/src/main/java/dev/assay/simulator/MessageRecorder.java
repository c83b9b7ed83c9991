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
 * Records the messages between nodes near given times, except heartbeats, for a diagram. Recording
 * does not affect the run.
 */
public final class MessageRecorder {
  /** The arrival time of a message that did not arrive. */
  public static final long NEVER = -1;

  /** The number of messages kept on each side of a moment; the nearest ones. */
  private static final int MOST = 500;

  private final long reach;
  private final List<Near> moments = new ArrayList<>();
  private long sent;

  /** A message, with times in simulated nanoseconds; {@code arrived} may be {@link #NEVER}. */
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

  /** The messages kept around one moment. */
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

  /** Records within {@code reach} before and after each moment, in simulated nanoseconds. */
  public MessageRecorder(List<Long> moments, long reach) {
    this.reach = reach;
    for (long moment : moments) {
      this.moments.add(new Near(moment, new ArrayDeque<>(), new ArrayList<>()));
    }
  }

  public static MessageRecorder none() {
    return new MessageRecorder(List.of(), 0);
  }

  /** The recorded messages, in the order of sending. */
  public List<Transfer> transfers() {
    NavigableMap<Long, Transfer> inOrder = new TreeMap<>();
    for (Near near : moments) {
      near.before.forEach(heard -> inOrder.put(heard.number, heard.transfer()));
      near.after.forEach(heard -> inOrder.put(heard.number, heard.transfer()));
    }
    return List.copyOf(inOrder.values());
  }

  Parcel link(String from, String to, long now, byte[] bytes) {
    return send(from, to, now, bytes, MessageRecorder::ofLink);
  }

  Parcel datagram(String from, String to, long now, byte[] bytes) {
    return send(from, to, now, bytes, MessageRecorder::ofDatagram);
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
