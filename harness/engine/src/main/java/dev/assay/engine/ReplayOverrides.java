package dev.assay.engine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How a run on virtual time departs from what its seed and plan give.
 *
 * @param operations the names of those that it sends, as in {@code OperationChoice}; null if it
 *     sends all, and does not name them
 * @param timeUpNanos when a search ended its stretches; {@link #NEVER} if none did
 * @param enoughNanos when its violation was certain, and its clients stopped; else {@link #NEVER}
 * @param stopNanos when it saves its nodes and ends; {@link #NEVER} if it does not
 */
public record ReplayOverrides(
    @Nullable List<String> operations,
    @Nullable Branch branch,
    long timeUpNanos,
    long enoughNanos,
    long stopNanos) {
  public static final long NEVER = Long.MAX_VALUE;
  public static final ReplayOverrides NONE = new ReplayOverrides(null, null, NEVER, NEVER, NEVER);

  private static final String OPERATIONS = "operations";
  private static final String BRANCH = "branch";
  private static final String TIME_UP = "timeUp";
  private static final String ENOUGH = "enough";

  /** After this time, another seed makes all choices, the faults are healed, and the run ends. */
  public record Branch(long nanos, long seed) {}

  public ReplayOverrides sending(@Nullable List<String> others) {
    return new ReplayOverrides(others, branch, timeUpNanos, enoughNanos, stopNanos);
  }

  public ReplayOverrides branching(Branch other) {
    return new ReplayOverrides(operations, other, timeUpNanos, enoughNanos, stopNanos);
  }

  public ReplayOverrides stoppingAt(long nanos) {
    return new ReplayOverrides(operations, branch, timeUpNanos, enoughNanos, nanos);
  }

  public ReplayOverrides timeUpAt(long nanos) {
    return new ReplayOverrides(operations, branch, nanos, enoughNanos, stopNanos);
  }

  public ReplayOverrides enoughAt(long nanos) {
    return new ReplayOverrides(operations, branch, timeUpNanos, nanos, stopNanos);
  }

  /** Its entries for {@code run.json}. A replay does not repeat the stop. */
  public Map<String, String> stored() {
    Map<String, String> entries = new TreeMap<>();
    if (operations != null) {
      entries.put(OPERATIONS, String.join(" ", operations));
    }
    if (branch != null) {
      entries.put(BRANCH, branch.nanos + " " + branch.seed);
    }
    if (timeUpNanos != NEVER) {
      entries.put(TIME_UP, Long.toString(timeUpNanos));
    }
    if (enoughNanos != NEVER) {
      entries.put(ENOUGH, Long.toString(enoughNanos));
    }
    return entries;
  }

  /** Reverses {@link #stored}. Throws {@link NoInputException} if an entry is malformed. */
  public static ReplayOverrides of(Map<String, String> stored) {
    String names = stored.get(OPERATIONS);
    ReplayOverrides sent =
        names == null
            ? NONE
            : NONE.sending(names.isEmpty() ? List.of() : List.of(names.split(" ")));
    sent = sent.timeUpAt(time(stored, TIME_UP)).enoughAt(time(stored, ENOUGH));
    String branch = stored.get(BRANCH);
    if (branch == null) {
      return sent;
    }
    if (!branch.matches("\\d{1,18} \\d{1,18}")) {
      throw new NoInputException("run.json: virtual.branch must be a time and a seed", null);
    }
    String[] numbers = branch.split(" ", 2);
    return sent.branching(new Branch(Long.parseLong(numbers[0]), Long.parseLong(numbers[1])));
  }

  private static long time(Map<String, String> stored, String key) {
    String nanos = stored.get(key);
    if (nanos != null && !nanos.matches("\\d{1,18}")) {
      throw new NoInputException("run.json: virtual." + key + " must be a time", null);
    }
    return nanos == null ? NEVER : Long.parseLong(nanos);
  }
}
