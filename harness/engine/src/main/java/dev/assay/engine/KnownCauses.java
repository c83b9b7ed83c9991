package dev.assay.engine;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.SystemLabel;
import dev.assay.core.spi.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Adds a system's known cause to each violation that it can explain. Verdicts do not change. */
public final class KnownCauses {
  private KnownCauses() {}

  /** The cause becomes the last line of the violation's explanation. */
  public static Judgement explained(
      Judgement judgement,
      RunDescription run,
      List<Entry> history,
      Function<Violation, String> knownCause) {
    RunSpec spec = run.spec();
    String known = "Known issue in " + SystemLabel.of(spec.system(), run.versions()).name() + ": ";
    List<Guarantee> guarantees = new ArrayList<>();
    for (Guarantee each : judgement.guarantees()) {
      String cause =
          each.verdict() != Verdict.INVALID
              ? ""
              : knownCause.apply(
                  new Violation(
                      each,
                      run.versions().getOrDefault(spec.system(), ""),
                      spec.settings(),
                      spec.nodes(),
                      faultsBefore(each, history),
                      Events.of(history, Events.LEADER).count() > 1));
      guarantees.add(cause.isEmpty() ? each : each.followedBy(List.of(known + cause)));
    }
    return new Judgement(
        judgement.verdict(),
        judgement.reason(),
        guarantees,
        judgement.operations(),
        judgement.faultsAskedFor(),
        judgement.faults(),
        judgement.leaders(),
        judgement.worth(),
        judgement.gaps());
  }

  private static Set<String> faultsBefore(Guarantee violated, List<Entry> history) {
    long last = violated.evidence().stream().mapToLong(Entry::index).max().orElse(Long.MAX_VALUE);
    return history.stream()
        .filter(entry -> entry.actor() instanceof Actor.Nemesis && entry.index() <= last)
        .filter(entry -> entry.type() == EntryType.INVOKE || entry.f().equals(Events.CRASH))
        .map(entry ->
            entry.type() == EntryType.INVOKE ? entry.f() : "" + Events.fields(entry).get("kind"))
        .collect(Collectors.toSet());
  }
}
