package dev.assay.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.play.Histories;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.generate.GeneratedModel;
import dev.assay.generate.GeneratedWorkload;
import dev.assay.generate.HistoryGenerator;
import dev.assay.generate.HistorySettings;
import dev.assay.generate.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every checker shows the earliest of several violations. */
@Tag("judges")
class EarliestViolationTest {
  private static final long SEED = 20_270_101;

  /** As {@code assay check} without {@code --all-keys}. */
  private static final Limits FIRST_KEY = new Limits(600_000, 1 << 28, false, true);

  private static final Limits VERDICT_ONLY = new Limits(600_000, 1 << 28, false, false);

  /** A prefix of these histories can look wrong merely because it has no final reads. */
  private static final Set<String> NEED_THE_END =
      Set.of("set-full", "total-queue", "pn-counter", "kafka");

  /** Later lines settle what these models' open operations had done, as in most workloads. */
  private static final Set<String> HINDSIGHT =
      Set.of("list-append", "rw-register", "queue", "unordered-queue");

  static Stream<Subject> subjects() {
    return Stream.concat(Stream.of(GeneratedModel.values()), Stream.of(GeneratedWorkload.values()));
  }

  static Stream<Subject> subjectsWithPrefixes() {
    return subjects().filter(each -> !NEED_THE_END.contains(each.word()));
  }

  private static List<Checker> checkers(Subject subject) {
    return switch (subject) {
      case GeneratedModel model ->
          List.of(
              ModelCheckers.of(
                      model.word(),
                      FailedOps.CONSTRAIN,
                      NilReads.ABSENT,
                      Consistency.STRICT_SERIALIZABLE)
                  .orElseThrow());
      case GeneratedWorkload workload -> WorkloadCheckers.ofData(workload.word()).orElseThrow();
    };
  }

  /** The result that a reader sees first. */
  private static Guarantee shown(Subject subject, List<Entry> history, Limits limits) {
    return ReportOrder.of(Judge.judge(history, checkers(subject), limits).guarantees()).getFirst();
  }

  private static HistorySettings settings(long seed, int operations) {
    return HistorySettings.of(seed, operations, 4, (int) (seed % 3))
        .withKeys(seed % 2 == 0 ? 3 : 0);
  }

  @ParameterizedTest
  @MethodSource("subjectsWithPrefixes")
  void theFirstOfSeveralPlantedViolationsIsShown(Subject subject) {
    List<String> names = List.copyOf(subject.plants().keySet());
    for (long seed = SEED; seed < SEED + Histories.count(20); seed++) {
      List<String> plants = new Random(seed).ints(4, 0, names.size()).mapToObj(names::get).toList();
      List<Entry> history = new ArrayList<>();
      HistoryGenerator.Planted first =
          HistoryGenerator.generate(subject, settings(seed, 60), plants, history::add)
              .planted()
              .getFirst();
      Guarantee shown = shown(subject, history, seed % 4 < 2 ? FIRST_KEY : Limits.DEFAULT);
      String as = "seed %d, %s: %s".formatted(seed, first, shown.reason());
      assertThat(Earliest.index(shown)).as(as).isBetween(first.firstIndex(), first.lastIndex());
      assertThat(shown.evidence())
          .as(as)
          .anyMatch(
              line -> line.index() >= first.firstIndex() && line.index() <= first.lastIndex());
    }
  }

  @ParameterizedTest
  @MethodSource("subjectsWithPrefixes")
  void noShorterPrefixOfAHistoryWithWrongResultsIsInvalid(Subject subject) {
    int invalid = 0;
    for (long seed = SEED; seed < SEED + Histories.count(40); seed++) {
      List<Entry> history = withWrongResults(subject, seed);
      Guarantee shown = shown(subject, history, seed % 4 < 2 ? FIRST_KEY : Limits.DEFAULT);
      if (shown.verdict() != Verdict.INVALID) {
        continue;
      }
      invalid++;
      long oracle = shortestInvalidPrefix(subject, history);
      var index =
          assertThat(Earliest.index(shown))
              .as("seed %d: %s", seed, shown.story())
              .isLessThanOrEqualTo(oracle);
      if (subject instanceof GeneratedModel && !HINDSIGHT.contains(subject.word())) {
        index.isEqualTo(oracle);
      }
    }
    assertThat(invalid).as("invalid histories").isPositive();
  }

  /** Has two plants, and some operations repeat the result of an earlier one of their kind. */
  private static List<Entry> withWrongResults(Subject subject, long seed) {
    Random random = new Random(seed);
    List<String> names = List.copyOf(subject.plants().keySet());
    List<String> plants = random.ints(2, 0, names.size()).mapToObj(names::get).toList();
    List<Entry> history = new ArrayList<>();
    HistoryGenerator.generate(subject, settings(seed, 30), plants, history::add);
    List<OperationRecord> queries =
        Operations.ofClients(history).stream()
            .filter(each -> each.ok() && each.invoke().value() == null)
            .toList();
    for (int at = 1; at < queries.size(); at++) {
      Entry result = queries.get(at).lastEntry();
      Entry earlier = queries.get(random.nextInt(at)).lastEntry();
      if (random.nextInt(4) == 0 && earlier.f().equals(result.f())) {
        history.set((int) result.index(), result.withValue(earlier.value()));
      }
    }
    return history;
  }

  /** Tries every prefix in turn. An open operation that goes on to fail counts as failed. */
  private static long shortestInvalidPrefix(Subject subject, List<Entry> history) {
    for (int end = 0; end < history.size(); end++) {
      List<Entry> prefix = new ArrayList<>(history.subList(0, end + 1));
      for (OperationRecord each : Operations.ofClients(history)) {
        if (each.failed() && each.invokeIndex() <= end && each.returnIndex() > end) {
          Entry invoke = each.invoke();
          prefix.set(
              (int) invoke.index(),
              Entry.line(invoke.index(), EntryType.EVENT, invoke.actor(), "failed", null));
        }
      }
      if (shown(subject, prefix, VERDICT_ONLY).verdict() == Verdict.INVALID) {
        return end;
      }
    }
    throw new AssertionError("the whole history is invalid, but no prefix is");
  }
}
