package dev.assay.checker.txn;

import static dev.assay.checker.txn.Txns.append;
import static dev.assay.checker.txn.Txns.read;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.play.Histories;
import dev.assay.checker.play.Recording;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.assertj.core.description.Description;
import org.assertj.core.description.TextDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A counterexample has the fewest transactions that break the model. */
class ShortestCycleTest {
  private static final long SEED = 20_261_219;
  private static final Pattern CYCLE = Pattern.compile("(\\d+) transactions form a cycle");

  /** How many: more with {@code -Dassay.histories=1000000}. */
  private static final int HISTORIES = Histories.count(2_000);

  private static Guarantee judge(List<Entry> history, boolean lists, Consistency model) {
    TxnChecker checker = lists ? TxnChecker.ofLists(model) : TxnChecker.ofRegisters(model);
    return checker.check(history, Limits.DEFAULT).getFirst();
  }

  @Test
  void aStaleReadIsExplainedByOneWriteAlthoughManyFollowed() {
    Txns txns = new Txns();
    List<Long> appended = new ArrayList<>();
    for (long value = 1; value <= 50; value++) {
      txns.alone((int) value, append("x", value));
      appended.add(value);
    }
    txns.alone(51, read("x")).alone(52, read("x", appended.toArray(Long[]::new)));
    Guarantee guarantee = judge(txns.entries(), true, Consistency.STRICT_SERIALIZABLE);
    assertThat(guarantee.reason())
        .contains("2 transactions form a cycle (T1 -rw-> T2 -realtime-> T1)");
  }

  /** The third and the fourth are before each other by what they did to x and y alone. */
  @Test
  void merelyConnectingTransactionsAreOmitted() {
    Txns txns =
        new Txns()
            .together(
                0,
                List.of(
                    List.of(append("x", 1)),
                    List.of(append("x", 2)),
                    List.of(read("x"), read("y", 1L)),
                    List.of(append("x", 3), append("y", 1)),
                    List.of(read("x", 1L, 2L, 3L))));
    Guarantee guarantee = judge(txns.entries(), true, Consistency.SERIALIZABLE);
    assertThat(guarantee.graph().nodes()).hasSize(2);
  }

  @Test
  void processOrderIsTransitive() {
    Txns txns = new Txns().alone(0, append("x", 1));
    for (long value = 1; value <= 5; value++) {
      txns.alone(0, append("y", value));
    }
    txns.alone(0, read("x")).alone(1, read("x", 1L));
    Guarantee guarantee = judge(txns.entries(), true, Consistency.STRONG_SESSION_SERIALIZABLE);
    assertThat(guarantee.reason())
        .contains("2 transactions form a cycle (T1 -rw-> T2 -process-> T1)");
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "READ_COMMITTED",
        "CONSISTENT_VIEW",
        "SNAPSHOT_ISOLATION",
        "SERIALIZABLE",
        "STRONG_SESSION_SERIALIZABLE",
        "STRONG_SNAPSHOT_ISOLATION",
        "STRICT_SERIALIZABLE"
      })
  @Tag("judges")
  void noCycleIsShorter(Consistency model) {
    int compared = 0;
    for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
      Random random = new Random(seed);
      boolean lists = seed % 4 > 0;
      List<Entry> history =
          seed % 2 == 0
              ? new RandomTxns(random, lists).generate()
              : new RandomReads(random, lists).generate();
      Guarantee guarantee = judge(history, lists, model);
      FailureGraph graph = guarantee.graph();
      int fewest = CyclesByTrial.fewest(history, lists, model);
      if (guarantee.verdict() == Verdict.INVALID
          && fewest < Integer.MAX_VALUE
          && graph.title().startsWith(guarantee.anomaly())) {
        Description about =
            new TextDescription("seed %d: %s%n%s", seed, Recording.text(history), guarantee);
        // The earliest cycle is shown, even if a later one is shorter.
        int early = CyclesByTrial.fewest(knownAtTheViolation(history, guarantee), lists, model);
        int most = early < Integer.MAX_VALUE ? Math.max(early, fewest) : fewest;
        assertThat(shortest(guarantee)).as(about).isBetween(lists ? fewest : 0, most);
        assertThat(graph.nodes()).as(about).hasSizeLessThanOrEqualTo(Math.max(4, most));
        compared++;
      }
    }
    assertThat(compared).isGreaterThan(HISTORIES / 100);
  }

  /** The history in which the commits after the earliest violation have an unknown outcome. */
  private static List<Entry> knownAtTheViolation(List<Entry> history, Guarantee guarantee) {
    long end = ((Number) requireNonNull(guarantee.details().get(Earliest.INDEX))).longValue();
    return history.stream()
        .map(it -> it.index() > end && it.type() == EntryType.OK ? it.withType(EntryType.INFO) : it)
        .toList();
  }

  /** A more serious cycle may lead while it is short; the shortest then gets a line. */
  private static int shortest(Guarantee guarantee) {
    return CYCLE
        .matcher(guarantee.reason() + guarantee.story())
        .results()
        .mapToInt(cycle -> Integer.parseInt(cycle.group(1)))
        .min()
        .orElseThrow();
  }

  /** A class is compared where no graver one has a cycle: else the search may pass it over. */
  @Test
  void smallAndLargeGraphsGiveCyclesOfOneLength() {
    int all = DependencyGraph.WW | DependencyGraph.RW;
    List<ShortestCycle.Shape> shapes =
        List.of(
            new ShortestCycle.Shape(
                DependencyGraph.WW, DependencyGraph.WW, ShortestCycle.Rule.NONE),
            new ShortestCycle.Shape(
                DependencyGraph.RW, DependencyGraph.WW, ShortestCycle.Rule.NONE),
            new ShortestCycle.Shape(DependencyGraph.RW, all, ShortestCycle.Rule.APART),
            new ShortestCycle.Shape(DependencyGraph.RW, all, ShortestCycle.Rule.TOGETHER));
    Set<ShortestCycle.Shape> found = new HashSet<>();
    for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
      DependencyGraph graph = randomGraph(new Random(seed));
      for (ShortestCycle.Shape shape : shapes) {
        int length = length(graph, shape, true);
        assertThat(length(graph, shape, false)).as("seed %d, %s", seed, shape).isEqualTo(length);
        if (length > 0) {
          found.add(shape);
          break;
        }
      }
    }
    assertThat(found).containsAll(shapes);
  }

  private static int length(DependencyGraph graph, ShortestCycle.Shape shape, boolean small) {
    Meter meter = Meter.start(Limits.DEFAULT, 1, "graphs");
    Cycles.Cycle cycle = new ShortestCycle(graph, shape, meter, small).find(AnomalyKind.G0, true);
    return cycle == null ? 0 : cycle.transactions().length;
  }

  private static DependencyGraph randomGraph(Random random) {
    int transactions = 4 + random.nextInt(12);
    DependencyGraph.Builder graph = new DependencyGraph.Builder(transactions, 64);
    for (int edges = 2 * transactions; edges > 0; edges--) {
      int type = random.nextBoolean() ? DependencyGraph.WW : DependencyGraph.RW;
      int from = random.nextInt(transactions);
      while (random.nextBoolean()) {
        int between = graph.newNode();
        graph.add(from, between, type);
        from = between;
      }
      graph.add(from, random.nextInt(transactions), type);
    }
    return graph.build();
  }
}
