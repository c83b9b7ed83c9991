package dev.assay.lab.shrink;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.lab.Trials;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Shrinks a run with stretches: to the suspect stretches, and then by single faults and clients.
 * Time and rate stay, because a stretch sets its own pace and may need many repetitions.
 */
public final class StretchShrinker extends Shrinker {
  private final List<ShrinkCandidate> starts;
  private final Supplier<List<Long>> suspects;

  private StretchShrinker(
      List<ShrinkCandidate> starts,
      Supplier<List<Long>> suspects,
      Trials trials,
      int attempts,
      Trials.Trial<ShrinkCandidate, Shrinker.Outcome> trial)
      throws IOException, InterruptedException {
    super(trial.run(starts.getFirst()), trials, attempts, trial, _ -> {});
    this.starts = starts;
    this.suspects = suspects;
  }

  /** Does the first run. {@code suspects} supplies the suspect stretches of the latest failure. */
  static Shrinker of(
      ShrinkCandidate original,
      Supplier<List<Long>> suspects,
      Trials trials,
      int attempts,
      Trials.Trial<ShrinkCandidate, Shrinker.Outcome> trial)
      throws IOException, InterruptedException {
    List<ShrinkCandidate> starts =
        Stream.concat(guesses(original, suspects.get()).stream(), Stream.of(original)).toList();
    return new StretchShrinker(starts, suspects, trials, attempts, trial);
  }

  /** Shrinks with one attempt per candidate, so the last trial that failed is the smallest. */
  public static void shrink(
      ShrinkCandidate original,
      Supplier<List<Long>> suspects,
      Trials trials,
      Trials.Trial<ShrinkCandidate, Shrinker.Outcome> trial)
      throws IOException, InterruptedException {
    of(original, suspects, trials, 1, trial).shrink();
  }

  /** Each suspect alone, the suspects together, and the timed faults alone. */
  private static List<ShrinkCandidate> guesses(ShrinkCandidate whole, List<Long> suspects) {
    List<ShrinkCandidate> all = new ArrayList<>();
    suspects.forEach(number -> all.add(whole.repeating(List.of(number))));
    all.add(whole.repeating(suspects));
    ShrinkCandidate timed = whole.withoutStretches(whole.stretches());
    long idle = Math.min(timed.firstFaultMillis(), timed.spec().timeLimitMillis()) - LEAD_MILLIS;
    all.add(timed.earlier(Math.max(0, idle)));
    all.removeIf(each -> each.plan().isEmpty() || each.plan().size() == whole.plan().size());
    return all;
  }

  @Override
  protected boolean shrink() throws IOException, InterruptedException {
    if (!reproduces() && !adoptAny(starts)) {
      return false;
    }
    while (!best().stretches().isEmpty()) {
      if (!adoptAny(guesses(best(), suspects.get())) && !fewerStretches() && !fewerFaults()) {
        fewerClients();
        return true;
      }
    }
    return super.shrink();
  }

  private boolean adoptAny(List<ShrinkCandidate> candidates)
      throws IOException, InterruptedException {
    for (ShrinkCandidate candidate : candidates) {
      // The first start has had its attempts.
      if (!candidate.equals(starts.getFirst()) && adopt(candidate)) {
        return true;
      }
    }
    return false;
  }

  /** Removes a half of the stretches, or else a quarter, and so on. */
  private boolean fewerStretches() throws IOException, InterruptedException {
    List<Long> all = best().stretches();
    for (int size = all.size() / 2; size > 0; size /= 2) {
      for (int from = 0; from < all.size() && !isOver(); from += size) {
        if (adopt(best().withoutStretches(all.subList(from, Math.min(all.size(), from + size))))) {
          return true;
        }
      }
    }
    return false;
  }

  /** From last to first, because an earlier fault decides the roles in the later ones. */
  private boolean fewerFaults() throws IOException, InterruptedException {
    boolean fewer = false;
    for (PlannedFault fault : best().plan().reversed()) {
      fewer |= !isOver() && adopt(best().without(fault));
    }
    return fewer;
  }

  /** A reader and a writer per node, and then one client per node. */
  private void fewerClients() throws IOException, InterruptedException {
    RunSpec spec = best().spec();
    for (int clients : List.of(2 * spec.nodes(), spec.nodes())) {
      if (clients < spec.concurrency() && !adopt(best().with(spec.withConcurrency(clients)))) {
        return;
      }
    }
  }
}
