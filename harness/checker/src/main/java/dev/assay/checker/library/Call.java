package dev.assay.checker.library;

import org.jspecify.annotations.Nullable;

/**
 * An operation as its client saw it. Times are nanoseconds on one clock; calls whose intervals
 * touch are concurrent.
 *
 * @param input the request: immutable, with {@code equals} and {@code hashCode}
 * @param output the response, likewise; null if none arrived, in which case the call may take
 *     effect at any time after it began, or never
 */
public record Call<I, O>(I input, @Nullable O output, long began, long ended) {
  public Call {
    if (ended < began) {
      throw new IllegalArgumentException("the call with input " + input + " ends before it begins");
    }
  }

  /** A call that got no response. Omit calls that definitely had no effect. */
  public static <I, O> Call<I, O> unanswered(I input, long began) {
    return new Call<>(input, null, began, began);
  }
}
