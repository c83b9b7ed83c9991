package dev.assay.report.logs;

import java.util.Locale;

/** The level of a log line, guessed from its first words. */
enum LogLevel {
  DEBUG(0),
  INFO(1),
  WARNING(2),
  ERROR(3);

  /** A level follows at most a time, a thread and a logger. */
  private static final int SEARCHED = 160;

  private static final int LONGEST_WORD = 9;

  /** Its number in the script. */
  final int rank;

  LogLevel(int rank) {
    this.rank = rank;
  }

  /** A line that names no level and is indented, as in a stack trace, continues the previous. */
  static LogLevel of(String line, LogLevel previous) {
    int end = Math.min(line.length(), SEARCHED);
    for (int from = 0, to = 0; from < end; from = ++to) {
      while (to < line.length() && Character.isLetter(line.charAt(to))) {
        to++;
      }
      String word = to - from == 1 ? letter(line, from) : word(line, from, to);
      switch (word) {
        case "debug", "dbg", "trace", "trc", "d" -> {
          return DEBUG;
        }
        case "info", "inf", "notice", "i" -> {
          return INFO;
        }
        case "warn", "warning", "wrn", "w" -> {
          return WARNING;
        }
        case "error", "err", "fatal", "ftl", "severe", "critical", "panic", "panicked" -> {
          return ERROR;
        }
        case "exception", "traceback", "e", "f", "c" -> {
          return ERROR;
        }
        default -> {}
      }
    }
    return line.isEmpty() || Character.isWhitespace(line.charAt(0)) ? previous : INFO;
  }

  private static String word(String line, int from, int to) {
    if (line.startsWith("Exception", to - LONGEST_WORD) || line.startsWith("Error:", to - 5)) {
      return "exception";
    }
    return to == from || to - from > LONGEST_WORD
        ? ""
        : line.substring(from, to).toLowerCase(Locale.ROOT);
  }

  /** A single letter is a level only as in {@code W0104}, {@code W |} or {@code "s":"W"}. */
  private static String letter(String line, int at) {
    boolean glog = at == 0 && line.length() > 5 && Character.isDigit(line.charAt(1));
    boolean level = glog || line.startsWith(" |", at + 1) || line.startsWith("\"s\":\"", at - 5);
    return level && Character.isUpperCase(line.charAt(at))
        ? String.valueOf(Character.toLowerCase(line.charAt(at)))
        : "";
  }
}
