package dev.assay.report.history;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OpenOperations;
import dev.assay.checker.verdict.Words;
import dev.assay.history.fault.FaultFields;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tracks a run's progress as its history grows. Rate and latency cover the last {@value
 * #WINDOW_SECONDS} seconds of run time. Not thread-safe.
 */
public final class RunProgress {
  private static final int WINDOW_SECONDS = 5;
  private static final long WINDOW = WINDOW_SECONDS * 1_000_000_000L;

  /** Responses in the window beyond this number count for the rate, but not for latency. */
  private static final int MOST_LATENCIES = 100_000;

  private final Map<Object, Long> open = new HashMap<>();
  private final Map<String, String> faults = new TreeMap<>();

  /** Descriptions of the faults being started or ended, which may take a while. */
  private final Map<String, String> turning = new TreeMap<>();

  private final Deque<Answer> recent = new ArrayDeque<>();
  private final ProgressChart course = new ProgressChart();
  private long now;
  private long served;
  private long ok;
  private long fail;
  private long info;
  private String leader = "";
  private String phase = "start";

  private record Answer(long time, long nanos) {}

  /**
   * A snapshot of the progress.
   *
   * @param seconds the latest run time
   * @param rate ok operations per second
   * @param p50 like {@code p99}, the latency of ok operations in microseconds; -1 if there are none
   * @param oldestOpen the age of the oldest open operation, in microseconds
   * @param leader the node last seen as leader; empty if there is none or it has died
   * @param faults the kinds in effect
   * @param turning the faults being started or ended, such as {@code kill begins}
   * @param silent seconds since the last ok operation, during the main phase
   * @param course the chart since the run began
   */
  public record Now(
      double seconds,
      String phase,
      long ok,
      long fail,
      long info,
      double rate,
      long p50,
      long p99,
      int open,
      long oldestOpen,
      String leader,
      List<String> faults,
      List<String> turning,
      double silent,
      ProgressChart.Shape course) {
    /** The faults in effect, followed by those being started or ended. */
    public List<String> underWay() {
      return Stream.concat(faults.stream(), turning.stream()).toList();
    }
  }

  /** Moves on to this run time, so that the rate falls even while the history does not grow. */
  public void advance(long nanos) {
    now = Math.max(now, nanos);
    course.at(now);
  }

  public void seen(Entry entry) {
    advance(entry.time());
    switch (entry.actor()) {
      case Actor.Client _ -> client(entry);
      case Actor.Node node -> {
        if (entry.f().equals("leader")) {
          leader = node.name();
        } else if (entry.f().equals("died") && leader.equals(node.name())) {
          leader = "";
        }
      }
      case Actor.Nemesis _ -> nemesis(entry);
    }
  }

  private void client(Entry entry) {
    Object id = OpenOperations.identity(entry);
    switch (entry.type()) {
      case INVOKE -> open.put(id, entry.time());
      case OK -> {
        ok++;
        served = now;
        course.ok(now);
        Long began = open.remove(id);
        recent.add(new Answer(entry.time(), began == null ? 0 : entry.time() - began));
        forget();
      }
      case FAIL, INFO -> {
        fail += entry.type() == EntryType.FAIL ? 1 : 0;
        info += entry.type() == EntryType.INFO ? 1 : 0;
        course.other(now);
        open.remove(id);
      }
      case EVENT -> {}
    }
  }

  private void nemesis(Entry entry) {
    if (entry.f().equals(Events.PHASE)) {
      phase = String.valueOf(entry.value());
      served = now;
    } else if (entry.value() instanceof Map<?, ?> value && value.containsKey(FaultFields.FAULT)) {
      fault(entry, String.valueOf(value.get(FaultFields.FAULT)), value);
    }
  }

