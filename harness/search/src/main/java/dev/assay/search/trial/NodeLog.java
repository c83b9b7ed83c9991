package dev.assay.search.trial;

import dev.assay.report.history.TimedLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A part of a node's log. A template is a line without the parts that vary between runs. */
public record NodeLog(List<String> lines) {
  private static final int MOST_BYTES = 1 << 20;
  private static final int LONGEST_LINE = 600;
  private static final int MOST_LINES = 2_000;
  private static final int WORDS = 14;

  /** An indented line continues a message, as in a stack trace, unless it starts with a time. */
  private static final Pattern MESSAGE = Pattern.compile("^(\\S|\\s+\\[?\\d+[-/:]\\d)");

  private static final Pattern SEPARATOR = Pattern.compile("[^\\w/-]+");
  private static final Pattern WORD = Pattern.compile("[A-Za-z][A-Za-z_-]+");

  /** The tail; empty if the node has no log. */
  public static NodeLog read(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return new NodeLog(List.of());
    }
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(Math.max(0, Files.size(file) - MOST_BYTES));
      String text = new String(in.readNBytes(MOST_BYTES), StandardCharsets.ISO_8859_1);
      return new NodeLog(
          text.lines()
              .map(line -> line.substring(0, Math.min(line.length(), LONGEST_LINE)))
              .toList());
    }
  }

  /** The first lines that arrived between two times of the history. */
  public static NodeLog between(TimedLog log, long from, long to) {
    List<String> lines = new ArrayList<>();
    log.scan(line -> {
      boolean timed = line.timing() != TimedLog.Timing.NONE;
      if (timed && line.nanos() > from && line.nanos() <= to && lines.size() < MOST_LINES) {
        lines.add(line.text());
      }
    });
    return new NodeLog(lines);
  }

  /** The first words of a line, without numbers, ids and paths. */
  public static String template(String line) {
    return SEPARATOR
        .splitAsStream(line)
        .filter(WORD.asMatchPredicate())
        .limit(WORDS)
        .collect(Collectors.joining(" "));
  }

  /** The templates in log order, with duplicates. */
  public List<String> templates() {
    return lines.stream()
        .filter(MESSAGE.asPredicate())
        .map(NodeLog::template)
        .filter(each -> !each.isEmpty())
        .toList();
  }
}
