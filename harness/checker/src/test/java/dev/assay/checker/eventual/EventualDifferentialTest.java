package dev.assay.checker.eventual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.play.Histories;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.play.Recording;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checkers agree with {@link SlowReferences} on small histories with arbitrary results. */
class EventualDifferentialTest {
  private static final int HISTORIES = Histories.count(3_000);
  private static final List<EntryType> ENDS =
      List.of(EntryType.OK, EntryType.OK, EntryType.OK, EntryType.FAIL, EntryType.INFO);

  /** An operation, with its argument and its result if it succeeds. */
  private record Step(String f, @Nullable Object asked, @Nullable Object result) {}

  /** Overlapping operations, each of a process of its own. */
  private static Recording record(SplittableRandom random, int most, IntFunction<Step> draw) {
    Recording recording = new Recording();
    List<Runnable> open = new ArrayList<>();
    int count = 1 + random.nextInt(most);
    for (int begun = 0; begun < count || !open.isEmpty(); ) {
      if (begun < count && (open.isEmpty() || random.nextBoolean())) {
        int process = begun++;
        Step step = draw.apply(process);
        EntryType end = ENDS.get(random.nextInt(ENDS.size()));
        Object value = end == EntryType.OK && step.result != null ? step.result : step.asked;
        recording.client(EntryType.INVOKE, process, null, step.f, null, step.asked);
        open.add(() -> recording.client(end, process, null, step.f, null, value));
      } else {
        open.remove(random.nextInt(open.size())).run();
      }
    }
    return recording;
  }

  private static Guarantee check(Checker checker, List<Entry> history) {
    return checker.check(history, Limits.DEFAULT).getFirst();
  }

  /** Compares the verdicts, and demands that all three occur. */
  private static void compare(
      Checker checker,
      Function<SplittableRandom, Recording> histories,
      Function<List<Entry>, Verdict> reference) {
    Set<Verdict> seen = EnumSet.noneOf(Verdict.class);
    for (int seed = 0; seed < HISTORIES; seed++) {
      List<Entry> history = histories.apply(new SplittableRandom(seed)).entries();
      Guarantee checked = check(checker, history);
      int shown = seed;
      assertThat(checked.verdict())
          .as(() -> "seed %d: %s%s".formatted(shown, checked.reason(), Recording.text(history)))
          .isEqualTo(reference.apply(history));
      assertThat(checked.evidence().isEmpty()).isEqualTo(checked.verdict() != Verdict.INVALID);
      seen.add(checked.verdict());
    }
    assertThat(seen).hasSize(3);
  }

  private static Recording set(SplittableRandom random) {
    return record(
        random,
        12,
        n -> {
          var shown = LongStream.range(0, n + 3).filter(_ -> random.nextInt(5) > 0).boxed();
          return random.nextInt(3) == 0
              ? new Step("add", n, null)
              : new Step("read", null, shown.toList());
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void setFullHasTheVerdictOfItsDefinition(boolean failOnStale) {
    compare(
        new SetFullChecker(false, failOnStale),
        EventualDifferentialTest::set,
        history -> {
          List<String> outcomes = SlowReferences.setOutcomes(Operations.ofClients(history));
          if (outcomes.contains("lost") || (failOnStale && outcomes.contains("stale"))) {
            return Verdict.INVALID;
          }
          return outcomes.stream().allMatch("never-read"::equals) ? Verdict.UNKNOWN : Verdict.VALID;
        });
  }

  @Test
  void setFullCountsEachOutcome() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      List<Entry> history = set(new SplittableRandom(seed)).entries();
      List<String> outcomes = SlowReferences.setOutcomes(Operations.ofClients(history));
      Guarantee checked = check(new SetFullChecker(false, false), history);
      if (checked.verdict() != Verdict.UNKNOWN) {
        for (String outcome : List.of("lost", "stale", "never-read")) {
          assertThat(checked.details().getOrDefault(outcome, 0L))
              .as("seed %d: %s", seed, outcome)
              .isEqualTo((long) Collections.frequency(outcomes, outcome));
        }
      }
    }
  }

  /** Too rare for the random histories: two long reads disagree, and a later one ends early. */
  @Test
  void aReadThatEndsBeforeAnAddDoesNotHideEarlierReads() {
    List<Entry> history =
        HistoryTable.of(
            """
            0 - invoke add - 0
            0 - ok add - 0
            1 - invoke read -
            2 - invoke read -
            3 - invoke read -
            3 - ok read - [0]
            0 - invoke add - 1
            1 - ok read - [0,1]
            2 - ok read - [0]
            """);
    assertThat(SlowReferences.setOutcomes(Operations.ofClients(history)))
        .containsExactly("stable", "never-read");
    assertThat(check(new SetFullChecker(false, false), history).details())
        .containsEntry("never-read", 1L);
  }

  @Test
  void totalQueueHasTheVerdictOfItsDefinition() {
    compare(
        new TotalQueueChecker(false),
        random ->
            record(
                random,
                10,
                _ ->
                    switch (random.nextInt(5)) {
                      case 0, 1 -> new Step("enqueue", random.nextInt(2), null);
                      case 2 -> new Step("dequeue", null, random.nextInt(2));
                      default -> new Step("dequeue", null, Nil.NIL);
                    }),
        history -> SlowReferences.queue(Operations.ofClients(history)));
  }

  @Test
  void pnCounterAcceptsExactlyThePossibleSums() {
    compare(
        new PnCounterChecker(),
        random -> {
          Recording recording =
              record(
                  random,
                  25,
                  _ -> new Step("add", List.of(-2, 2, 3, 7).get(random.nextInt(4)), null));
          List<Long> sums =
              List.copyOf(SlowReferences.sums(Operations.ofClients(recording.entries())));
          long value = sums.get(random.nextInt(sums.size())) + random.nextInt(-2, 3);
          recording.pass(10_000);
          recording.client(EntryType.INVOKE, 99, null, "read", null, null);
          recording.client(EntryType.OK, 99, null, "read", null, value);
          return recording;
        },
        history -> {
          if (!SlowReferences.sums(Operations.ofClients(history))
              .contains(Values.number(history.getLast()))) {
            return Verdict.INVALID;
          }
          long successes = history.stream().filter(line -> line.type() == EntryType.OK).count();
          return successes > 1 ? Verdict.VALID : Verdict.UNKNOWN;
        });
  }

  @Test
  void uniqueIdsHasTheVerdictOfItsDefinition() {
    compare(
        new UniqueIdsChecker(),
        random -> record(random, 8, _ -> new Step("generate", null, List.of(random.nextInt(9)))),
        history -> SlowReferences.ids(Operations.ofClients(history)));
  }
}
