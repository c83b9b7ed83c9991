package dev.assay.history.formats;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The history formats. All can be read; {@link #written} marks those that can be written. */
public enum HistoryFormat {
  AUTO("auto", ""),
  JSONL("jsonl", "jsonl"),
  EDN("edn", "edn"),
  JEPSEN_LOG("jepsen-log", ""),
  KV_EDN("kv-edn", ""),
  ELLE_JSON("elle-json", "json"),
  BINARY("binary", "bin");

  private final String word;
  private final String ending;

  HistoryFormat(String word, String ending) {
    this.word = word;
    this.ending = ending;
  }

  /** The word used on the command line. */
  public String word() {
    return word;
  }

  /** The formats' names, for a message. */
  static String words() {
    return Arrays.stream(values())
        .filter(format -> format != AUTO)
        .map(HistoryFormat::word)
        .collect(Collectors.joining(", "));
  }

  /** Whether histories can be written in this format. */
  public boolean written() {
    return !ending.isEmpty();
  }

  public static Optional<HistoryFormat> of(String word) {
    return Arrays.stream(values()).filter(format -> format.word.equals(word)).findFirst();
  }

  /** The writable format that a file name's extension implies, ignoring {@code .gz}. */
  public static Optional<HistoryFormat> ofName(String fileName) {
    String name = fileName.toLowerCase(Locale.ROOT);
    String bare = name.endsWith(".gz") ? name.substring(0, name.length() - 3) : name;
    String end = bare.substring(bare.lastIndexOf('.') + 1);
    return bare.indexOf('.') < 0
        ? Optional.empty()
        : Arrays.stream(values())
            .filter(format -> format.written() && format.ending.equals(end))
            .findFirst();
  }
}
