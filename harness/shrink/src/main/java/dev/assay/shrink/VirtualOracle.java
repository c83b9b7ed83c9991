package dev.assay.shrink;

import dev.assay.checker.history.Entry;
import dev.assay.core.spi.Workload;
import dev.assay.engine.EarlyStop;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * On virtual time, one run decides a variant. A further attempt therefore has another seed.
 *
 * @param stopsEarly whether a variant's clients may stop once a violation is certain
 */
record VirtualOracle(
    ExactRuns runs, Wanted wanted, Predicate<ShrinkAttempt> stopsEarly, Consumer<String> progress)
    implements Oracle {
  /** A fresh cluster changes all timing, so a guess is worth up to this many seeds. */
  private static final int SEEDS = 4;

  /** A long guess gets fewer seeds, so that all its attempts have about this many stretches. */
  private static final int STRETCHES = 10;

  /**
   * Variants stop early if the wanted violation is the first that the original has made certain.
   * Its repetition never does, so that it is exact.
   */
  static VirtualOracle of(
      Failure original, ExactRuns runs, Wanted wanted, Consumer<String> progress) {
    long shown = original.evidence().stream().mapToLong(Entry::index).max().orElse(Long.MAX_VALUE);
    String workload = original.candidate().spec().workload();
    boolean first = EarlyStop.stopsFor(original.history(), workload, wanted.guarantee(), shown);
    return new VirtualOracle(runs, wanted, it -> first && !it.equals(original.variant()), progress);
  }

  @Override
  public Optional<Failure> run(ShrinkAttempt variant) throws IOException, InterruptedException {
    return runs.run(variant, stopsEarly.test(variant)).flatMap(run -> wanted.failure(variant, run));
  }

  @Override
  public int attempts(ShrinkAttempt variant, Failure best) {
    if (variant.omits() || best.run() != null) {
      return 1;
    }
    // Faults that the original drew as it went may act a little differently as a fixed plan.
    int stretches = variant.equals(best.variant()) ? 0 : variant.candidate().stretches().size();
    return Math.clamp(STRETCHES / Math.max(1, stretches), 1, SEEDS);
  }

  @Override
  public ShrinkAttempt attempt(ShrinkAttempt variant, int number) {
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
                Wording.count(best.invocations().size(), "operation"),
                Wording.count(runs.count(), "run")));
  }

  /** The pass that omits operations, if that is possible. The clients stay, and some idle. */
  Optional<Reducer.Pass> operations(Workload workload) {
    // A stall is the absence of successful operations, which omitting them would fake.
    boolean possible =
        workload.abilities().contains(Workload.Ability.STRETCHES)
            && !wanted.guarantee().equals("progress");
    return possible
        ? Optional.of(reducer -> Passes.operations(reducer, workload.reads()))
        : Optional.empty();
  }
}
