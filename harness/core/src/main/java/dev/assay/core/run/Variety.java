package dev.assay.core.run;

import static dev.assay.core.run.Arguments.require;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.assay.core.run.Timing.Micros;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The conditions of a run that a search draws anew for each trial. Schedules and {@code run.json}
 * store the values that differ from {@link #USUAL} as {@link #entries}; a search's journal stores
 * the components.
 *
 * @param keys how many keys the clients use at once, if the workload has a {@code keyRead}; with 0,
 *     the workload and the cues decide
 * @param tuning settings of the nodes. Only those count that the system {@linkplain
 *     dev.assay.core.system.Abilities.Tunable lets a search vary}, and that the user has not set.
 * @param valueBytes the largest size to which values are {@linkplain Padding padded}; 0 for none
 * @param classArchive whether nodes on virtual time start their JVMs from a class-data archive
 */
public record Variety(
    @JsonUnwrapped Timing timing,
    @JsonUnwrapped Features features,
    int keys,
    @Omissible Map<String, String> tuning,
    @Omissible int valueBytes,
    @Omissible boolean classArchive) {
  public static final Variety USUAL = of(Timing.USUAL, 0);

  /** The names of the {@link #entries}. */
  public static final List<String> NAMES = List.copyOf(USUAL.all().keySet());

  public static final String WITH = "with";
  public static final String WITHOUT = "without";
  public static final String TUNING = "tuning";
  public static final String VALUE_BYTES = "valueBytes";
  private static final String LATENCY = "latencyMicros";
  private static final String SYNC = "syncMicros";
  private static final String PREEMPTION = "preemption";
  private static final String KEYS = "keys";
  private static final String CLASS_ARCHIVE = "classArchive";

  private static final int MOST_KEYS = 100;

  public Variety {
    require(keys >= 0 && keys <= MOST_KEYS, "must be a number from 0 to " + MOST_KEYS);
    require(
        valueBytes >= 0 && valueBytes <= Padding.MAX_BYTES,
        "must be a number from 0 to " + Padding.MAX_BYTES);
    tuning = Collections.unmodifiableMap(new TreeMap<>(tuning));
    tuning.forEach((name, value) ->
        require(
            name.matches(Features.WORD) && value.matches(Features.WORD),
            "must be NAME:VALUE,NAME:VALUE"));
  }

  private static Variety of(Timing timing, int keys) {
    return new Variety(timing, Features.USUAL, keys, Map.of(), 0, false);
  }

  /** Half of the draws leave the keys to the cues, which choose them to suit each stretch. */
  public static Variety draw(RandomGenerator random) {
    return of(Timing.draw(random), random.nextBoolean() ? 0 : Timing.logUniform(random, 1, 16));
  }

  /** These values with a drawn one for each setting, and with drawn features and extras. */
  public Variety drawing(
      Map<String, List<String>> settings,
      List<String> omissible,
      List<String> extras,
      RandomGenerator random) {
    Map<String, String> drawn = new TreeMap<>();
    new TreeMap<>(settings)
        .forEach((name, values) -> drawn.put(name, values.get(random.nextInt(values.size()))));
    Features chosen = Features.draw(omissible, extras, random);
    return new Variety(timing, chosen, keys, drawn, valueBytes, classArchive);
  }

  public Variety withClassArchive(boolean used) {
    return new Variety(timing, features, keys, tuning, valueBytes, used);
  }

  public Variety withValueBytes(int bytes) {
    return new Variety(timing, features, keys, tuning, bytes, classArchive);
  }

  /** These values with exactly these extras. */
  public Variety withExtras(List<String> extras) {
    Features other = new Features(features.without(), extras);
    return new Variety(timing, other, keys, tuning, valueBytes, classArchive);
  }

  /** Whether the run measures its outages with probes. */
  public boolean probes() {
    return features.chosen().contains(Features.PROBES);
  }

  public Variety withProbes(boolean on) {
    List<String> extras = new ArrayList<>(features.extras());
    extras.remove(Features.PROBES);
    extras.addAll(on ? List.of(Features.PROBES) : List.of());
    return withExtras(extras);
  }

  /** Whether a run that names no values has these. Its extras depend on its client. */
  public boolean usual() {
    return withExtras(List.of()).equals(USUAL);
  }

  /** Only the values that real time can honour. */
  public Variety onRealTime() {
    return new Variety(Timing.USUAL, features, keys, tuning, valueBytes, classArchive);
  }

  /** Only the values that the cluster of this name can honour. */
  public Variety on(String cluster) {
    return cluster.equals("virtual") ? this : onRealTime();
  }

  /** A line for the user about the values that {@link #on} drops; empty if there are none. */
  public String notice(String cluster) {
    return equals(on(cluster))
        ? ""
        : "only --cluster virtual can honour %s; this run has the machine's own timing"
            .formatted(of(timing, 0).text());
  }

  /** The values that differ from the usual ones, by their {@link #NAMES}. */
  public Map<String, String> entries() {
    Map<String, String> unusual = all();
    USUAL.all().forEach(unusual::remove);
    return unusual;
  }

  private Map<String, String> all() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put(LATENCY, timing.latency().least() + "-" + timing.latency().most());
    all.put(SYNC, timing.sync().least() + "-" + timing.sync().most());
    all.put(PREEMPTION, Integer.toString(timing.preemption()));
    all.put(KEYS, Integer.toString(keys));
    all.put(WITH, String.join(",", features.extras()));
    all.put(WITHOUT, String.join(",", features.without()));
    all.put(
        TUNING,
        tuning.entrySet().stream()
            .map(entry -> entry.getKey() + ":" + entry.getValue())
            .collect(Collectors.joining(",")));
    all.put(VALUE_BYTES, Integer.toString(valueBytes));
    all.put(CLASS_ARCHIVE, Boolean.toString(classArchive));
    return all;
  }

  /**
   * These values, overridden by those of the entries that have one of the {@link #NAMES}. Throws
   * {@code IllegalArgumentException} with one line if such an entry is malformed.
   */
  public Variety with(Map<String, String> entries) {
    Variety changed = this;
    for (Map.Entry<String, String> entry : entries.entrySet()) {
      try {
        changed = changed.with(entry.getKey(), entry.getValue());
      } catch (IllegalArgumentException wrong) {
        throw new IllegalArgumentException(
            "%s %s, not '%s'".formatted(entry.getKey(), wrong.getMessage(), entry.getValue()),
            wrong);
      }
    }
    return changed;
  }

  private Variety with(String name, String value) {
    List<String> words = List.of(value.split(",", -1));
    return new Variety(
        new Timing(
            name.equals(LATENCY) ? micros(value) : timing.latency(),
            name.equals(SYNC) ? micros(value) : timing.sync(),
            name.equals(PREEMPTION) ? number(value) : timing.preemption()),
        new Features(
            name.equals(WITHOUT) ? words : features.without(),
            name.equals(WITH) ? words : features.extras()),
        name.equals(KEYS) ? number(value) : keys,
        name.equals(TUNING) ? settings(words) : tuning,
        name.equals(VALUE_BYTES) ? number(value) : valueBytes,
        name.equals(CLASS_ARCHIVE) ? truth(value) : classArchive);
  }

  private static Micros micros(String text) {
    String[] ends = text.split("-", 2);
    return new Micros(number(ends[0]), number(ends[ends.length - 1]));
  }

  private static Map<String, String> settings(List<String> pairs) {
    Map<String, String> settings = new TreeMap<>();
    for (String each : pairs) {
      String[] parts = each.split(":", 2);
      settings.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    return settings;
  }

  private static boolean truth(String text) {
    require(text.matches("true|false"), "must be true or false");
    return text.equals("true");
  }

  /** Any other text yields a number that every bound refuses. */
  private static int number(String text) {
    return text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
  }

  /** The {@link #entries} as lines of a schedule, each with its line break; empty if usual. */
  public String lines() {
    return entries().entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
        .collect(Collectors.joining());
  }

  /** The {@link #entries} in one line, for reports; empty if usual. */
  public String text() {
    return lines().strip().replace("\n", ", ");
  }
}
