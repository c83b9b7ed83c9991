package dev.assay.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Trials;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReducerTest {
  private static final long SECOND = 1_000_000_000;
  private final List<ShrinkCandidate> tried = new CopyOnWriteArrayList<>();
  private boolean repeated;

  private static PlannedFault fault(int id, String kind, int atSeconds) {
    return new PlannedFault(id, kind, atSeconds * SECOND, 2 * SECOND, Map.of("size", 1L));
  }

  private static ShrinkCandidate original() {
    RunSpec spec = RunSpec.of("reference").withWorkload("set").withSeed(7);
    return new ShrinkCandidate(
        spec,
        List.of(
            fault(0, "kill", 2),
            fault(1, "pause", 6),
            fault(2, "delay", 10),
            fault(3, "reset", 15),
            fault(4, "partition", 20),
            fault(5, "restart", 26)));
  }

  private static boolean has(ShrinkCandidate form, String kind) {
    return form.plan().stream().anyMatch(fault -> fault.kind().equals(kind));
  }

  /** A system that fails under some condition, and answers 100 operations a second at most. */
  private Reducer shrink(
      ShrinkCandidate original, Predicate<ShrinkCandidate> fails, long shownMillis, int budget)
      throws IOException, InterruptedException {
    Entry operation = Entry.line(0, EntryType.INVOKE, new Actor.Client(0), "add", 1L);
    List<Entry> evidence = List.of(operation.withTime(shownMillis * 1_000_000));
    Oracle oracle =
        new Oracle() {
          @Override
          public Optional<Failure> run(ShrinkAttempt variant) {
            ShrinkCandidate form = variant.candidate();
            tried.add(form);
            double rate = form.spec().rate() == 0 ? 100 : Math.min(100, form.spec().rate());
            int operations = (int) (rate * form.spec().timeLimitMillis() / 1_000);
            List<Entry> history = Collections.nCopies(operations, operation);
            return Optional.of(new Failure(variant, history, evidence))
                .filter(_ -> fails.test(form));
          }

          @Override
          public int attempts(ShrinkAttempt variant, Failure best) {
            return 2;
          }

          @Override
          public void adopted(Failure best) {
            repeated = true;
          }
        };
    // Each run takes one nanosecond of the budget.
    Trials trials = new Trials(1, Duration.ofNanos(budget), tried::size);
    Failure first = new Failure(new ShrinkAttempt(original), List.of(), List.of());
    Reducer reducer = new Reducer(first, false, oracle, trials);
    repeated = false;
    reducer.reduce(Passes.GUESSES, Passes.USUAL);
    return reducer;
  }

  private Reducer shrink(Predicate<ShrinkCandidate> fails, long shownMillis)
      throws IOException, InterruptedException {
    return shrink(original(), fails, shownMillis, Integer.MAX_VALUE);
  }

  /** The ids that are left of {@code size} faults. */
  private List<Integer> left(int size, List<Integer> needed)
      throws IOException, InterruptedException {
    tried.clear();
    List<PlannedFault> plan =
        IntStream.range(0, size).mapToObj(id -> fault(id, "kill", 1)).toList();
    ShrinkCandidate original = new ShrinkCandidate(original().spec(), plan);
    return ids(
        shrink(original, form -> ids(form).containsAll(needed), 0, Integer.MAX_VALUE).candidate());
  }

  private static List<Integer> ids(ShrinkCandidate form) {
    return form.plan().stream().map(PlannedFault::id).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7, 8, 20})
  void oneFaultIsFoundInFewSteps(int size) throws IOException, InterruptedException {
    for (int needed = 0; needed < size; needed++) {
      assertThat(left(size, List.of(needed))).containsExactly(needed);
      assertThat(
              tried.stream()
                  .map(ReducerTest::ids)
                  .distinct()
                  .filter(ids -> !ids.isEmpty() && ids.size() < size))
          .hasSizeLessThanOrEqualTo(12);
    }
  }

  @Test
  void everyPairOfFaultsIsFound() throws IOException, InterruptedException {
    for (int first = 0; first < 9; first++) {
      for (int second = first + 1; second < 9; second++) {
        assertThat(left(9, List.of(first, second))).containsExactly(first, second);
      }
    }
  }

  @Test
  void faultsThatAreAllNeededStay() throws IOException, InterruptedException {
    assertThat(left(6, List.of(0, 1, 2, 3, 4, 5))).hasSize(6);
  }

  @Test
  void shrinksToOneFaultOneClientAndTheTimeTheyNeed() throws IOException, InterruptedException {
    Reducer shrunk = shrink(form -> has(form, "reset"), 0);
    ShrinkCandidate small = shrunk.candidate();
    assertThat(repeated).isTrue();
    assertThat(shrunk.runs()).isEqualTo(tried.size());
    assertThat(tried.getFirst()).isEqualTo(original());
    assertThat(small.plan()).containsExactly(fault(3, "reset", 1));
    assertThat(small.spec().faults()).containsExactly("reset");
    assertThat(small.spec().concurrency()).isEqualTo(1);
    assertThat(small.spec().timeLimitMillis()).isEqualTo(4_000);
    assertThat(small.spec().rate()).isEqualTo(1);
  }

  @Test
  void partsNeededForTheFailureAreKept() throws IOException, InterruptedException {
    ShrinkCandidate small =
        shrink(
                form ->
                    has(form, "kill")
                        && has(form, "partition")
                        && form.spec().concurrency() >= 4
                        && (form.spec().rate() == 0 || form.spec().rate() >= 20),
                0)
            .candidate();
    assertThat(small.plan()).extracting(PlannedFault::kind).containsExactly("kill", "partition");
    assertThat(small.spec().concurrency()).isEqualTo(4);
    assertThat(small.spec().rate()).isEqualTo(33);
    assertThat(small.lastFaultMillis()).isLessThan(small.spec().timeLimitMillis());
  }

  @Test
  void aRunThatNeedsNoFaultLosesThemAll() throws IOException, InterruptedException {
    ShrinkCandidate small = shrink(_ -> true, 0).candidate();
    assertThat(small.plan()).isEmpty();
    assertThat(small.spec().timeLimitMillis()).isEqualTo(1_000);
  }

  @Test
  void thePartAfterTheFailureIsRemovedFirst() throws IOException, InterruptedException {
    shrink(form -> has(form, "kill") && has(form, "pause"), 9_000);
    assertThat(tried.get(1).plan()).extracting(PlannedFault::kind).containsExactly("kill", "pause");
    assertThat(tried.get(1).spec().timeLimitMillis()).isEqualTo(14_000);
  }

  @Test
  void aCandidateThatFailsIntermittentlyIsRetried() throws IOException, InterruptedException {
    ShrinkCandidate small =
        shrink(form -> Collections.frequency(tried, form) == 2 && has(form, "delay"), 0)
            .candidate();
    assertThat(small.plan()).extracting(PlannedFault::kind).containsExactly("delay");
  }

  @Test
  void aRunThatDoesNotFailAgainIsTriedAsOftenAsAsked() throws IOException, InterruptedException {
    shrink(_ -> false, 0);
    assertThat(repeated).isFalse();
    assertThat(tried).containsExactly(original(), original());
  }

  @Test
  void whenTheTimeIsOverTheSmallestSoFarIsTheResult() throws IOException, InterruptedException {
    Reducer shrunk = shrink(original(), form -> has(form, "reset"), 0, 4);
    assertThat(shrunk.runs()).isEqualTo(4);
    assertThat(shrunk.candidate().plan().size()).isLessThan(6);
    Reducer none = shrink(original(), _ -> true, 0, 0);
    assertThat(repeated).isTrue();
    assertThat(none.candidate()).isEqualTo(original());
    assertThat(none.runs()).isEqualTo(1);
  }

  @Test
  void aCandidateThatPassedIsNotRetried() throws IOException, InterruptedException {
    shrink(form -> has(form, "reset") && form.spec().concurrency() >= 3, 0);
    assertThat(tried)
        .allSatisfy(
            form -> assertThat(tried.stream().filter(form::equals).count()).isLessThanOrEqualTo(2));
  }

  @Test
  void anUnnamedShapeMatchesAnyViolationOfItsGuarantee() {
    String unnamed = "linearizable: non-linearizable";
    assertThat(Wanted.isSame("linearizable: stale-read", unnamed)).isTrue();
    assertThat(Wanted.isSame("progress: no-progress", unnamed)).isFalse();
    assertThat(Wanted.isSame(unnamed, "linearizable: stale-read")).isFalse();
  }
}
