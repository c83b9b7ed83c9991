package dev.assay.checker.formats;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import java.util.Arrays;
import java.util.Map;

/**
 * What the tool that recorded a history takes for said where the history itself is silent. It
 * follows from the format, unless the history was converted from another one, and says so.
 */
public enum Meaning {
  /** Ours: a failed compare-and-set says why, and a read of nil that there is nothing. */
  ASSAY("assay", "as Assay writes it"),
  /** Jepsen's, so Knossos' and Elle's: what failed is left out, and nil is not known. */
  JEPSEN("jepsen", "as Jepsen's checkers take it"),
  /** Porcupine's, for the logs that it keeps: a compare-and-set fails for the value. */
  PORCUPINE("porcupine", "as porcupine takes it");

  private static final String FIELD = "meaning";

  private final String word;
  private final String whose;

  Meaning(String word, String whose) {
    this.whose = whose;
    this.word = word;
  }

  /** Whose it is, in words. */
  public String whose() {
    return whose;
  }

  /** Whether the value of a completion replaces that of the invocation. */
  boolean completionsSayTheValue() {
    return this == JEPSEN;
  }

  /** That of a format of which nothing else is known. */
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
      Object told = Events.fields(first).get(FIELD);
      return Arrays.stream(values())
          .filter(each -> each.word.equals(told))
          .findFirst()
          .orElse(of(format));
    }
    return event || first.op() >= 0 ? ASSAY : of(format);
  }

  /** The value of the event that tells it. */
  Map<String, Object> fields() {
    return Map.of(FIELD, word);
  }
}
