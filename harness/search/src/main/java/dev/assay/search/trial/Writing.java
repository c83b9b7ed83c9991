package dev.assay.search.trial;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.cluster.disk.DiskPlayback.Call;
import dev.assay.report.text.Wording;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the nodes' disks did under sustained writes.
 *
 * @param writes the acknowledged writes
 * @param quiet those since a node last made a new kind of disk call
 * @param millis how long the writes took
 * @param neverReplaced the files that were written, but neither created, truncated, deleted nor
 *     either name in a rename
 */
public record Writing(long writes, long quiet, long millis, List<String> neverReplaced) {

  /** The search keeps writing until this many writes have led to no new kind of disk call. */
  static final long QUIET_WRITES = 2_000;

  private static final long MOST_MILLIS = 60_000;
  private static final int MOST_NAMED = 8;

  /** Observes the period between two times of a history. */
  public static Writing of(List<Entry> history, Collection<List<Call>> nodes, long from, long to) {
    long lastNew = from;

    boolean unknownNames = false;
    Set<String> written = new TreeSet<>();
    Set<String> replaced = new TreeSet<>();
    for (List<Call> calls : nodes) {
      Set<String> seen = new HashSet<>();
      for (Call call : calls) {
        replaced.add(call.newName());
        unknownNames |= call.name().startsWith("rename:") && call.newName().isEmpty();
        if (call.nanos() >= from && call.nanos() < to && seen.add(call.name())) {
          lastNew = Math.max(lastNew, call.nanos());
          String[] parts = call.name().split(":", 2);

          (parts[0].matches("write|sync") ? written : replaced).add(parts[1]);
        }
      }
    }
    written.removeAll(replaced);
    return new Writing(
        writes(history, from, to),
        writes(history, lastNew, to),
        (to - from) / 1_000_000,
        unknownNames ? List.of() : written.stream().limit(MOST_NAMED).toList());
  }

  private static long writes(List<Entry> history, long from, long to) {
    return history.stream()
        .filter(entry -> entry.actor() instanceof Actor.Client && entry.type() == EntryType.OK)
        .filter(entry -> entry.time() >= from && entry.time() < to && !entry.f().startsWith("read"))
        .count();
  }

  /** How long the next recording must write; 0 if this one suffices, or was the longest. */
  public long nextMillis() {
    if (quiet >= QUIET_WRITES || writes == 0 || millis >= MOST_MILLIS) {
      return 0;
    }
    // Half as much again, for the calls that these further writes may bring.
    long needed = (writes - quiet + QUIET_WRITES) * millis / writes * 3 / 2;
    return Math.min(MOST_MILLIS, Math.ceilDiv(needed, 1_000) * 1_000);
  }

  public String note() {
    return "The longest recording has %s, and no new kind of disk call in the last %s%s.%s"
        .formatted(
            Wording.count(writes, "write"),
            quiet,
            quiet < QUIET_WRITES ? " (the search aims at " + QUIET_WRITES + ")" : "",
            neverReplaced.isEmpty()
                ? ""
                : " During those writes, the server did not replace these files: "
                    + String.join(", ", neverReplaced)
                    + ".");
  }
}
