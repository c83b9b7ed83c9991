package dev.assay.checker.library;

import org.jspecify.annotations.Nullable;

/**
 * An operation as its client saw it. Times are nanoseconds of one clock; calls that touch are
 * concurrent.
 *
 * @param input what was asked: immutable, with {@code equals} and {@code hashCode}
 * @param output the answer, likewise; null if none came. Such a call may take effect at any time
 *     after it began, or never
 */
public record Call<I, O>(I input, @Nullable O output, long began, long ended) {
  public Call {
    if (ended < began) {
      throw new IllegalArgumentException("the call " + input + " ends before it begins");
    }
  }

  /** A call whose answer never came. Leave out those that surely had no effect. */
  public static <I, O> Call<I, O> unanswered(I input, long began) {
    return new Call<>(input, null, began, began);
  }
}
