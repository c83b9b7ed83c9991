package dev.assay.report.history;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.run.RunSpec;
import dev.assay.report.text.Wording;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Builds the report input for a recorded history that belongs to no run. */
public final class RecordedInput {
  /** The placeholder for the cluster name. */
  static final String CLUSTER = "recorded";

  /** The heading of the remark on missing or shifted times. */
  public static final String TIMES = "Times";

  private static final long LINE_NANOS = 1_000_000;

  /** A history that starts later than this (a month) has wall-clock times. */
  private static final long LONGEST_RUN_NANOS = 30L * 86_400 * 1_000_000_000;

  private static final int MOST_ROWS = 100;

  private RecordedInput() {}

  /**
   * Builds the input. Without times, each line stands for a millisecond; wall-clock times are made
   * relative to the first.
   *
   * @param checkedAs the model or the workload
   * @param command the command line that repeats the check
   * @param remarks notes on the history and how it was interpreted, by heading
   */
  public static ReportInput of(
      String name,
      String checkedAs,
      List<Entry> history,
      Judgement judgement,
      String command,
      Map<String, String> versions,
      Map<String, String> remarks) {
    boolean timed = timed(history);
    long first = timed ? first(history) : 0;
    UnaryOperator<Entry> moved =
        timed
            ? entry -> entry.withTime(entry.time() - first)
            : entry -> entry.withTime(entry.index() * LINE_NANOS);
    List<Entry> shown = history.stream().map(moved).toList();
    List<Guarantee> guarantees =
        judgement.guarantees().stream().map(guarantee -> moved(guarantee, moved)).toList();
    RunSpec spec =
        RunSpec.of(name)
            .withCluster(CLUSTER)
            .withNodes(0)
            .withWorkload(checkedAs)
            .withClients(rows(history), 0, 0)
            .withSettings(notes(remarks, timed, first));
    return new ReportInput(
        spec,
        shown,
        judgement.verdict(),
        judgement.reason(),
        guarantees,
        command,
        versions,
        Map.of(),
        List.of(),
        List.of(),
        judgement.outageWarning(),
        List.of());
  }

  private static Map<String, String> notes(Map<String, String> remarks, boolean timed, long first) {
    Map<String, String> notes = new TreeMap<>(remarks);
    if (!timed) {
      notes.put(TIMES, "not recorded; the lines of the history are shown 1 ms apart");
    } else if (first > 0) {
      notes.put(TIMES, "counted from the history's first timestamp, " + Wording.at(first));
    }
    return notes;
  }

  /** False if a client's line has no time, or all have the same. */
  private static boolean timed(List<Entry> history) {
    long first = -1;
    boolean differ = false;
    for (Entry entry : history) {
      if (entry.actor() instanceof Actor.Client) {
        if (entry.time() < 0) {
          return false;
        }
        differ |= first >= 0 && entry.time() != first;
        first = entry.time();
      }
    }
    return differ;
  }

  /** The history's earliest time if it is a wall-clock time; otherwise 0. */
  private static long first(List<Entry> history) {
    long first = history.stream().mapToLong(Entry::time).filter(time -> time >= 0).min().orElse(0);
    return first > LONGEST_RUN_NANOS ? first : 0;
  }

  private static Guarantee moved(Guarantee guarantee, UnaryOperator<Entry> moved) {
    return new Guarantee(
        guarantee.name(),
        guarantee.verdict(),
        guarantee.anomaly(),
        guarantee.reason(),
        guarantee.proof(),
        guarantee.evidence().stream().map(moved).toList(),
        guarantee.details(),
        guarantee.graph(),
        guarantee.known(),
        guarantee.remarks());
  }

  /**
   * The number of clients, or else the fewest rows in which no two processes overlap. Jepsen
   * renumbers a crashed process by adding the number of clients.
   */
  public static int rows(List<Entry> history) {
    int clients = Events.clients(history);
    if (clients > 0 && clients <= MOST_ROWS) {
      return clients;
    }
    int highest =
        history.stream()
            .mapToInt(entry -> entry.actor() instanceof Actor.Client(int process, _) ? process : 0)
            .reduce(0, Math::max);
    for (int rows = 1; rows < MOST_ROWS && rows <= highest; rows++) {
      if (fits(history, rows)) {
        return rows;
      }
    }
    return Math.min(highest + 1, MOST_ROWS);
  }

  private static boolean fits(List<Entry> history, int rows) {
    Map<Integer, Integer> busy = new HashMap<>();
    for (Entry entry : history) {
      if (entry.actor() instanceof Actor.Client(int process, _)) {
        int row = process % rows;
        if (entry.type() == EntryType.INVOKE) {
          Integer other = busy.put(row, process);
          if (other != null && other != process) {
            return false;
          }
        } else if (entry.type().completes()) {
          busy.remove(row, process);
        }
      }
    }
    return true;
  }
}
