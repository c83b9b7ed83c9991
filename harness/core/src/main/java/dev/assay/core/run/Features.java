package dev.assay.core.run;

import static dev.assay.core.run.Arguments.require;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The optional parts of a workload that a run turns on or off.
 *
 * @param without the features that the run omits
 * @param extras the features that are off unless they are named here, and not in {@code without}.
 *     Runs of earlier releases thus have none.
 */
public record Features(@Omissible List<String> without, @Omissible List<String> extras) {
  /** The form of a feature, and of a setting's name or value in a schedule. */
  public static final String WORD = "[\\w.-]{1,100}";

  /** The extra of runs that measure their outages with probes. */
  public static final String PROBES = "probes";

  static final Features USUAL = new Features(List.of(), List.of());

  public Features {
    without = List.copyOf(without);
    extras = List.copyOf(extras);
    require(
        Stream.concat(without.stream(), extras.stream()).allMatch(it -> it.matches(WORD)),
        "must be FEATURE,FEATURE");
  }

  /** Omits each feature half of the time, and chooses each extra two times in three. */
  static Features draw(List<String> features, List<String> extras, RandomGenerator random) {
    return new Features(
        features.stream().filter(_ -> random.nextBoolean()).toList(),
        extras.stream().filter(_ -> random.nextInt(3) > 0).toList());
  }

  /** The extras that are on. */
  public List<String> chosen() {
    return extras.stream().filter(each -> !without.contains(each)).toList();
  }
}
