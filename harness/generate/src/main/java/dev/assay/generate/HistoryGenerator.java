package dev.assay.generate;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.generate.Interleaving.Place;
import dev.assay.generate.Interleaving.Planting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Generates a history of a model or a workload. */
public final class HistoryGenerator {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  static final long DEADLINE_MILLIS = 20_000;

  private HistoryGenerator() {}

  /** A history's line count, indeterminate operation count, and plants in history order. */
  public record Generated(long lines, int indeterminate, List<Planted> planted) {
    public Generated {
      planted = List.copyOf(planted);
    }
  }

  /**
   * A planted violation, with the indexes of its first and last lines.
   *
   * @param untrue the ids of its operations that did not happen as recorded
   * @param untrueEvents the indexes of its events that did not happen
   */
  public record Planted(
      String name, long firstIndex, long lastIndex, List<Long> untrue, List<Long> untrueEvents) {
    public Planted {
      untrue = List.copyOf(untrue);
      untrueEvents = List.copyOf(untrueEvents);
    }
  }

  /** A history without violations, in memory. */
  public static List<Entry> generate(Subject subject, HistorySettings settings) {
    List<Entry> entries = new ArrayList<>();
    generate(subject, settings, List.of(), entries::add);
    return entries;
  }

  /**
   * Passes a history to {@code sink} in order, with each named plant at a random position.
   *
   * @throws IllegalArgumentException if a plant is unknown; the message lists the known ones
   */
  public static Generated generate(
      Subject subject, HistorySettings settings, List<String> plants, Consumer<Entry> sink) {
    return switch (subject) {
      case GeneratedModel model -> ofModel(model, settings, plants, sink);
      case GeneratedWorkload workload -> ofWorkload(workload, settings, plants, sink);
    };
  }

  private static Generated ofModel(
      GeneratedModel model, HistorySettings settings, List<String> plants, Consumer<Entry> sink) {
    SplittableRandom random = new SplittableRandom(settings.seed());
    List<Place> places = model.places(settings, !plants.isEmpty(), random);
    Supplier<Place> any = () -> places.get(random.nextInt(places.size()));
    Lines lines = new Lines(sink, new Sessions(List.of()));
    Interleaving schedule = new Interleaving(settings, random, places, lines);
    Generated made = schedule.run(plantings(model, settings, plants, random, any));
    schedule.finish();
    return new Generated(lines.count(), made.indeterminate(), made.planted());
  }

  private static List<Planting> plantings(
      Subject subject,
      HistorySettings settings,
      List<String> plants,
      SplittableRandom random,
      Supplier<Place> places) {
    List<Planting> plantings = new ArrayList<>();
    for (String name : plants) {
      Place place = places.get();
      Plant plant = subject.named(name, place.store.plants());
      plantings.add(new Planting(random.nextInt(settings.operations() + 1), plant, place));
    }
    plantings.sort(Comparator.comparingInt(Planting::before));
    return plantings;
  }

  /** Generates a whole run of a workload, with no faults injected. */
  private static Generated ofWorkload(
      GeneratedWorkload workload,
      HistorySettings settings,
      List<String> plants,
      Consumer<Entry> sink) {
    SplittableRandom random = new SplittableRandom(settings.seed());
    Sessions sessions = new Sessions(NODES);
    Store service = workload.service(settings, sessions, random.split());
    Place place = new Place(null, service, settings.hints());
    List<Planting> plantings = plantings(workload, settings, plants, random, () -> place);
    Lines lines = new Lines(sink, sessions);
    Interleaving schedule = new Interleaving(settings, random, List.of(place), lines);
    Map<String, Object> run = new LinkedHashMap<>();
    run.put("workload", workload.word());
    run.put("kinds", workload.kinds);
    run.put("faults", List.of());
    run.put("nodes", NODES);
    run.put("concurrency", (long) settings.clients());
    run.put("seed", settings.seed());
    lines.event(Events.RUN, run);
    lines.event(Events.PHASE, "main");
    Generated made = schedule.run(plantings);
    lines.event(Events.HEALED, Map.of("deadlineMillis", DEADLINE_MILLIS));
    lines.event(Events.SERVING, Map.of("millis", 1L));
    lines.event(Events.PHASE, Events.FINAL);
    schedule.finish();
    lines.event(Events.END, Map.of("entries", lines.count()));
    return new Generated(lines.count(), made.indeterminate(), made.planted());
  }
}
