package dev.assay.checker.kafka;

import dev.assay.checker.verdict.Words;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One value of one key, and what the history shows of it. There is one instance for each. */
final class Message {
  final String key;
  final Object value;

  /**
   * Its known offsets, each with the first transaction to report it. Only a duplicate has several.
   */
  final NavigableMap<Long, Transaction> offsets = new TreeMap<>();

  @Nullable Transaction sender;

  /** The offset that its send reported, which counts only if the sender committed. */
  @Nullable Long sentAt;

  /** Whether a transaction that ended ok polled it. */
  boolean delivered;

  Message(String key, Object value) {
    this.key = key;
    this.value = value;
  }

  @Override
  public String toString() {
    return "message %s of key %s".formatted(Words.value(value), Words.value(key));
  }
}
