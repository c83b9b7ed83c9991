package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Generators;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a round of operations, with doubling pauses, until the goal is reached or a round has
 * begun after {@code waitNanos}.
 *
 * @param round the rest of the current round, exhausted only when none of its operations is open
 * @param startNanos when the first round began; -1 before that
 * @param afterNanos how long after the first round the current one may begin
 * @param last the latest successful completion
 */
record Rounds(
    Goal goal,
    long waitNanos,
    Generator round,
    long startNanos,
    long afterNanos,
    @Nullable Entry last)
    implements Generator {
  private static final long FIRST_PAUSE_NANOS = 100_000_000;

  /** Decides after each round whether another is needed. */
  @FunctionalInterface
  interface Goal {
    /** The next round; empty if the goal is reached. */
    Optional<Generator> nextRound(@Nullable Entry last);
  }

  static Generator onEachNode(Generator first, Goal goal, long waitNanos) {
    return Generators.eachNode(new Rounds(goal, waitNanos, first, -1, 0, null));
  }

  @Override
  public Next next(Context context) {
    long now = context.nowNanos();
    long start = startNanos < 0 ? now : startNanos;
    if (now < start + afterNanos) {
      return new Next.Pending(start + afterNanos, this);
    }
    return switch (round.next(context)) {
      case Next.Emit emit -> emit.then(with(emit.after(), start, afterNanos));
      case Next.Pending(long retryAt, Generator after) ->
          new Next.Pending(retryAt, with(after, start, afterNanos));
      case Next.Exhausted exhausted -> {
        Optional<Generator> again =
            afterNanos >= waitNanos ? Optional.empty() : goal.nextRound(last);
        long later = Math.min(waitNanos, 2 * (now - start) + FIRST_PAUSE_NANOS);
        yield again.isEmpty() ? exhausted : with(again.get(), start, later).next(context);
      }
    };
  }

  private Rounds with(Generator rest, long start, long after) {
    return new Rounds(goal, waitNanos, rest, start, after, last);
  }

  @Override
  public Generator update(Context context, Entry entry) {
    Entry latest = entry.type() == EntryType.OK ? entry : last;
    return new Rounds(
        goal, waitNanos, round.update(context, entry), startNanos, afterNanos, latest);
  }
}
