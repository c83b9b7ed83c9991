package dev.assay.checker.model;

import org.jspecify.annotations.Nullable;

/**
 * A call's effect in closed form. The call is legal only in state {@code requires}, or in every
 * state but {@code excludes}, or everywhere if both are null. It leaves the state {@code produces},
 * or the state unchanged if that is null.
 */
public record Effect<S>(@Nullable S requires, @Nullable S excludes, @Nullable S produces) {
  public Effect {
    if (excludes != null && (requires != null || produces != null)) {
      throw new IllegalArgumentException("a call that only rules out a state cannot also write");
    }
  }
}
