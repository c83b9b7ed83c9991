package dev.assay.nemesis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;

/** Writes a part of a stretch, with random choices. */
abstract class Moves {
  final StretchBuilder steps;
  final RandomGenerator random;

  Moves(StretchBuilder steps, RandomGenerator random) {
    this.steps = steps;
    this.random = random;
  }

  final <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @SafeVarargs
  final <T> T any(T first, T second, T... more) {
    int at = random.nextInt(2 + more.length);
    return at == 0 ? first : at == 1 ? second : more[at - 2];
  }

  /** At least one of the choices. */
  final <T> List<T> subset(List<T> choices) {
    List<T> shuffled = new ArrayList<>(choices);
    Collections.shuffle(shuffled, Random.from(random));
    return shuffled.subList(0, 1 + random.nextInt(choices.size()));
  }

  /** True in one of {@code n} draws. */
  final boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  /** Whether something with these {@link Odds} happens. */
  final boolean happens(int percent) {
    return random.nextInt(100) < percent;
  }
}
