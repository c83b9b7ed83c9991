package dev.assay.report.cause;

import java.util.List;

/**
 * One row of the diagram.
 *
 * @param node its lane; empty for a row about the whole cluster
 * @param peer a message's other end, or the number of an operation's client
 * @param length the size of the message or write, of which {@code bytes} may be only a part
 * @param ends when a message was delivered, or when a late one was sent
 * @param flags a sum of this record's constants
 * @param step how a list of steps names a fault, an election or an exit; else empty
 */
public record Row(
    long time,
    Kind kind,
    String node,
    String peer,
    String text,
    String bytes,
    int length,
    List<Long> ends,
    int flags,
    String step) {
  /** A message that repeats an earlier one, as heartbeats do. */
  public static final int REPEATED = 1;

  /** It contains the write that is followed. */
  public static final int MARKED = 2;

  /** It is a line of the counterexample. */
  public static final int EVIDENCE = 4;

  /** An operation on a key that the counterexample does not involve. */
  public static final int UNRELATED = 8;

  /** The script has the names in lower case. */
  public enum Kind {
    MESSAGE,
    /** The delivery of a message that was sent long before. */
    LATE,
    DISK,
    LOSS,
    LOG,
    STATE,
    NODE,
    FAULT,
    REQUEST,
    RESPONSE
  }

  Row(
      long time,
      Kind kind,
      String node,
      String peer,
      String text,
      String bytes,
      int length,
      List<Long> ends,
      int flags) {
    this(time, kind, node, peer, text, bytes, length, ends, flags, "");
  }

  Row asStep(String words) {
    return new Row(time, kind, node, peer, text, bytes, length, ends, flags, words);
  }

  static Row of(long time, Kind kind, String node, String text, int flags) {
    return new Row(time, kind, node, "", text, "", 0, List.of(), flags);
  }

  public boolean is(int flag) {
    return (flags & flag) != 0;
  }

  /** Who acts, as in {@code n1 → n2}. */
  public String who() {
    return switch (kind) {
      case MESSAGE -> node + " → " + peer;
      case LATE -> node + " ← " + peer;
      case REQUEST -> "client " + peer + " → " + node;
      case RESPONSE -> "client " + peer + " ← " + node;
      default -> node;
    };
  }
}
