package dev.assay.server.paxos;

/** Short descriptions of Multi-Paxos messages, for inspecting a run. */
public final class PaxosText {
  private PaxosText() {}

  /** Whether the bytes are a Multi-Paxos message rather than a ZAB one. */
  public static boolean knows(byte[] bytes) {
    return bytes.length > 0 && bytes[0] >= 100;
  }

  /** Describes a link message; empty for a heartbeat. */
  public static String ofLink(byte[] bytes) {
    try {
      return text(Message.of(bytes));
    } catch (IllegalArgumentException unknown) {
      return bytes.length + " bytes";
    }
  }

  public static String ofDatagram(byte[] bytes) {
    try {
      Call call = Call.of(bytes);
      return "%s, proposal %s, values chosen up to slot %s"
          .formatted(call.kind(), call.number(), call.chosen());
    } catch (IllegalArgumentException unknown) {
      return bytes.length + " bytes";
    }
  }

  private static String text(Message message) {
    return switch (message) {
      case Message.Promise m ->
          "PROMISE for proposal %s, undecided slots with a value: %s"
              .formatted(m.number(), m.accepted().size());
      case Message.Accept m when m.values().isEmpty() -> "CHOSEN to " + m.chosen();
      case Message.Accept m ->
          "ACCEPT %s to %s, chosen to %s"
              .formatted(m.first(), m.first() + m.values().size() - 1, m.chosen());
      case Message.Accepted m -> "ACCEPTED %s to %s".formatted(m.first(), m.last());
      case Message.Missing m -> "MISSING " + m.slot();
      case Message.Snapshot m -> "SNAPSHOT of " + m.slot() + (m.last() ? ", end" : "");
      case Message.Ping _, Message.Pong _ -> "";
      case Message.Submit _ -> "REQUEST";
      case Message.Barrier m -> "BARRIER " + m.token();
      case Message.BarrierDone m ->
          "BARRIER %s done, chosen to %s".formatted(m.token(), m.chosen());
      case Message.Aside m -> "ASIDE, " + m.message().length + " bytes";
    };
  }
}