  private void fault(Entry entry, String id, Map<?, ?> value) {
    boolean ends = FaultFields.END.equals(value.get(FaultFields.PHASE));
    if (entry.type() == EntryType.INVOKE) {
      turning.put(id, entry.f() + (ends ? " ends" : " begins"));
      return;
    }
    turning.remove(id);
    if (Boolean.TRUE.equals(value.get(Events.HEAL_FAILED))) {
      faults.put(id, entry.f() + " (not healed)");
      if (value.get(FaultFields.NODES) instanceof List<?> nodes && nodes.contains(leader)) {
        leader = "";
      }
    } else if (ends) {
      faults.remove(id);
    } else if (Boolean.TRUE.equals(value.get(FaultFields.APPLIED))) {
      faults.put(id, Words.fault(entry.f(), value));
    }
    course.faults(now, !faults.isEmpty());
  }

  private void forget() {
    while (!recent.isEmpty() && recent.getFirst().time() < now - WINDOW) {
      recent.removeFirst();
    }
  }

  public Now now() {
    forget();
    long[] latencies =
        recent.stream().limit(MOST_LATENCIES).mapToLong(Answer::nanos).sorted().toArray();
    long first = open.values().stream().mapToLong(Long::longValue).min().orElse(now);
    double window = Math.max(1, Math.min(WINDOW, now)) / 1e9;
    return new Now(
        now / 1e9,
        phase,
        ok,
        fail,
        info,
        recent.size() / window,
        quantile(latencies, 0.5),
        quantile(latencies, 0.99),
        open.size(),
        (now - first) / 1000,
        leader,
        faults.entrySet().stream()
            .filter(fault -> !turning.containsKey(fault.getKey()))
            .map(Map.Entry::getValue)
            .toList(),
        List.copyOf(turning.values()),
        phase.equals("main") ? (now - served) / 1e9 : 0,
        course.shape());
  }

  private static long quantile(long[] sorted, double share) {
    return sorted.length == 0 ? -1 : sorted[(int) Math.ceil(share * sorted.length) - 1] / 1000;
  }

  /**
   * Completions and fault activity per time bin. All bins have the same width, initially half a
   * second; when there are {@value #MOST}, adjacent pairs merge.
   */
  public static final class ProgressChart {
    private static final int MOST = 240;
    private static final long FIRST = 500_000_000;

    private final long[] ok = new long[MOST];
    private final long[] other = new long[MOST];
    private final boolean[] fault = new boolean[MOST];
    private long width = FIRST;
    private int size = 1;
    private boolean inEffect;

    /**
     * The chart so far: the bin width, each bin's ok and other (failed or indeterminate)
     * operations, and the indexes of the bins in which a fault was in effect.
     */
    public record Shape(double seconds, List<Long> ok, List<Long> other, List<Integer> faults) {}

    void ok(long time) {
      ok[at(time)]++;
    }

    void other(long time) {
      other[at(time)]++;
    }

    /** Records whether any fault is in effect from this time on. */
    void faults(long time, boolean any) {
      int at = at(time);
      fault[at] |= any;
      inEffect = any;
    }

    /** Extends the chart to this time and returns its bin. */
    int at(long time) {
      while (time / width >= MOST) {
        halve();
      }
      int at = (int) (time / width);
      while (size <= at) {
        fault[size++] = inEffect;
      }
      return at;
    }

    private void halve() {
      for (int i = 0; i < MOST / 2; i++) {
        ok[i] = ok[2 * i] + ok[2 * i + 1];
        other[i] = other[2 * i] + other[2 * i + 1];
        fault[i] = fault[2 * i] || fault[2 * i + 1];
      }
      Arrays.fill(ok, MOST / 2, MOST, 0);
      Arrays.fill(other, MOST / 2, MOST, 0);
      Arrays.fill(fault, MOST / 2, MOST, false);
      size = (size + 1) / 2;
      width *= 2;
    }

    Shape shape() {
      return new Shape(
          width / 1e9,
          IntStream.range(0, size).mapToObj(i -> ok[i]).toList(),
          IntStream.range(0, size).mapToObj(i -> other[i]).toList(),
          IntStream.range(0, size).filter(i -> fault[i]).boxed().toList());
    }
  }
}
