package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.model.SetModel;
import dev.assay.core.generator.Generators;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads each node until it returns every element that was acknowledged or read anywhere. */
final class SetConvergence implements WorkloadTracker {
  private final Set<Object> known = new LinkedHashSet<>();

  @Override
  public void completed(Entry entry) {
    if (entry.type() == EntryType.OK) {
      known.addAll(
          entry.f().equals("read")
              ? SetModel.elements(entry)
              : Collections.singleton(entry.value()));
    }
  }

  @Override
  public Optional<Generator> finalReads(List<String> keys, long waitNanos) {
    Generator read = Generators.untilOk(new Operation("read", null, null));
    return Optional.of(
        Rounds.onEachNode(
            read, last -> isComplete(last) ? Optional.empty() : Optional.of(read), waitNanos));
  }

  private boolean isComplete(@Nullable Entry read) {
    return read != null && new LinkedHashSet<>(SetModel.elements(read)).containsAll(known);
  }
}
