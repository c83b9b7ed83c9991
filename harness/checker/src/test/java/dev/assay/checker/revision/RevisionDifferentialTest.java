package dev.assay.checker.revision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Values;
import dev.assay.checker.play.Histories;
import dev.assay.checker.play.Recording;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the checker with {@link SlowRevisions} on random histories. */
@Tag("judges")
class RevisionDifferentialTest {
  private static final int ANOMALIES = 22;

  /** The anomalies that the checker shows. */
  private static Set<String> anomalies(List<Entry> history) {
    List<Guarantee> results = new RevisionChecker().check(history, Limits.DEFAULT);
    assertThat(results.getFirst().reason()).doesNotContain("cannot be checked");
    return results.stream()
        .filter(it -> it.verdict() == Verdict.INVALID)
        .map(it -> String.valueOf(it.anomaly()))
        .collect(Collectors.toSet());
  }

  @Test
  void theHistoriesOfACorrectStoreAreValid() {
    for (int seed = 0; seed < Histories.count(1_500); seed++) {
      List<Entry> history = new RandomRevisions(new SplittableRandom(seed), seed % 8, false).play();
      assertThat(anomalies(history)).as("seed %d: %s", seed, Recording.text(history)).isEmpty();
      assertThat(seed % 8 > 3 || new SlowRevisions(history).valid()).as("seed %d", seed).isTrue();
    }
  }

  @Test
  void ifAllOutcomesAreKnownTheCheckerAgreesWithTheReference() {
    Set<String> covered = new TreeSet<>();
    for (int seed = 0; seed < Histories.count(6_000); seed++) {
      List<Entry> history = spoiled(new SplittableRandom(seed), 0);
      Set<String> found = anomalies(history);
      covered.addAll(found);
      assertThat(found.isEmpty())
          .as("seed %d: %s%s", seed, found, Recording.text(history))
          .isEqualTo(new SlowRevisions(history).valid());
    }
    assertThat(covered).hasSize(ANOMALIES);
  }

  @Test
  void withUnknownOutcomesEveryViolationIsRealAndFewAreMissed() {
    int invalid = 0;
    int missed = 0;
    for (int seed = 0; seed < Histories.count(2_000); seed++) {
      List<Entry> history = spoiled(new SplittableRandom(seed), 1 + seed % 3);
      Set<String> found = anomalies(history);
      if (new SlowRevisions(history).valid()) {
        assertThat(found).as("seed %d: %s", seed, Recording.text(history)).isEmpty();
      } else {
        invalid++;
        missed += found.isEmpty() ? 1 : 0;
      }
    }
    assertThat(missed).isLessThan(invalid / 20);
  }

  /** Comes from a careless store, or has one line changed. */
  private static List<Entry> spoiled(RandomGenerator random, int mostUnknown) {
    boolean careless = random.nextInt(4) == 0;
    List<Entry> history =
        new ArrayList<>(new RandomRevisions(random, mostUnknown, careless).play());
    List<Entry> answers =
        history.stream()
            .filter(it -> it.type() == EntryType.OK || it.f().equals(RevisionChecker.RESPONSE))
            .filter(it -> !Values.map(it).containsKey("closed"))
            .toList();
    if (!careless && !answers.isEmpty()) {
      Entry line = answers.get(random.nextInt(answers.size()));
      history.remove((int) line.index());
      history.addAll((int) line.index(), spoiled(line, random));
    }
    return Recording.renumbered(history);
  }

  private static List<Entry> spoiled(Entry line, RandomGenerator random) {
    Map<Object, Object> fields = new TreeMap<>(Values.map(line));
    if (line.type() == EntryType.OK && random.nextInt(6) == 0) {
      return List.of(line.withType(EntryType.FAIL));
    }
    if (fields.get("events") instanceof List<?> events && random.nextInt(3) == 0) {
      int cut = random.nextInt(events.size());
      Entry first = with(line, "events", events.subList(0, cut));
      Entry second = with(line, "events", events.subList(cut, events.size()));
      Entry notice =
          line.withValue(
              Map.of(
                  "watch",
                  Values.number(line, "watch"),
                  "progress",
                  ((List<?>) events.getLast()).getLast()));
      Entry end = line.withValue(Map.of("watch", Values.number(line, "watch"), "cancelled", true));
      return List.of(
              List.of(first, end, second),
              List.of(first),
              List.of(second),
              List.of(first, second),
              List.of(second, first),
              List.of(first, notice, second))
          .get(random.nextInt(6));
    }
    fields.keySet().removeAll(Set.of("watch", "succeeded"));
    Object name = List.copyOf(fields.keySet()).get(random.nextInt(fields.size()));
    return List.of(
        with(line, name, changed(fields.getOrDefault(name, 0L), name.equals("results"), random)));
  }

  private static Entry with(Entry line, Object name, Object value) {
    Map<Object, Object> fields = new TreeMap<>(Values.map(line));
    fields.put(name, value);
    return line.withValue(fields);
  }

  /** A list that is {@code fixed} keeps its length and order. */
  private static Object changed(Object value, boolean fixed, RandomGenerator random) {
    return switch (value) {
      case Long number ->
          Math.max(1, number + (random.nextBoolean() ? 1 : -1) * random.nextLong(1, 4));
      case Boolean truth -> !truth;
      case String key -> key.equals("a0") ? "b0" : "a0";
      case List<?> list when !list.isEmpty() -> {
        List<Object> copy = new ArrayList<>(list);
        int at = random.nextInt(copy.size());
        switch (fixed || list.getFirst() instanceof String ? 0 : random.nextInt(4)) {
          case 0 -> copy.set(at, changed(copy.get(at), false, random));
          case 1 -> copy.remove(at);
          case 2 -> copy.add(copy.get(at));
          default -> copy.add(copy.remove(at));
        }
        yield copy;
      }
      default -> value;
    };
  }
}
