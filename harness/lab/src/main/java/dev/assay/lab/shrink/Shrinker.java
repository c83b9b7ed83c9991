package dev.assay.lab.shrink;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.lab.Trials;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Removes faults first, since that shortens the run, then time, clients and operations, and repeats
 * until nothing changes.
 *
 * <p>Removing anything shifts all later events, which can hide a failure that needs a narrow
 * window. So each candidate gets several attempts.
 */
public class Shrinker {
  /** How long clients continue after the last fault: initially, and at minimum. */
  private static final long CALM_MILLIS = 5_000;

  private static final long LEAST_CALM_MILLIS = 1_000;

  /** The first fault needs some earlier operations to act on. */
  static final long LEAD_MILLIS = 1_000;

  private final Trials trials;
  private final int attempts;
  private final Trials.Trial<ShrinkCandidate, Outcome> trial;
  private final Consumer<ShrinkCandidate> adopted;
  private final Set<ShrinkCandidate> tried = new HashSet<>();
  private Outcome last;
  private int runs = 1;

  /**
   * One run's outcome. {@code failed} means that it failed as the original did; {@code shownMillis}
   * is when the counterexample was complete, or slightly later, and 0 if unknown.
   */
  public record Outcome(
      ShrinkCandidate candidate, boolean failed, long operations, long shownMillis) {}

  /** Starts from {@code first}, the first attempt to repeat the original. */
  protected Shrinker(
      Outcome first,
      Trials trials,
      int attempts,
      Trials.Trial<ShrinkCandidate, Outcome> trial,
      Consumer<ShrinkCandidate> adopted) {
    this.last = first;
    this.trials = trials;
    this.attempts = attempts;
    this.trial = trial;
    this.adopted = adopted;
  }

  /** The smallest candidate that failed, or else the original. */
  protected ShrinkCandidate best() {
    return last.candidate();
  }

  final boolean isOver() {
    return trials.over();
  }

  protected int runs() {
    return runs;
  }

  /** Returns false if the original did not fail again. */
  protected boolean shrink() throws IOException, InterruptedException {
    if (!reproduces()) {
      return false;
    }
    cutAfterFailure();
    ShrinkCandidate before;
    do {
      before = best();
      faults();
      environment();
      time();
      clients();
      operations();
    } while (!best().equals(before));
    return true;
  }

  /** Gives the first candidate its remaining attempts, unless a run has failed already. */
  final boolean reproduces() throws IOException, InterruptedException {
    return last.failed() || fails(best(), attempts - 1);
  }

  /** Simplifies whatever else the hosting can vary. */
  protected void environment() throws IOException, InterruptedException {}

  /** The form of a candidate for one of its attempts, counted from 0. */
  protected ShrinkCandidate variant(ShrinkCandidate candidate, long attempt) {
    return candidate;
  }

  private void cutAfterFailure() throws IOException, InterruptedException {
    long shown = last.shownMillis();
    if (shown > 0) {
      List<PlannedFault> begun =
          best().plan().stream().filter(fault -> fault.atNanos() / 1_000_000 < shown).toList();
      ShrinkCandidate earlier = new ShrinkCandidate(best().spec(), begun);
      adopt(earlier.noLongerThan(Math.max(shown, earlier.lastFaultMillis()) + CALM_MILLIS));
    }
  }

  /** Delta debugging (ddmin): halves, then quarters and so on; each alone, then all but each. */
  private void faults() throws IOException, InterruptedException {
    for (int pieces = 2; best().plan().size() > 1; ) {
      int size = best().plan().size();
      pieces = Math.min(pieces, size);
      if (adoptPiece(pieces, true)) {
        pieces = 2;
      } else if (pieces > 2 && adoptPiece(pieces, false)) {
        pieces--;
      } else if (pieces == size) {
        return;
      } else {
        pieces *= 2;
      }
    }
    adopt(best().with(List.of(), CALM_MILLIS));
  }

  private boolean adoptPiece(int pieces, boolean alone) throws IOException, InterruptedException {
    for (int i = 0; i < pieces; i++) {
      List<PlannedFault> rest = new ArrayList<>(best().plan());
      var piece = rest.subList(rest.size() * i / pieces, rest.size() * (i + 1) / pieces);
      if (!alone) {
        piece.clear();
      }
      if (adopt(best().with(alone ? piece : rest, CALM_MILLIS))) {
        return true;
      }
    }
    return false;
  }

  private void time() throws IOException, InterruptedException {
    adopt(best().earlier(Math.max(0, best().firstFaultMillis() - LEAD_MILLIS)));
    long least = best().lastFaultMillis() + LEAST_CALM_MILLIS;
    if (!adopt(best().noLongerThan(least))) {
      adopt(best().noLongerThan((least + best().spec().timeLimitMillis()) / 2));
    }
  }

  /** Bisection: if N clients do not fail, fewer are assumed not to. */
  protected void clients() throws IOException, InterruptedException {
    for (int few = 0; best().spec().concurrency() - few > 1; ) {
      int middle = (few + best().spec().concurrency()) / 2;
      if (!adopt(best().with(best().spec().withConcurrency(middle)))) {
        few = middle;
      }
    }
  }

  private void operations() throws IOException, InterruptedException {
    for (int divisor : List.of(10, 3)) {
      for (boolean fewer = true; fewer; ) {
        RunSpec spec = best().spec();
        double rate = Math.rint(last.operations() * 1_000.0 / spec.timeLimitMillis() / divisor);
        boolean lower = rate >= 1 && (spec.rate() == 0 || rate < spec.rate());
        fewer = lower && adopt(best().with(spec.withRate(rate)));
      }
    }
  }

  protected boolean adopt(ShrinkCandidate candidate) throws IOException, InterruptedException {
    return !candidate.equals(best()) && tried.add(candidate) && fails(candidate, attempts);
  }

  private boolean fails(ShrinkCandidate candidate, int times)
      throws IOException, InterruptedException {
    Trials.Trial<Long, Outcome> attempt = n -> trial.run(variant(candidate, n));
    Optional<Outcome> failure = trials.first(times, attempt, Outcome::failed, _ -> runs++);
    last = failure.orElse(last);
    failure.map(Outcome::candidate).ifPresent(adopted);
    return failure.isPresent();
  }
}
