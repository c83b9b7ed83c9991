package dev.assay.tools.mutants;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The command with which a mutant is tested. */
public enum MeasurementMode {
  NONE,
  RUN,
  EXPLORE;

  /** Throws {@link IllegalArgumentException} if there is no such mode. */
  public static MeasurementMode named(String word) {
    return Stream.of(values())
        .filter(mode -> mode.word().equals(word))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown mode "
                    + word
                    + "; expected one of: none, run, explore, triggers, replays"));
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Searches take the given seeds, and runs those from 1 on. */
  List<Integer> seeds(Mutant mutant, List<Integer> ofSearches) {
    return switch (this) {
      case NONE -> List.of(1);
      case RUN -> IntStream.rangeClosed(1, mutant.unmodified() ? 20 : 3).boxed().toList();
      case EXPLORE -> ofSearches;
    };
  }

  List<String> arguments(Mutant mutant) {
    return switch (this) {
      case NONE -> List.of("run", "--faults", "none", "--time-limit", "10s");
      // Stopping at the first violation does not change the verdict.
      case RUN -> List.of("run", "--stop-early");
      case EXPLORE -> {
        // A mutant's search is stopped from outside, since a missed deadline may not count.
        List<String> search = List.of("explore", "--time-budget", minutes(mutant) + "m");
        yield mutant.unmodified()
            ? Stream.concat(search.stream(), Stream.of("--max-findings", "1")).toList()
            : search;
      }
    };
  }

  /** A command that takes longer is considered hung. */
  Duration limit(Mutant mutant) {
    return Duration.ofMinutes(8L + (this == EXPLORE ? minutes(mutant) : 0));
  }

  private static int minutes(Mutant mutant) {
    return mutant.unmodified() ? 15 : 3;
  }
}
