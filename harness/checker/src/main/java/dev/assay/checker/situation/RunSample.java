package dev.assay.checker.situation;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.NemesisEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one run has reached of the table of situations.
 *
 * @param counts as {@link SituationRecogniser#count} returns them
 * @param missed the situations that its job requires of any system, and that it has not reached
 */
public record RunSample(
    Map<String, Long> counts,
    List<Situation> missed,
    List<Outage> outages,
    List<Long> powerLossNanos) {
  public static final RunSample NONE = new RunSample(Map.of(), List.of(), List.of(), List.of());

  /** Another tool's history and a crash state are no samples. */
  public static RunSample of(List<Entry> history) {
    Optional<RunFacts> facts = Events.of(history, Events.RUN).findFirst().map(RunFacts::of);
    if (facts.isEmpty() || !Events.crashes(history).isEmpty()) {
      return NONE;
    }
    RunFacts run = facts.get();
    int nodes = run.nodes().size();
    var subject =
        new SituationTable.Subject(
            List.of(new SituationTable.Use(run.job(), run.holders(), run.holders(), List.of())),
            FaultKind.words(List.of(FaultKind.values())).stream()
                .filter(it -> FaultKind.named(it).leastNodes() <= nodes)
                .toList(),
            List.of(),
            nodes,
            nodes > 1 && Events.of(history, Events.LEADER).findAny().isPresent(),
            run.pinned(),
            run.failsOver() && nodes >= SituationTable.LEAST_VOTERS_FOR_FAILOVER,
            false);
    Map<String, Long> counts = SituationRecogniser.count(history);
    List<Situation> seen =
        counts.keySet().stream().flatMap(it -> Situation.of(it).stream()).toList();
    return new RunSample(
        counts,
        SituationTable.of(subject).stream()
            .filter(row -> row.tier() == SituationTable.Tier.REQUIRED)
            .map(SituationTable.Row::situation)
            .filter(required -> seen.stream().noneMatch(required::includes))
            .toList(),
        OutageMeter.of(history).outages(),
        Events.besideOperations(history)
            .filter(it -> it.f().equals(FaultKind.POWER_LOSS.word()))
            .filter(it -> NemesisEntry.of(it) == NemesisEntry.INJECTING)
            .map(Entry::time)
            .toList());
  }
}
