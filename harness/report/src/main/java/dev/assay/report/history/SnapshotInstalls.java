package dev.assay.report.history;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.NodeState;
import dev.assay.core.run.RunFiles;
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
import java.util.stream.Stream;

/**
 * Counts the snapshots that a node has received from another node: by the counter in its state or
 * the log line that its description names, or else by the usual wordings of logs. Disk calls cannot
 * show that, because a node replaces the same files when it compacts its own log.
 */
public final class SnapshotInstalls {
  /** Only this much of a log is read. */
  private static final int MOST_BYTES = 8 << 20;

  private static final int LONGEST_LINE = 1_000;

  private static final Pattern COUNTER = Pattern.compile("\\d{1,9}");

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

  /** The installations in a run. A missing or unreadable log has none. */
  public static long in(RunFiles files, List<Entry> history) {
    List<String> nodes = Events.texts(Events.run(history), "nodes");
    Map<String, Long> counters = counters(history);
    String pattern = pattern(history);
    if (pattern.isEmpty() && counters.isEmpty()) {
      return in(nodes.stream().map(files::nodeLog).toList());
    }
    long installs = 0;
    for (String node : nodes) {
      long logged =
          pattern.isEmpty() ? 0 : MatchingLines.count(pattern, lines(read(files.nodeLog(node))));
      installs += Math.max(logged, counters.getOrDefault(node, 0L));
    }
    return installs;
  }

  /** The description's regular expression for the log line; empty if it has none. */
  public static String pattern(List<Entry> history) {
    return Events.run(history).get(Events.SNAPSHOT_LOG) instanceof String text ? text : "";
  }

  /**
   * For each node that reports the counter, the sum of the last values of its processes. The states
   * before a computed crash are those of another run.
   */
  public static Map<String, Long> counters(List<Entry> history) {
    Map<String, Long> sums = new HashMap<>();
    Map<String, Long> latest = new HashMap<>();
    for (Entry event : history) {
      if (event.type() != EntryType.EVENT) {
        continue;
      }
      String node = event.actor().toString();
      if (event.f().equals(Events.CRASH)) {
        sums.clear();
        latest.clear();
      } else if (event.f().equals(Events.STARTED)) {
        latest.remove(node);
      } else if (event.f().equals(Events.STATE)) {
        String text = NodeState.of(event).values().getOrDefault(NodeState.SNAPSHOTS_INSTALLED, "");
        if (COUNTER.matcher(text).matches()) {
          long value = Long.parseLong(text);
          sums.merge(node, value - latest.getOrDefault(node, 0L), Long::sum);
          latest.put(node, value);
        }
      }
    }
    return sums;
  }

  /** The installations that the usual wordings show in the logs of a cluster's nodes. */
  static long in(List<Path> logs) {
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
      return new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
    } catch (IOException _) {
      return "";
    }
  }

  private static Stream<String> lines(String log) {
    return log.lines().map(line -> line.substring(0, Math.min(LONGEST_LINE, line.length())));
  }

  /** A server may log several lines for one snapshot, so only its most frequent template counts. */
  static long count(String log) {
    Map<Integer, Long> templates = new HashMap<>();
    lines(log.toLowerCase(Locale.ROOT))
        .filter(line -> WORDS.stream().anyMatch(line::contains))
        .filter(line -> INSTALL.matcher(line).find() && !OTHERWISE.matcher(line).find())
        .forEach(line -> templates.merge(LogTemplates.of(line), 1L, Long::sum));
    return templates.values().stream().max(Long::compare).orElse(0L);
  }
}
