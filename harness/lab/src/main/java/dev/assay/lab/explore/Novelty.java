package dev.assay.lab.explore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The pairs of successive events that the search has seen, and the places where the rarest first
 * appeared. A trial can return to such a place, because its seed and script repeat it.
 */
final class Novelty {
  private static final int MOST_PAIRS = 200_000;
  private static final int MOST_PLACES = 2_000;

  /** A pair that this many trials have reached is not worth a return. */
  private static final int COMMON = 4;

  /** Novelty is rising while the last quarter of the trials adds this share, in percent. */
  private static final int RISING_PERCENT = 5;

  /** In how many trials each pair has occurred. */
  private final Map<Integer, Integer> trialsWith = new HashMap<>();

  private final List<Place> places = new ArrayList<>();

  /** The number of known pairs after each trial. */
  private final List<Integer> growth = new ArrayList<>();

  /** Where a trial has seen something new. */
  static final class Place {
    final Script script;
    final Trace.Sighting sighting;
    private int visits;

    private Place(Script script, Trace.Sighting sighting) {
      this.script = script;
      this.sighting = sighting;
    }
  }

  /** Returns the sightings that are new, or still rare enough to matter for {@link #draw}. */
  List<Trace.Sighting> add(Script script, List<Trace.Sighting> sightings, boolean returnable) {
    Set<Integer> steps = new HashSet<>();
    List<Trace.Sighting> rare = new ArrayList<>();
    for (Trace.Sighting each : sightings) {
      int before = trialsWith.getOrDefault(each.hash(), 0);
      if (before < COMMON && trialsWith.size() < MOST_PAIRS) {
        trialsWith.put(each.hash(), before + 1);
        rare.add(each);
        if (before == 0
            && returnable
            && each.step() > 0
            && each.event() > 0
            && steps.add(each.step())) {
          places.add(new Place(script, each));
        }
      }
    }
    places.removeIf(place -> trialsWith.getOrDefault(place.sighting.hash(), 0) >= COMMON);
    places.subList(0, Math.max(0, places.size() - MOST_PLACES)).clear();
    growth.add(trialsWith.size());
    return rare;
  }

  /** Draws a place. It prefers those that few trials reach, and that a short prefix leads to. */
  Optional<Place> draw(Predicate<Script> allowed, RandomGenerator random) {
    Place best = null;
    double least = Double.MAX_VALUE;
    for (Place place : places) {
      double against = trialsWith.getOrDefault(place.sighting.hash(), 1) + place.visits;
      double key = random.nextExponential() * against * against * place.sighting.step();
      if (key < least && allowed.test(place.script)) {
        least = key;
        best = place;
      }
    }
    return Optional.ofNullable(best);
  }

  /** Notes a trial, which may return to some places. */
  void visited(Script script) {
    for (Place place : places) {
      int step = place.sighting.step();
      if (Objects.equals(place.script.seed(), script.seed())
          && script.steps().size() > step
          && !script.steps().get(step).equals(place.script.steps().get(step))) {
        place.visits++;
      }
    }
  }

  /** Two sentences for the user. */
  String note() {
    int all = trialsWith.size();
    String reached =
        String.format(Locale.ROOT, "They reached %,d pairs of successive events. ", all);
    if (growth.size() < 4) {
      return reached + "That is too few trials to see a trend, so a longer search should pay.";
    }
    int percent = 100 * (all - growth.get(growth.size() * 3 / 4 - 1)) / Math.max(1, all);
    return reached
        + "The last quarter of these trials added %d %% of them, so %s."
            .formatted(
                percent,
                percent >= RISING_PERCENT
                    ? "novelty is still rising, and a longer search should pay"
                    : "novelty has levelled off, and a longer search would mostly try new"
                        + " combinations");
  }
}
