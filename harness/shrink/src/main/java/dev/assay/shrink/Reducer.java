package dev.assay.shrink;

import dev.assay.batch.Trials;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies passes to a failing run until none of them makes it smaller. A pass proposes variants,
 * and the {@link Oracle} executes them. The result does not depend on the number of threads.
 */
public final class Reducer {
  /** A pass gets this much of the remaining time, so that the later ones have a turn too. */
  private static final int PASS_PERCENT = 70;

  private final Oracle oracle;
  private final Trials trials;

  /** The number of attempts that each variant has had. */
  private final Map<ShrinkAttempt, Integer> tried = new HashMap<>();

  private final Failure original;
  private Trials ofPass;
  private Failure best;
  private @Nullable ShrinkCandidate withAllOperations;
  private boolean reproduced;
  private boolean complete;
  private int runs;
  private int mostRuns = Integer.MAX_VALUE;

  /** One way to make a run smaller. */
  public interface Pass {
    void apply(Reducer reducer) throws IOException, InterruptedException;
  }

  private record Attempt(ShrinkAttempt variant, int number) {}

  /** Starts from a run that is known to fail. It is {@code reproduced} if the oracle ran it. */
  public Reducer(Failure original, boolean reproduced, Oracle oracle, Trials trials) {
    this.original = original;
    this.best = original;
    this.reproduced = reproduced;
    this.oracle = oracle;
    this.trials = trials;
    this.ofPass = trials;
  }

  /** The smallest run that has failed, or else the original. */
  public Failure best() {
    return best;
  }

  public ShrinkCandidate candidate() {
    return best.candidate();
  }

  /** The smallest run that the oracle has seen fail without omitting any operation. */
  Optional<ShrinkCandidate> withAllOperations() {
    return Optional.ofNullable(withAllOperations);
  }

  /** Whether all passes have ended before the budget did. */
  public boolean isComplete() {
    return complete;
  }

  public int runs() {
    return runs;
  }

  boolean isVirtual() {
    return oracle.isVirtual();
  }

  /** Whether no further variant is tried within this budget. */
  private boolean isOver(Trials budget) {
    return budget.over() || runs >= Math.min(mostRuns, oracle.mostRuns());
  }

  /**
   * Applies the {@code guesses} until one makes the run smaller. If none does, it repeats the
   * original. Only if a run has failed by then, the other passes follow.
   */
  public void reduce(List<Pass> guesses, List<Pass> passes)
      throws IOException, InterruptedException {
    for (Pass guess : guesses) {
      if (best.variant().equals(original.variant())) {
        apply(guess);
      }
    }
    if (!reproduced && !reproduces()) {
      return;
    }
    while (!complete && !isOver(trials)) {
      ShrinkAttempt before = best.variant();
      boolean ended = true;
      for (Pass pass : passes) {
        ended &= apply(pass);
      }
      complete = ended && best.variant().equals(before);
    }
  }

  /** Applies one more pass to a complete result, with at most this many runs. */
  void polish(Pass pass, int moreRuns) throws IOException, InterruptedException {
    if (complete) {
      mostRuns = runs + moreRuns;
      ofPass = trials;
      pass.apply(this);
    }
  }

  /** Runs the best variant with another oracle, even after the budget, and adopts a failure. */
  void repeatWith(Oracle other) throws IOException, InterruptedException {
    if (!trials.cancelled()) {
      runs++;
      var _ = adopts(other.run(best.variant()));
    }
  }

  /** Returns whether the pass has ended within its share of the budget. */
  private boolean apply(Pass pass) throws IOException, InterruptedException {
    ofPass = trials.share(PASS_PERCENT);
    pass.apply(this);
    return !isOver(ofPass);
  }

  /** The original gets one attempt even after the budget, so that there is a run to report. */
  private boolean reproduces() throws IOException, InterruptedException {
    ShrinkAttempt variant = original.variant();
    ofPass = trials;
    if (trials.over() && !trials.cancelled()) {
      runs++;
      return adopts(oracle.run(variant));
    }
    return adoptFirst(List.of(variant)) == 0;
  }

  /** Tries a candidate with the best run's operations, and returns whether it is the new best. */
  public boolean adopt(ShrinkCandidate candidate) throws IOException, InterruptedException {
    return adoptFirst(List.of(best.with(candidate))) == 0;
  }

  /**
   * Gives each variant its first attempt, then each its second, and so on, until one fails. Returns
   * the index of that variant, or -1.
   */
  int adoptFirst(List<ShrinkAttempt> variants) throws IOException, InterruptedException {
    return adoptFirst(variants, 1);
  }

  private int adoptFirst(List<ShrinkAttempt> variants, int effort)
      throws IOException, InterruptedException {
    List<Attempt> due = new ArrayList<>();
    for (ShrinkAttempt each : new LinkedHashSet<>(variants)) {
      int most = reproduced && each.equals(best.variant()) ? 0 : oracle.attempts(each, best);
      for (int number = tried.getOrDefault(each, 0); number < most * effort; number++) {
        due.add(new Attempt(each, number));
      }
    }
    if (due.isEmpty() || isOver(ofPass)) {
      return -1;
    }
    due.sort(Comparator.comparingInt(Attempt::number));
    int before = runs;
    Optional<Optional<Failure>> hit =
        ofPass.first(
            Math.min(due.size(), mostRuns - runs),
            at -> run(due.get(at.intValue())),
            Optional::isPresent,
            _ -> tried.merge(due.get(runs++ - before).variant, 1, Integer::sum));
    return adopts(hit.flatMap(it -> it))
        ? variants.indexOf(due.get(runs - before - 1).variant)
        : -1;
  }

  private Optional<Failure> run(Attempt attempt) throws IOException, InterruptedException {
    return oracle.run(oracle.attempt(attempt.variant, attempt.number));
  }

  private boolean adopts(Optional<Failure> failure) throws IOException {
    if (failure.isPresent()) {
      best = failure.get();
      reproduced = true;
      withAllOperations = best.variant().omits() ? withAllOperations : best.reached();
      oracle.adopted(best);
    }
    return failure.isPresent();
  }

  /**
   * Delta debugging: removes halves of the best run's items, then quarters, and so on down to
   * single ones. It goes from last to first, because a removal leaves the earlier events unchanged.
   */
  <T> void minimize(Function<Failure, List<T>> items, Function<List<T>, ShrinkAttempt> without)
      throws IOException, InterruptedException {
    minimize(items, without, 1);
  }

  /** The same with {@code effort} times the usual attempts. */
  <T> void minimize(
      Function<Failure, List<T>> items, Function<List<T>, ShrinkAttempt> without, int effort)
      throws IOException, InterruptedException {
    for (int size = Math.ceilDiv(items.apply(best).size(), 2); size > 0 && !isOver(ofPass); ) {
      for (int end = items.apply(best).size(); end > 0; ) {
        List<T> all = items.apply(best);
        end = Math.min(end, all.size());
        List<ShrinkAttempt> variants = new ArrayList<>();
        for (int to = end; to > 0; to -= size) {
          variants.add(without.apply(all.subList(Math.max(0, to - size), to)));
        }
        int hit = adoptFirst(variants, effort);
        end = hit < 0 ? 0 : end - (hit + 1) * size;
      }
      size = size == 1 ? 0 : Math.ceilDiv(Math.min(size, items.apply(best).size()), 2);
    }
  }
}
