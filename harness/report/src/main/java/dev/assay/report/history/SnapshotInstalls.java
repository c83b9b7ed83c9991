package dev.assay.report.history;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Counts the snapshots that a node has received from another node, by the wording of its log. Disk
 * calls cannot show that, because a node replaces the same files when it compacts its own log.
 */
public final class SnapshotInstalls {
  /** Only this much of a log is read. */
  private static final int MOST_BYTES = 8 << 20;

  private static final int LONGEST_LINE = 1_000;

  /** Each phrase of {@link #INSTALL} has one of these, which are much faster to search for. */
  private static final List<String> WORDS =
      List.of("snapshot", "install", "full resync", "catchup");

  /**
   * Servers also restore, load and apply their own snapshots when they start, so those verbs count
   * only with a sender, or in the words of etcd's raft library.
   */
  private static final Pattern INSTALL =
      Pattern.compile(
          String.join(
              "|",
              "\\b(?:install(?:ed|ing)|receiv(?:ed|ing)) (?:[a-z]+ ){0,3}snapshot\\b",
              "\\binstall(?:ed|ing) (?:the |a )?(?:checkpoint|state)\\b(?! machine)",
              "\\bsnapshot[ -](?:is |was )?(?:installed|received)\\b",
              "\\bsnapshot\\b.{0,40}\\bfrom (?:the )?(?:leader|peer|primary|master)\\b",
              "\\bfull resync from\\b",
              // Older releases of NATS log only at the sender that a snapshot's messages were
              // fetched.
              "\\bcatchup for stream '[^']*' complete$",
              "\\brestored snapshot \\[index"));

  /** Later releases of NATS log this at both ends. */
  private static final Pattern AT_BOTH_ENDS =
      Pattern.compile("Catchup for stream '[^'\\n]*' complete \\(took ");

  /** The line is about a snapshot that was not installed, or it is the sender's. */
  private static final Pattern OTHERWISE =
      Pattern.compile(
          "\\b(?:not|no|cannot|unable|fail\\w*|error|reject\\w*|ignor\\w*|skip\\w*|stale|abort\\w*"
              + "|request\\w*|wait\\w*|send\\w*|sent|reply|response|ack)\\b");

  private SnapshotInstalls() {}

  /** The installations in the logs of a cluster's nodes. A missing or unreadable log has none. */
  public static long in(List<Path> logs) {
    long installs = 0;
    long ends = 0;
    for (Path log : logs) {
      String text = read(log);
      installs += count(text);
      ends += AT_BOTH_ENDS.matcher(text).results().count();
    }
    return installs + Math.ceilDiv(ends, 2);
  }

  private static String read(Path log) {
    try (InputStream in = Files.newInputStream(log)) {
      return new String(in.readNBytes(MOST_BYTES), StandardCharsets.ISO_8859_1);
    } catch (IOException _) {
      return "";
    }
  }

  /** A server may log several lines for one snapshot, so only its most frequent template counts. */
  static long count(String log) {
    Map<Integer, Long> templates = new HashMap<>();
    log.toLowerCase(Locale.ROOT)
        .lines()
        .map(line -> line.substring(0, Math.min(LONGEST_LINE, line.length())))
        .filter(line -> WORDS.stream().anyMatch(line::contains))
        .filter(line -> INSTALL.matcher(line).find() && !OTHERWISE.matcher(line).find())
        .forEach(line -> templates.merge(LogTemplates.of(line), 1L, Long::sum));
    return templates.values().stream().max(Long::compare).orElse(0L);
  }
}
