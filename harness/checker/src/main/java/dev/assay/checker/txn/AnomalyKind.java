package dev.assay.checker.txn;

import java.util.List;

/**
 * Transaction anomalies: Adya's phenomena ("Weak consistency", 1999) as Elle (Kingsbury and Alvaro,
 * VLDB 2020) infers them from histories. The suffixes {@code -process} and {@code -realtime} mark
 * cycles that need process-order or real-time edges. The most serious kinds come first.
 */
enum AnomalyKind {
  /** A read shows an element that was never written. */
  PHANTOM_READ("phantom-read"),
  /** A read shows an element twice. */
  DUPLICATE_ELEMENTS("duplicate-elements"),
  /** Two reads of a list diverge, or a read shows a transaction's appends out of order. */
  INCOMPATIBLE_ORDER("incompatible-order"),
  /** A read shows what a failed transaction wrote. */
  G1A("G1a"),
  /** A read shows an intermediate version, which its own writer overwrote. */
  G1B("G1b"),
  /** A transaction read a value that it wrote only later. */
  FUTURE_READ("future-read"),
  G0("G0"),
  G1C("G1c"),
  /** A read contradicts its own transaction's earlier reads or writes. */
  INTERNAL("internal"),
  /** Two transactions read one version and both replaced it. */
  LOST_UPDATE("lost-update"),
  /** A transaction saw one write of another transaction and missed a second. */
  FRACTURED_READ("fractured-read"),
  G_SINGLE("G-single"),
  G_NONADJACENT("G-nonadjacent"),
  G2_ITEM("G2-item"),
  G0_PROCESS("G0-process"),
  G1C_PROCESS("G1c-process"),
  G_SINGLE_PROCESS("G-single-process"),
  G_NONADJACENT_PROCESS("G-nonadjacent-process"),
  G2_ITEM_PROCESS("G2-item-process"),
  G0_REALTIME("G0-realtime"),
  G1C_REALTIME("G1c-realtime"),
  G_SINGLE_REALTIME("G-single-realtime"),
  G_NONADJACENT_REALTIME("G-nonadjacent-realtime"),
  G2_ITEM_REALTIME("G2-item-realtime");

  /** The classes of cycles, most severe first. */
  static final List<AnomalyKind> CYCLES =
      List.of(G0, G1C, FRACTURED_READ, G_SINGLE, G_NONADJACENT, G2_ITEM);

  private final String word;

  AnomalyKind(String word) {
    this.word = word;
  }

  /** The name that the literature uses. */
  String word() {
    return word;
  }

  /** The ordering edges that a cycle needs besides data dependencies. */
  enum Level {
    PLAIN,
    PROCESS,
    REALTIME
  }

  /** Maps G0 to G1c at the same level, and other kinds to themselves. */
  AnomalyKind ofReadWrites() {
    return switch (this) {
      case G0 -> G1C;
      case G0_PROCESS -> G1C_PROCESS;
      case G0_REALTIME -> G1C_REALTIME;
      default -> this;
    };
  }

  /** Whether this unsuffixed kind has a variant at the level. */
  boolean has(Level level) {
    return this != FRACTURED_READ || level == Level.PLAIN;
  }

  /** The variant of this unsuffixed kind at the level. */
  AnomalyKind at(Level level) {
    return switch (level) {
      case PLAIN -> this;
      case PROCESS -> valueOf(name() + "_PROCESS");
      case REALTIME -> valueOf(name() + "_REALTIME");
    };
  }
}
