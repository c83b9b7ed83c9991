package dev.assay.lab.shrink;

import dev.assay.core.spi.Workload;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** On virtual time, one run decides a variant. A further attempt therefore has another seed. */
record VirtualOracle(ExactRuns runs, Wanted wanted, Consumer<String> progress) implements Oracle {
  /** A fresh cluster changes all timing, so a guess is worth up to this many seeds. */
  private static final int SEEDS = 4;

  /** A long guess gets fewer seeds, so that all its attempts have about this many stretches. */
  private static final int STRETCHES = 10;

  @Override
  public Optional<Failure> run(Variant variant) throws IOException, InterruptedException {
    return runs.run(variant).flatMap(run -> wanted.failure(variant, run));
  }

  @Override
  public int attempts(Variant variant, Failure best) {
    if (variant.omits() || best.run() != null) {
      return 1;
    }
    // Faults that the original drew as it went may act a little differently as a fixed plan.
    int stretches = variant.equals(best.variant()) ? 0 : variant.candidate().stretches().size();
    return Math.clamp(STRETCHES / Math.max(1, stretches), 1, SEEDS);
  }

  @Override
  public Variant attempt(Variant variant, int number) {
    return variant.reseeded(number);
  }

  @Override
  public boolean isVirtual() {
    return true;
  }

  @Override
  public void adopted(Failure best) {
    progress.accept(
        "%s and %s, after %s"
            .formatted(
                Wording.count(best.candidate().plan().size(), "fault"),
                Wording.count(best.operations().size(), "operation"),
                Wording.count(runs.count(), "run")));
  }

  /** The clients stay, and some of them send nothing. */
  List<Reducer.Pass> passes(Workload workload) {
    List<Reducer.Pass> passes =
        new ArrayList<>(
            List.of(Passes::stretches, Passes::faults, Passes::faultsWithSeeds, Passes::time));
    // A stall is the absence of successful operations, which omitting them would fake.
    if (workload.abilities().contains(Workload.Ability.STRETCHES)
        && !wanted.guarantee().equals("progress")) {
      passes.add(reducer -> Passes.operations(reducer, workload.reads()));
    }
    return passes;
  }
}
