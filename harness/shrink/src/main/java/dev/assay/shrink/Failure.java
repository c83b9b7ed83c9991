package dev.assay.shrink;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.SuspectStretches;
import dev.assay.core.runner.OperationChoice;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.RunResult;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A run that has the violation.
 *
 * @param evidence the counterexample's entries; empty if the violation has none
 * @param operations on virtual time, the names of those that it sent, as in {@link OperationChoice}
 * @param run null unless the oracle has its files
 */
public record Failure(
    ShrinkAttempt variant,
    List<Entry> history,
    List<Entry> evidence,
    List<String> operations,
    @Nullable RunResult run) {
  /** A run without files. */
  public Failure(ShrinkAttempt variant, List<Entry> history, List<Entry> evidence) {
    this(variant, history, evidence, List.of(), null);
  }

  public ShrinkCandidate candidate() {
    return variant.candidate();
  }

  /** Its candidate without the {@link UnusedFaults}. A run without files keeps all. */
  ShrinkCandidate reached() {
    return run == null ? candidate() : UnusedFaults.dropped(candidate(), history);
  }

  /** A recorded run on virtual time, as if its plan had lacked the {@link UnusedFaults}. */
  Failure withoutUnusedFaults() {
    ShrinkCandidate reached = UnusedFaults.dropped(candidate(), history);
    return new Failure(new ShrinkAttempt(reached, variant.variation()), history, evidence);
  }

  /** Whether its clients were stopped on virtual time, once the violation was certain. */
  boolean wasStopped() {
    return run != null
        && ReplayOverrides.of(run.description().hosted()).enoughNanos() != ReplayOverrides.NEVER;
  }

  /** The invocations of the clients' operations. */
  List<Entry> invocations() {
    return history.stream()
        .filter(it -> it.actor() instanceof Actor.Client && it.type() == EntryType.INVOKE)
        .toList();
  }

  /** Whether an entry belongs to an operation of the counterexample. */
  boolean shows(Entry entry) {
    return evidence.stream().anyMatch(it -> it.op() == entry.op());
  }

  /**
   * When the counterexample was complete; 0 if that is unknown. The history's times count from the
   * start of the run, a little before the main phase.
   */
  long shownMillis() {
    return evidence.stream().mapToLong(Entry::time).max().orElse(0) / 1_000_000;
  }

  /** Whether a node has exited by itself, or has not started again. */
  boolean hasExit() {
    List<Entry> starts = Events.of(history, Events.STARTED).toList();
    return Events.of(history, Events.DIED)
        .anyMatch(death ->
            !Boolean.TRUE.equals(Events.fields(death).get("provoked"))
                || starts.stream()
                    .noneMatch(
                        it -> it.actor().equals(death.actor()) && it.index() > death.index()));
  }

  /** The stretches that began before the counterexample was complete, in order. */
  List<Long> begunStretches() {
    long end = evidence.stream().mapToLong(Entry::index).max().orElse(Long.MAX_VALUE);
    Set<Long> begun = new HashSet<>();
    for (Entry each : history) {
      if (OperationChoice.isStep(each)
          && each.index() < end
          && Events.fields(each).get(Parameters.STRETCH) instanceof Long number) {
        begun.add(number);
      }
    }
    return candidate().stretches().stream().filter(begun::contains).toList();
  }

  /**
   * If no operation shows the violation, as when a node does not recover: the stretch of the last
   * answer of the node that has been silent for longest. Otherwise empty.
   */
  List<Long> silencingStretches() {
    if (evidence.stream().anyMatch(it -> it.actor() instanceof Actor.Client)) {
      return List.of();
    }
    Map<String, Entry> answers = new TreeMap<>();
    for (Entry each : history) {
      if (each.type() == EntryType.OK && each.node() != null) {
        answers.put(each.node(), each);
      }
    }
    return answers.values().stream()
        .min(Comparator.comparingLong(Entry::index))
        .map(last -> SuspectStretches.of(history, List.of(last)))
        .orElse(List.of());
  }

  /** A smaller candidate that sends the same operations. */
  ShrinkAttempt with(ShrinkCandidate smaller) {
    List<String> chosen = variant.variation().operations();
    if (chosen == null) {
      return new ShrinkAttempt(smaller);
    }
    // A run numbers its faults anew, in the order of the plan.
    List<String> steps =
        history.stream()
            .filter(OperationChoice::isStep)
            .map(it -> "" + Events.fields(it).get("fault"))
            .toList();
    List<String> numbers = steps.stream().distinct().toList();
    List<Integer> ids = candidate().ids();
    List<Integer> removed = new ArrayList<>();
    for (int at = 0; at < steps.size(); at++) {
      int fault = numbers.indexOf(steps.get(at));
      if (fault < ids.size() && !smaller.ids().contains(ids.get(fault))) {
        removed.add(at);
      }
    }
    return new ShrinkAttempt(smaller)
        .sending(chosen.stream().map(it -> OperationChoice.withoutSteps(it, removed)).toList());
  }
}
