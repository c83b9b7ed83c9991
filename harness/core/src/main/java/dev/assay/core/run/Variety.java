package dev.assay.core.run;

import static dev.assay.core.run.Arguments.require;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The conditions of a run that a search draws anew for each trial. Only virtual time honours the
 * first three. Files store the values that differ from {@link #USUAL} as {@link #entries}.
 *
 * @param latency how long a packet between two nodes takes
 * @param sync how long a sync takes
 * @param preemption a thread is preempted at one in this many system calls, on average
 * @param keys how many keys the clients use at once, if the workload has a {@code keyRead}; with 0,
 *     the workload and the cues decide
 * @param without the features of the workload that the run omits
 * @param tuning settings of the nodes. Only those count that the system {@linkplain
 *     dev.assay.core.system.Abilities.Tunable lets a search vary}, and that the user has not set.
 * @param valueBytes the largest size to which values are {@linkplain Padding padded}; 0 for none
 * @param extras the features of the workload that are off unless they are named here, and not in
 *     {@code without}. Runs of earlier releases thus have none.
 * @param classArchive whether nodes on virtual time start their JVMs from a class-data archive
 */
public record Variety(
    Micros latency,
    Micros sync,
    int preemption,
    int keys,
    List<String> without,
    Map<String, String> tuning,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        int valueBytes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> extras,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean classArchive) {
  public static final Variety USUAL =
      new Variety(new Micros(100, 300), new Micros(200, 1_000), 16, 0);

  private static final String LATENCY = "latencyMicros";
  private static final String SYNC = "syncMicros";
  private static final String PREEMPTION = "preemption";
  private static final String KEYS = "keys";
  public static final String WITHOUT = "without";
  public static final String WITH = "with";
  private static final String CLASS_ARCHIVE = "classArchive";
  public static final String TUNING = "tuning";
  public static final String VALUE_BYTES = "valueBytes";

  /** The form of a feature, and of a setting's name or value. */
  public static final String WORD = "[\\w.-]{1,100}";

  /** The names of the {@link #entries}. */
  public static final List<String> NAMES =
      List.of(LATENCY, SYNC, PREEMPTION, KEYS, WITHOUT, TUNING, VALUE_BYTES, WITH, CLASS_ARCHIVE);

  /** The nodes stall for 50 µs while a fault is injected at an event, which must come first. */
  private static final int LEAST_MICROS = 60;

  private static final int MOST_MICROS = 100_000;
  private static final int MOST_PREEMPTION = 1_000;
  private static final int MOST_KEYS = 100;

  /**
   * An election of two round trips and a dozen syncs then takes at most 56 ms, and so fits into an
   * election timeout of 100 ms.
   */
  private static final int MOST_DRAWN_LATENCY = 2_000;

  private static final int MOST_DRAWN_SYNC = 4_000;

  /** A range of durations in microseconds, from which each is drawn uniformly. */
  public record Micros(int least, int most) {
    public Micros {
      require(
          LEAST_MICROS <= least && least <= most && most <= MOST_MICROS,
          "must be LEAST-MOST, within %d-%d".formatted(LEAST_MICROS, MOST_MICROS));
    }

    public long nanos(RandomGenerator random) {
      return least == most ? least * 1_000L : random.nextLong(least * 1_000L, most * 1_000L);
    }

    /** The ends differ by a factor of 2 to 16, so the mean is at most three quarters of the top. */
    private static Micros draw(RandomGenerator random, int limit) {
      int most = logUniform(random, 2 * LEAST_MICROS, limit);
      return new Micros(Math.max(LEAST_MICROS, most / logUniform(random, 2, 16)), most);
    }

    private static Micros parse(String text) {
      String[] ends = text.split("-", 2);
      return new Micros(number(ends[0]), number(ends[ends.length - 1]));
    }

    private String text() {
      return least + "-" + most;
    }
  }

  public Variety {
    require(
        preemption >= 1 && preemption <= MOST_PREEMPTION,
        "must be a number from 1 to " + MOST_PREEMPTION);
    require(keys >= 0 && keys <= MOST_KEYS, "must be a number from 0 to " + MOST_KEYS);
    require(
        valueBytes >= 0 && valueBytes <= Padding.MAX_BYTES,
        "must be a number from 0 to " + Padding.MAX_BYTES);
    // Older journals lack these.
    extras = List.copyOf(Objects.requireNonNullElse(extras, List.of()));
    without = List.copyOf(Objects.requireNonNullElse(without, List.of()));
    tuning =
        Collections.unmodifiableMap(new TreeMap<>(Objects.requireNonNullElse(tuning, Map.of())));
    require(without.stream().allMatch(it -> it.matches(WORD)), "must be FEATURE,FEATURE");
    require(extras.stream().allMatch(it -> it.matches(WORD)), "must be FEATURE,FEATURE");
    tuning.forEach((name, value) ->
        require(name.matches(WORD) && value.matches(WORD), "must be NAME:VALUE,NAME:VALUE"));
  }

  public Variety(Micros latency, Micros sync, int preemption, int keys) {
    this(latency, sync, preemption, keys, List.of(), Map.of(), 0, List.of(), false);
  }

  public Variety withClassArchive(boolean used) {
    return with(CLASS_ARCHIVE, Boolean.toString(used));
  }

  public Variety withValueBytes(int bytes) {
    return new Variety(
        latency, sync, preemption, keys, without, tuning, bytes, extras, classArchive);
  }

  /** These values with exactly these extras. */
  public Variety withExtras(List<String> others) {
    return new Variety(
        latency, sync, preemption, keys, without, tuning, valueBytes, others, classArchive);
  }

  /** The extras that are on. */
  public List<String> chosen() {
    return extras.stream().filter(each -> !without.contains(each)).toList();
  }

  /** Whether a run that names no values has these. Its extras depend on its client. */
  public boolean usual() {
    return withExtras(List.of()).equals(USUAL);
  }

  /** Chooses each of these extras two times in three. */
  public Variety drawingExtras(List<String> offered, RandomGenerator random) {
    return withExtras(offered.stream().filter(_ -> random.nextInt(3) > 0).toList());
  }

  /** Omits each of these features half of the time, and draws one value for each setting. */
  public Variety drawing(
      List<String> features, Map<String, List<String>> settings, RandomGenerator random) {
    Map<String, String> drawn = new TreeMap<>();
    new TreeMap<>(settings)
        .forEach((name, values) -> drawn.put(name, values.get(random.nextInt(values.size()))));
    List<String> omitted = features.stream().filter(_ -> random.nextBoolean()).toList();
    return new Variety(
        latency, sync, preemption, keys, omitted, drawn, valueBytes, extras, classArchive);
  }

  /**
   * Draws each value by itself, so syncs may be much slower than messages, or much faster. Half of
   * the draws leave the keys to the cues, which choose them to suit each stretch.
   */
  public static Variety draw(RandomGenerator random) {
    return new Variety(
        Micros.draw(random, MOST_DRAWN_LATENCY),
        Micros.draw(random, MOST_DRAWN_SYNC),
        logUniform(random, 2, 64),
        random.nextBoolean() ? 0 : logUniform(random, 1, 16));
  }

  /** Includes both ends. */
  private static int logUniform(RandomGenerator random, int least, int most) {
    return Math.min(
        most, (int) (least * StrictMath.pow((most + 1.0) / least, random.nextDouble())));
  }

  /** Only the values that real time can honour. */
  public Variety onRealTime() {
    return new Variety(
        USUAL.latency,
        USUAL.sync,
        USUAL.preemption,
        keys,
        without,
        tuning,
        valueBytes,
        extras,
        classArchive);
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
            .formatted(new Variety(latency, sync, preemption, USUAL.keys).text());
  }

  /** The values that differ from the usual ones, by their {@link #NAMES}. */
  public Map<String, String> entries() {
    Map<String, String> unusual = all();
    USUAL.all().forEach(unusual::remove);
    return unusual;
  }

  private Map<String, String> all() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put(LATENCY, latency.text());
    all.put(SYNC, sync.text());
    all.put(PREEMPTION, Integer.toString(preemption));
    all.put(KEYS, Integer.toString(keys));
    all.put(WITH, String.join(",", extras));
    all.put(WITHOUT, String.join(",", without));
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
    return new Variety(
        name.equals(LATENCY) ? Micros.parse(value) : latency,
        name.equals(SYNC) ? Micros.parse(value) : sync,
        name.equals(PREEMPTION) ? number(value) : preemption,
        name.equals(KEYS) ? number(value) : keys,
        name.equals(WITHOUT) ? List.of(value.split(",", -1)) : without,
        name.equals(TUNING) ? settings(value) : tuning,
        name.equals(VALUE_BYTES) ? number(value) : valueBytes,
        name.equals(WITH) ? List.of(value.split(",", -1)) : extras,
        name.equals(CLASS_ARCHIVE) ? truth(value) : classArchive);
  }

  private static Map<String, String> settings(String text) {
    Map<String, String> settings = new TreeMap<>();
    for (String each : text.split(",", -1)) {
      String[] parts = each.split(":", 2);
      settings.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    return settings;
  }

  /** Any other text yields a number that every bound refuses. */
  private static boolean truth(String text) {
    require(text.matches("true|false"), "must be true or false");
    return text.equals("true");
  }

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
