package dev.assay.checker.run;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the {@code exercised} guarantee: every kind of operation named in the {@code run} event or
 * invoked before the final phase succeeded at least once, every requested kind of fault was proven
 * in effect at least once, every proven fault was proven healed, and no link fault was bypassed. A
 * {@linkplain LeftOutFaults kind that does not apply} need not be proven if another one is. Each
 * {@linkplain ScheduleStep step} of a user's schedule must strike, and a client needs {@link
 * Rivals}. The verdict is never invalid: a run that tested nothing proves nothing about the system.
 */
public final class ExercisedChecker implements Checker {
  private static final String NAME = "exercised";

  /** Among this many successful writes, a client that can delete has deleted some keys too. */
  private static final int WRITES_WITH_DELETES = 50;

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    if (!Events.crashes(history).isEmpty()) {
      return List.of(afterCrash(history));
    }
    List<String> gaps = new ArrayList<>();
    List<String> notes = new ArrayList<>(untested(Events.run(history)));
    try {
      gaps.addAll(operationGaps(history, notes));
    } catch (HistoryException e) {
      gaps.add("the history cannot be checked: " + e.getMessage());
    }
    if (isStuck(history)) {
      gaps.add(
          "the run ended early, because the healed cluster acknowledged no write or lacked a node");
    }
    List<FaultTally> faults = FaultTally.of(history);
    List<RecordedFault> recorded = RecordedFault.all(history);
    Map<String, String> leftOut = LeftOutFaults.of(recorded, RecordedFault.faults(history));
    gaps.addAll(faultGaps(history, recorded, leftOut, notes));
    gaps.addAll(UnfinishedRolls.in(history));
    Rivals.gap(history).ifPresent(gaps::add);
    Optional<Entry> missed = missedTraffic(history, faults);
    boolean complete = gaps.isEmpty() && missed.isEmpty();
    Guarantee result =
        complete ? valid(history, faults, notes) : unknown(gaps, missed).followedBy(notes);
    return List.of(LeftOutFaults.addedTo(result, leftOut));
  }

  private static List<String> faultGaps(
      List<Entry> history,
      List<RecordedFault> recorded,
      Map<String, String> leftOut,
      List<String> notes) {
    List<String> gaps = new ArrayList<>();
    List<FaultTally> faults = FaultTally.of(history);
    List<String> askedFor = FaultTally.kindsAskedFor(history);
    List<ScheduleStep> missed = new ArrayList<>(ScheduleStep.of(history));
    missed.removeIf(step -> step.optional() || step.struck(recorded));
    for (FaultTally fault : faults) {
      if (leftOut.containsKey(fault.kind())) {
        notes.add(leftOut(fault.kind()));
      } else if (isSpare(fault, history, recorded)) {
        notes.add("The fault %s had no occasion, and was left out.".formatted(fault.kind()));
      } else if (fault.proven() == 0 && askedFor.contains(fault.kind())) {
        gaps.add(neverProven(fault, recorded));
        missed.removeIf(step -> step.kind().equals(fault.kind()));
      } else if (FaultTally.faults(faults).contains(fault)) {
        skipped(fault, recorded).ifPresent(notes::add);
      }
      if (fault.proven() > fault.healed()) {
        gaps.add(unhealed(fault));
      }
    }
    missed.forEach(step -> gaps.add(neverStruck(step, recorded)));
    return gaps;
  }

  private static String neverStruck(ScheduleStep step, List<RecordedFault> all) {
    String cause = cause(step.executions(all));
    return "the schedule's step '%s %d' never took effect%s; correct it, or add optional=true to it"
        .formatted(step.kind(), step.atMillis(), cause.isEmpty() ? ": it was skipped" : cause);
  }

  private static boolean isStuck(List<Entry> history) {
    return Events.of(history, Events.PACE)
        .anyMatch(pace -> Boolean.TRUE.equals(Events.fields(pace).get("stuck")));
  }

  /**
   * A search writes steps that may not come to pass: their event does not occur, their node has
   * exited, or the time is up. Its trial needs only some proven fault to have a verdict, and so
   * does a schedule for the steps that it calls optional.
   */
  private static boolean isSpare(FaultTally kind, List<Entry> history, List<RecordedFault> all) {
    boolean searched = Boolean.TRUE.equals(Events.run(history).get(Events.OPTIONAL));
    List<ScheduleStep> steps =
        ScheduleStep.of(history).stream().filter(it -> it.kind().equals(kind.kind())).toList();
    boolean spare =
        searched
            ? all.stream()
                .filter(it -> it.kind.equals(kind.kind()))
                .allMatch(RecordedFault::isNothing)
            : !steps.isEmpty() && steps.stream().allMatch(ScheduleStep::optional);
    return spare
        && kind.proven() == 0
        && RecordedFault.faults(history).stream().anyMatch(RecordedFault::isProven);
  }

  private static String leftOut(String kind) {
    return ActionNames.isAction(kind)
        ? "The action %s never succeeded.".formatted(ActionNames.name(kind))
        : "The fault %s does not apply, and was left out.".formatted(kind);
  }

  /** A sentence about an optional part that the workload did without. */
  private static List<String> untested(Map<?, ?> run) {
    if (String.valueOf(run.get("workload")).matches("lock|lock-fenced|etcd-lock|election")
        && !run.containsKey(Events.LEASE)) {
      return List.of("Expiry was not tested: the run had no leases (docs/reference/leases.md).");
    }
    return "register".equals(run.get("workload"))
            && Events.texts(run, "kinds").equals(List.of("read", "write"))
        ? List.of("Compare-and-set was not tested: the client does not declare cas.")
        : List.of();
  }

  /** A crash may precede every operation, so only what follows it counts. */
  private static Guarantee afterCrash(List<Entry> history) {
    long finalPhase = Events.finalPhase(history);
    List<String> unread = new ArrayList<>(Events.texts(Events.run(history), "nodes"));
    history.stream()
        .filter(each -> each.index() > finalPhase)
        .filter(each -> each.type() == EntryType.OK || Boolean.TRUE.equals(each.answered()))
        .forEach(each -> unread.remove(each.node()));
    return unread.isEmpty()
        ? Guarantee.valid(NAME, "Every node was read after the crash.", Map.of())
        : unknown(
            List.of("no read after the crash succeeded on " + String.join(", ", unread)),
            Optional.empty());
  }

  private static Guarantee valid(List<Entry> history, List<FaultTally> all, List<String> notes) {
    List<FaultTally> faults = FaultTally.faults(all);
    int proven = faults.stream().mapToInt(FaultTally::proven).sum();
    long kinds = faults.stream().filter(fault -> fault.proven() > 0).count();
    int actions = all.stream().mapToInt(FaultTally::proven).sum() - proven;
    String reason =
        ActionNames.without(FaultTally.kindsAskedFor(history)).isEmpty()
            ? "Every kind of operation succeeded; no fault was requested."
            : "Every kind of operation succeeded, and %s of %s %s proven to take effect."
                .formatted(
                    count(proven, "fault", "faults"),
                    count(kinds, "kind", "kinds"),
                    proven == 1 ? "was" : "were");
    reason += actions == 0 ? "" : " " + count(actions, "action", "actions") + " succeeded.";
    reason +=
        missedLeader(history)
            ? " No partition cut off the leader; add the fault partition-leader."
            : "";
    reason += notes.isEmpty() ? "" : " " + String.join(" ", notes);
    return Guarantee.valid(NAME, reason, Map.of("proven", (long) proven));
  }

  private static String neverProven(FaultTally tally, List<RecordedFault> all) {
    List<RecordedFault> own = all.stream().filter(each -> each.kind.equals(tally.kind())).toList();
    boolean skipped = !own.isEmpty() && own.stream().allMatch(RecordedFault::isNothing);
    return "the fault %s was requested but %s (started %s)%s"
        .formatted(
            tally.kind(),
            skipped ? "could not be applied" : "never proven to be in effect",
            tally.asked() == 1 ? "once" : tally.asked() + " times",
            cause(own));
  }

  /** A sentence about the faults of this kind that were not applied, if there are any. */
  private static Optional<String> skipped(FaultTally tally, List<RecordedFault> all) {
    List<RecordedFault> own =
        all.stream().filter(each -> each.kind.equals(tally.kind()) && each.isNothing()).toList();
    return own.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The fault %s was skipped (%d of %d)%s."
                .formatted(tally.kind(), own.size(), tally.asked(), cause(own)));
  }

  /** The first recorded cause, after a colon. The last fault may merely have run out of time. */
  private static String cause(List<RecordedFault> faults) {
    return faults.stream()
        .filter(fault -> !fault.proof().isBlank())
        .findFirst()
        .map(fault -> ": %.300s".formatted(fault.proof().strip().replaceAll("\\s+", " ")))
        .orElse("");
  }

  private static String unhealed(FaultTally fault) {
    String healed =
        fault.healed() == 0 ? "none was" : "only " + count(fault.healed(), "was", "were");
    return "%d %s %s proven to be in effect, but %s proven healed"
        .formatted(
            fault.proven(),
            fault.kind(),
            fault.proven() == 1 ? "fault was" : "faults were",
            healed);
  }

  private static String count(long number, String one, String several) {
    return number + " " + (number == 1 ? one : several);
  }

  /** Whether all partitions missed the leader; most stale reads and lost writes need it cut off. */
  private static boolean missedLeader(List<Entry> history) {
    NavigableMap<Long, String> leaders = new TreeMap<>();
    Events.of(history, Events.LEADER)
        .forEach(each -> leaders.put(each.time(), "" + Events.fields(each).get("node")));
    List<RecordedFault> cuts =
        RecordedFault.all(history).stream()
            .filter(fault -> fault.proven != null && fault.is(FaultKind::cutsPeers))
            .toList();
    return !cuts.isEmpty()
        && cuts.stream()
            .allMatch(cut -> {
              Map.Entry<Long, String> leader = leaders.floorEntry(cut.begunNanos());
              return leader != null
                  && !cut.is(FaultKind::hitsLeader)
                  && !cut.nodes.contains(leader.getValue());
            });
  }

  /** A bypass spoils the whole run; idle links do so only if a fault kind stayed unproven. */
  private static Optional<Entry> missedTraffic(List<Entry> history, List<FaultTally> faults) {
    List<String> unproven =
        faults.stream().filter(fault -> fault.proven() == 0).map(FaultTally::kind).toList();
    List<Entry> lines =
        history.stream().filter(each -> MissedTraffic.in(each).isPresent()).toList();
    return Stream.concat(
            lines.stream().filter(line -> Events.fields(line).containsKey(Events.BYPASS)),
            lines.stream().filter(line -> unproven.contains(line.f())))
        .findFirst();
  }

  /** The reason is the cause if known, or else the first gap; the explanation lists all gaps. */
  private static Guarantee unknown(List<String> gaps, Optional<Entry> missed) {
    Map<String, Object> details = new TreeMap<>(Map.of("gaps", List.copyOf(gaps)));
    missed.map(MissedTraffic::details).ifPresent(details::putAll);
    int more = gaps.size() - 1;
    String others = more == 0 ? "" : " (and " + count(more, "more reason", "more reasons") + ")";
    String reason =
        missed.flatMap(MissedTraffic::in).orElseGet(() -> Words.sentence(gaps.getFirst() + others));
    List<String> story = gaps.stream().map(Words::sentence).toList();
    return new Guarantee(NAME, Verdict.UNKNOWN, "", reason, story, List.of(), details);
  }

  /**
   * Whether registers were deleted only during an outage. Deletes are rare and begin late, so that
   * may happen in a short run, and is no sign of a broken client.
   */
  private static boolean deletesHadNoChance(List<Entry> history) {
    return String.valueOf(Events.run(history).get("workload")).matches("register(-local)?")
        && history.stream()
                .dropWhile(line -> !line.f().equals("delete"))
                .filter(line -> line.type() == EntryType.OK && line.f().equals("write"))
                .count()
            < WRITES_WITH_DELETES;
  }

  private static List<String> operationGaps(List<Entry> history, List<String> notes) {
    long finalPhase = Events.finalPhase(history);
    Map<String, int[]> kinds = new TreeMap<>();
    for (OperationRecord operation : Operations.ofClients(history)) {
      if (operation.invokeIndex() < finalPhase) {
        int[] counts = kinds.computeIfAbsent(operation.f(), _ -> new int[2]);
        counts[0]++;
        counts[1] += operation.ok() ? 1 : 0;
      }
    }
    List<String> gaps = new ArrayList<>();
    if (kinds.isEmpty()) {
      gaps.add("no client invoked an operation");
    }
    Events.texts(Events.run(history), "kinds").stream()
        .filter(kind -> !kinds.containsKey(kind))
        .forEach(kind -> gaps.add("no client invoked the operation %s".formatted(kind)));
    kinds.forEach((kind, counts) -> {
      if (counts[1] == 0 && kind.equals("delete") && deletesHadNoChance(history)) {
        notes.add("Deletes were not tested: none succeeded.");
      } else if (counts[1] == 0) {
        gaps.add(
            counts[0] == 1
                ? "the only %s operation before the final phase did not succeed".formatted(kind)
                : "none of the %d %s operations succeeded before the final phase"
                    .formatted(counts[0], kind));
      }
    });
    return gaps;
  }
}
