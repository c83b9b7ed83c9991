package dev.assay.checker.judge;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.run.FaultWindows;
import dev.assay.history.fault.FaultFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Outcome counts for the operations of kind {@code f}. Each counts once, by its greatest exposure
 * to faults ({@link FaultWindows}): none, an invoked fault that was not proven at the time, or a
 * fault proven in effect.
 */
public record OperationTally(
    String f, Outcomes outsideFaults, Outcomes duringAskedFaults, Outcomes duringProvenFaults) {
  /** Counts by outcome; an operation that never completed counts as {@code info}. */
  public record Outcomes(long ok, long fail, long info) {
    public static final Outcomes NONE = new Outcomes(0, 0, 0);

    /** These counts plus one operation with this outcome. */
    public Outcomes plus(EntryType outcome) {
      return switch (outcome) {
        case OK -> new Outcomes(ok + 1, fail, info);
        case FAIL -> new Outcomes(ok, fail + 1, info);
        case INFO, INVOKE, EVENT -> new Outcomes(ok, fail, info + 1);
      };
    }

    public Outcomes plus(Outcomes other) {
      return new Outcomes(ok + other.ok, fail + other.fail, info + other.info);
    }

    public long all() {
      return ok + fail + info;
    }
  }

  /** An empty tally. */
  public static OperationTally none(String f) {
    return new OperationTally(f, Outcomes.NONE, Outcomes.NONE, Outcomes.NONE);
  }

  /** The operations that overlapped a fault, proven or not. */
  public Outcomes duringFaults() {
    return duringAskedFaults.plus(duringProvenFaults);
  }

  public Outcomes total() {
    return outsideFaults.plus(duringFaults());
  }

  /** The sum of both tallies, under this one's name. */
  public OperationTally plus(OperationTally other) {
    return new OperationTally(
        f,
        outsideFaults.plus(other.outsideFaults),
        duringAskedFaults.plus(other.duringAskedFaults),
        duringProvenFaults.plus(other.duringProvenFaults));
  }

  private OperationTally plus(EntryType outcome, FaultWindows.Extent faults) {
    return switch (faults) {
      case NONE ->
          new OperationTally(f, outsideFaults.plus(outcome), duringAskedFaults, duringProvenFaults);
      case ASKED ->
          new OperationTally(f, outsideFaults, duringAskedFaults.plus(outcome), duringProvenFaults);
      case PROVEN ->
          new OperationTally(f, outsideFaults, duringAskedFaults, duringProvenFaults.plus(outcome));
    };
  }

  /** Counts client operations. Without faults, the history's own counts suffice. */
  static List<OperationTally> of(ReadHistory history) {
    if (Events.besideOperations(history)
        .anyMatch(line -> Events.fields(line).containsKey(FaultFields.FAULT))) {
      return of(history, history.ofClients());
    }
    List<OperationTally> kinds = new ArrayList<>();
    for (String f : new TreeSet<>(history.kinds())) {
      long ok = history.count(f, EntryType.OK);
      long fail = history.count(f, EntryType.FAIL);
      Outcomes all = new Outcomes(ok, fail, history.count(f, EntryType.INVOKE) - ok - fail);
      kinds.add(new OperationTally(f, all, Outcomes.NONE, Outcomes.NONE));
    }
    return kinds;
  }

  /** One tally per kind of operation, sorted by name. The history supplies the fault windows. */
  public static List<OperationTally> of(
      List<Entry> history, List<OperationRecord> clientOperations) {
    FaultWindows faults = FaultWindows.of(history);
    Map<String, OperationTally> kinds = new TreeMap<>();
    for (OperationRecord operation : clientOperations) {
      String f = operation.f();
      OperationTally tally = kinds.computeIfAbsent(f, OperationTally::none);
      kinds.put(f, tally.plus(operation.outcome(), faults.around(operation)));
    }
    return new ArrayList<>(kinds.values());
  }
}
