package dev.assay.cluster.node;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.FaultyNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;

/**
 * Waits until a node logs a new line that contains some words in their order ({@code
 * Loading*snapshot}). Polls, so it is some milliseconds late.
 */
final class LogTrigger {
  private static final int MOST_BYTES = 1 << 20;

  private final FaultyNode node;
  private final String wanted;
  private long offset;

  LogTrigger(FaultyNode node, String wanted) {
    this.node = node;
    this.wanted = wanted;
    this.offset = node.log().toFile().length();
  }

  /** Returns whether the trigger fired in time. */
  boolean await(long nanos) {
    try {
      return Deadline.in(Duration.ofNanos(nanos)).poll(this::logged);
    } catch (IOException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean logged() throws IOException {
    if (node.log().toFile().length() <= offset) {
      return false;
    }
    try (InputStream in = Files.newInputStream(node.log())) {
      in.skipNBytes(offset);
      String text = new String(in.readNBytes(MOST_BYTES), StandardCharsets.ISO_8859_1);
      // An unfinished line is read again.
      offset += text.length() == MOST_BYTES ? MOST_BYTES : text.lastIndexOf('\n') + 1;
      return text.lines().anyMatch(line -> contains(line, wanted));
    }
  }

  static boolean contains(String line, String words) {
    int from = 0;
    for (String word : words.split("\\*", -1)) {
      from = line.indexOf(word, from);
      if (from < 0) {
        return false;
      }
      from += word.length();
    }
    return true;
  }
}
