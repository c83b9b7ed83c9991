package dev.assay.junit;

import java.security.SecureRandom;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The seeds of a test; {@code again} followed by one of them is the command to repeat it. */
record Seeds(List<Long> all, String again) {
  /** The property that overrides the annotation's seeds. */
  static final String SEEDS = "assay.seeds";

  private static final int MOST_RUNS = 1_000;

  /** Throws {@link IllegalArgumentException} for an invalid attribute or property. */
  static Seeds of(AssayTest test, ExtensionContext context) {
    List<Long> seeds =
        context
            .getConfigurationParameter(SEEDS)
            .filter(text -> !text.isBlank())
            .map(Seeds::parsed)
            .orElseGet(() -> seeds(test));
    return new Seeds(seeds, again(context));
  }

  private static List<Long> parsed(String text) {
    try {
      return Stream.of(text.split(",")).map(String::strip).map(Long::valueOf).toList();
    } catch (NumberFormatException malformed) {
      throw new IllegalArgumentException(
          "%s must be a list of numbers, not %s".formatted(SEEDS, text), malformed);
    }
  }

  private static List<Long> seeds(AssayTest test) {
    if (test.seeds().length > 0) {
      return LongStream.of(test.seeds()).boxed().toList();
    }
    int runs = test.runs();
    if (runs < 1 || runs > MOST_RUNS) {
      throw new IllegalArgumentException(
          "runs must be between 1 and %d, not %d".formatted(MOST_RUNS, runs));
    }
    return new SecureRandom().ints(runs, 0, Integer.MAX_VALUE).mapToObj(Long::valueOf).toList();
  }

  private static String again(ExtensionContext context) {
    String name = context.getRequiredTestClass().getName();
    String test = name + "#" + context.getRequiredTestMethod().getName();
    String which = name.endsWith("IT") ? "mvn verify -Dit.test='" : "mvn test -Dtest='";
    return which + test + "' -D" + SEEDS + "=";
  }
}
