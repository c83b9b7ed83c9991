package dev.assay.checker.run;

import static dev.assay.checker.run.ProgressChecker.NAME;
import static dev.assay.checker.run.ProgressChecker.NANOS_PER_MILLI;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Voters;
import dev.assay.checker.run.AnsweredOperations.AskedNode;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Words;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks {@code progress} under {@code core} faults, where a minority is dead and all else is
 * healed. Within the fault's {@code deadlineMillis} of its proof, some operation invoked after the
 * proof must complete {@code ok} on a node outside the fault's {@code nodes}; otherwise the anomaly
 * is {@code no-progress}. A session that moved counts at its current node.
 *
 * <p>A fault during which nothing was served is skipped if the core may not be to blame: the fault
 * or the history ended before the deadline, another fault was active, or the core got no request in
 * the first half of the time. If all are skipped, the result is unknown.
 */
final class CoreProgress {
  private CoreProgress() {}

  /** What one core fault has shown. */
  private sealed interface FaultResult {
    record Served(long millis) implements FaultResult {}

    record Skipped(String why) implements FaultResult {}

    record Stalled(Guarantee guarantee) implements FaultResult {}
  }

  /** Whether the run requested or had a core fault. */
  static boolean isAskedFor(List<Entry> history, List<RecordedFault> faults) {
    return faults.stream().anyMatch(RecordedFault::isCore)
        || FaultTally.kindsAskedFor(history).contains(FaultKind.CORE.word());
  }

  static Guarantee check(List<Entry> history, List<RecordedFault> faults) {
    List<RecordedFault> cores = faults.stream().filter(RecordedFault::isCore).toList();
    List<OperationRecord> operations = Operations.ofClients(history);
    AskedNode askedNode = AskedNode.of(history);
    long slowest = -1;
    long checked = 0;
    String why = "none was started";
    List<Guarantee> stalls = new ArrayList<>();
    for (RecordedFault core : cores) {
      List<OperationRecord> onCore =
          operations.stream()
              .filter(each -> askedNode.node(each.invoke()) != null)
              .filter(each -> !core.nodes.contains(askedNode.node(each.invoke())))
              .toList();
      switch (checkFault(core, faults, onCore, history)) {
        case FaultResult.Stalled(Guarantee guarantee) -> stalls.add(guarantee);
        case FaultResult.Skipped(String reason) -> why = reason;
        case FaultResult.Served(long millis) -> {
          checked++;
          slowest = Math.max(slowest, millis);
        }
      }
    }
    if (!stalls.isEmpty()) {
      return ProgressChecker.worstStall(stalls);
    }
    if (checked == 0) {
      return Guarantee.unknown(
          NAME,
          "No core fault (a minority down, all else healed) could be checked%s: %s."
              .formatted(cores.isEmpty() ? "" : " (" + cores.size() + " started)", why));
    }
    return Guarantee.valid(
        NAME,
        "With a minority dead, the majority served within %d ms (%d of %d core faults checked)."
            .formatted(slowest, checked, cores.size()),
        Map.of("millis", slowest, "judged", checked, "faults", (long) cores.size()));
  }

  private static FaultResult checkFault(
      RecordedFault core,
      List<RecordedFault> all,
      List<OperationRecord> operations,
      List<Entry> history) {
    Entry proven = core.proven;
    if (proven == null || core.deadlineMillis < 0 || proven.time() < 0) {
      return new FaultResult.Skipped(
          proven == null
              ? "the fault was never proven to take effect"
              : "the history gives no deadline for the majority to serve");
    }
    long deadline = proven.time() + core.deadlineMillis * NANOS_PER_MILLI;
    List<OperationRecord> asked =
        operations.stream()
            .filter(operation -> operation.invokeIndex() > proven.index())
            .filter(operation -> operation.invoke().time() <= deadline)
            .toList();
    Optional<Entry> first =
        asked.stream()
            .map(OperationRecord::lastEntry)
            .filter(end -> end.type() == EntryType.OK && end.time() <= deadline)
            .findFirst();
    if (first.isPresent()) {
      return new FaultResult.Served((first.get().time() - proven.time()) / NANOS_PER_MILLI);
    }
    String skipped = whySkipped(core, all, asked, history, proven, deadline);
    return skipped.isEmpty()
        ? new FaultResult.Stalled(
            new GapExcuses(history)
                .stall(explainStall(core, proven, asked), proven.time(), deadline))
        : new FaultResult.Skipped(skipped);
  }

  /** Why the core may not be to blame for serving nothing; empty if it is. */
  private static String whySkipped(
      RecordedFault core,
      List<RecordedFault> all,
      List<OperationRecord> asked,
      List<Entry> history,
      Entry proven,
      long deadline) {
    Entry ending = core.ending;
    if (ending != null && ending.time() < deadline) {
      return "the fault lasted only %d ms, less than the %d ms allowed for a failover"
          .formatted((ending.time() - proven.time()) / NANOS_PER_MILLI, core.deadlineMillis);
    }
    if (history.getLast().time() < deadline) {
      return "the history ends before the deadline";
    }
    for (RecordedFault other : all) {
      if (!other.equals(core) && other.activeBetween(proven, deadline)) {
        return "the fault %s was active at the same time".formatted(other.kind);
      }
    }
    if (MajorityWindows.anyDown(history, core.otherNodes, proven, deadline)) {
      return "a node of another group was down";
    }
    List<String> voters = Voters.at(history, deadline);
    if (!voters.isEmpty()
        && 2 * voters.stream().filter(core.nodes::contains).count() >= voters.size()) {
      return "no majority of the voters was left";
    }
    long half = (proven.time() + deadline) / 2;
    return asked.stream().anyMatch(operation -> operation.invoke().time() <= half)
        ? ""
        : "no client sent the majority a request in the first half of the time allowed";
  }

  private static Guarantee explainStall(
      RecordedFault core, Entry proven, List<OperationRecord> asked) {
    String dead = String.join(", ", core.nodes.stream().sorted().toList());
    OperationRecord first = asked.getFirst();
    return Explanation.of(
            "With %s dead and all other faults healed, none of %d operations on the other nodes"
                + " succeeded within %d ms",
            dead, asked.size(), core.deadlineMillis)
        .then("A fault left %s dead and the rest healthy (confirmed at %s).", dead, proven.moment())
        .then(
            "Then %s invoked %s at %s, and %d more %s followed on live nodes.",
            Words.who(first),
            first.f(),
            Words.begin(first),
            asked.size() - 1,
            asked.size() == 2 ? "operation" : "operations")
        .then("However, none of these operations succeeded within %d ms.", core.deadlineMillis)
        .showing(proven)
        .showing(first)
        .invalid(NAME, "no-progress")
        .followedBy(ErrorCounts.of(asked).sentences("operation"));
  }
}
