package dev.assay.lab.shrink;

import dev.assay.checker.fault.Parameters;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.runner.OperationChoice;
import dev.assay.engine.RunResult;
import dev.assay.engine.Variation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A run that has the violation.
 *
 * @param evidence the counterexample's entries; empty if the violation has none
 * @param run null if it ran in memory
 */
public record Failure(
    Variant variant, List<Entry> history, List<Entry> evidence, @Nullable RunResult run) {
  public ShrinkCandidate candidate() {
    return variant.candidate();
  }

  /** The invocations of the clients' operations. */
  List<Entry> invocations() {
    return history.stream()
        .filter(it -> it.actor() instanceof Actor.Client && it.type() == EntryType.INVOKE)
        .toList();
  }

  /** On virtual time, the names of those operations, as in {@link OperationChoice}. */
  List<String> operations() {
    Variation sent = run == null ? variant.variation() : Variation.of(run.description().hosted());
    return Objects.requireNonNullElse(sent.operations(), List.of());
  }

  /**
   * When the counterexample was complete; 0 if that is unknown. The history's times count from the
   * start of the run, a little before the main phase.
   */
  long shownMillis() {
    return evidence.stream().mapToLong(Entry::time).max().orElse(0) / 1_000_000;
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

  /** A smaller candidate that sends the same operations. */
  Variant with(ShrinkCandidate smaller) {
    if (!variant.omits()) {
      return new Variant(smaller);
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
    return new Variant(smaller)
        .sending(
            operations().stream().map(it -> OperationChoice.withoutSteps(it, removed)).toList());
  }
}
