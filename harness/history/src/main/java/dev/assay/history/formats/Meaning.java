package dev.assay.history.formats;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import java.util.Arrays;
import java.util.Map;

/**
 * The conventions of the tool that recorded a history, for what the history leaves implicit. They
 * follow from the format, unless a converted history names them.
 */
public enum Meaning {
  /** A failed compare-and-set gives its reason, and a read of nil means no value. */
  ASSAY("assay", "Assay's conventions"),
  /** Jepsen, Knossos and Elle: failed operations are ignored, and nil means unknown. */
  JEPSEN("jepsen", "Jepsen's conventions"),
  /** Porcupine's logs: a failed compare-and-set means a value mismatch. */
  PORCUPINE("porcupine", "porcupine's conventions");

  private static final String FIELD = "meaning";

  private final String word;
  private final String whose;

  Meaning(String word, String whose) {
    this.whose = whose;
    this.word = word;
  }

  /** A phrase that names these conventions, for messages. */
  public String whose() {
    return whose;
  }

  /** Whether the value of a completion replaces that of the invocation. */
  boolean completionsHoldTheValue() {
    return this == JEPSEN;
  }

  /** The default for a format. */
  private static Meaning of(HistoryFormat format) {
    return switch (format) {
      case AUTO, JSONL, BINARY -> ASSAY;
      case EDN, ELLE_JSON -> JEPSEN;
      case JEPSEN_LOG, KV_EDN -> PORCUPINE;
    };
  }

  /**
   * The meaning of a history that begins with this line: the one that a converted history names,
   * Assay's if the line has fields that only Assay writes, or else the format's.
   */
  public static Meaning of(Entry first, HistoryFormat format) {
    boolean event = first.type() == EntryType.EVENT;
    if (event && first.f().equals(Events.RECORDED)) {
      Object stated = Events.fields(first).get(FIELD);
      return Arrays.stream(values())
          .filter(each -> each.word.equals(stated))
          .findFirst()
          .orElse(of(format));
    }
    return event || first.op() >= 0 ? ASSAY : of(format);
  }

  /** The value of the event that records this meaning. */
  Map<String, Object> fields() {
    return Map.of(FIELD, word);
  }
}
