package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.function.Predicate;

/**
 * Lets a workload's state run empty now and then, which is when servers delete their last file or
 * forget a counter. In the last part of each cycle it skips the operations that remove nothing, so
 * {@code inner} must not depend on their being sent.
 *
 * @param sent the number of operations so far
 */
record Emptying(Generator inner, Predicate<Operation> removes, long sent) implements Generator {
  private static final int CYCLE = 80;
  private static final int FILLING = 50;

  /** A generator that offers no removal in this many operations has nothing left to remove. */
  private static final int MAX_SKIPPED = 30;

  @Override
  public Next next(Context context) {
    Next usual = inner.next(context);
    Next next = usual;
    for (int skipped = 0; sent % CYCLE >= FILLING; skipped++) {
      if (!(next instanceof Next.Emit emit) || skipped == MAX_SKIPPED) {
        next = usual;
        break;
      }
      if (removes.test(emit.operation())) {
        break;
      }
      next = emit.after().next(context);
    }
    return switch (next) {
      case Next.Emit emit -> emit.then(new Emptying(emit.after(), removes, sent + 1));
      case Next.Pending(long retryAt, Generator after) ->
          new Next.Pending(retryAt, new Emptying(after, removes, sent));
      case Next.Exhausted end -> end;
    };
  }

  @Override
  public Generator update(Context context, Entry entry) {
    return new Emptying(inner.update(context, entry), removes, sent);
  }
}
