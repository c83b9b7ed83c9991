package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.ProgressChecker;
import dev.assay.checker.run.RecoveryChecker;
import dev.assay.checker.situation.OutageMeter;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.FailoverFaults;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.run.TimeRange;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plan, runner, nemesis and checker together, on virtual time, with stores of known behaviour. */
class FailoverInARunTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final long MILLI = 1_000_000;
  private static final long NEVER = Long.MAX_VALUE / 4;
  private static final int SEEDS = 25;

  /** Serves through n1; when n1 is out of reach, a node serves by itself after some time. */
  private static final class Store implements Cluster {
    private final VirtualTimeDriver driver = new VirtualTimeDriver();
    private final Map<Integer, FaultAction> faults = new TreeMap<>();
    private final Map<String, Long> aloneSince = new TreeMap<>();
    private long failoverMillis = NEVER / MILLI;
    private long errorMillis = 50;
    private long answerMillis = 1;
    private long proofMillis = 300;
    private long healMillis = 400;
    private String leader = "";
    private FaultPolicy policy = FaultPolicy.DEFAULT;
    private long catchUpMillis;
    private long caughtUpNanos;
    private int faultsTooSoon;
    private String refusing = "";

    /** How long the clients of n2 get no answer, after each heal. */
    private long openingMillis;

    private long healedNanos;
    private Map<String, Object> cutDetails = Map.of();
    private List<Link> idle = List.of();

    @Override
    public List<String> nodes() {
      return NODES;
    }

    @Override
    public void start(Consumer<String> done) {
      done.accept("");
    }

    @Override
    public void status(String node, Consumer<NodeStatus> done) {
      String mode = leader.isEmpty() ? "serving" : node.equals(leader) ? "leader" : "follower";
      boolean behind = node.equals("n3") && driver.now() < caughtUpNanos;
      done.accept(new NodeStatus(true, behind ? "looking" : mode, 1, behind ? "no snapshot" : ""));
    }

    @Override
    public void inject(FaultAction action, Consumer<Evidence> done) {
      faultsTooSoon += !faults.isEmpty() || driver.now() < caughtUpNanos ? 1 : 0;
      change(() -> faults.put(action.id(), action));
      Map<String, Object> details =
          action.kind() != ActionKind.CUT
              ? Map.of()
              : idle.containsAll(action.links())
                  ? Map.of(Events.IDLE, Events.IDLE_CUT)
                  : cutDetails;
      after(proofMillis, () -> done.accept(new Evidence(details.isEmpty(), "", details)));
    }

    @Override
    public void heal(FaultAction action, Consumer<Evidence> done) {
      after(
          healMillis,
          () -> {
            change(() -> faults.remove(action.id()));
            healedNanos = driver.now();
            caughtUpNanos = driver.now() + catchUpMillis * MILLI;
            done.accept(new Evidence(true, "", Map.of()));
          });
    }

    private void after(long millis, Runnable task) {
      driver.at(driver.now() + millis * MILLI, task);
    }

    private void change(Runnable change) {
      change.run();
      for (String node : NODES) {
        if (down("n1") || cut(node, "n1") || cut("n1", node)) {
          aloneSince.putIfAbsent(node, driver.now());
        } else {
          aloneSince.remove(node);
        }
      }
    }

    private boolean down(String node) {
      return faults.values().stream()
          .anyMatch(f -> f.links().isEmpty() && f.nodes().contains(node));
    }

    private boolean cut(String from, String to) {
      return faults.values().stream()
          .anyMatch(f -> f.kind() == ActionKind.CUT && f.links().contains(new Link(from, to)));
    }

    private boolean isOpening() {
      return driver.now() < healedNanos + openingMillis * MILLI;
    }

    private Client client(String node) {
      return new Client() {
        @Override
        public void invoke(Operation operation, Consumer<Outcome> completion) {
          Long alone = aloneSince.get(node);
          boolean refuses = node.equals(refusing) && caughtUpNanos > 0;
          boolean opening = node.equals("n2") && healedNanos > 0 && isOpening();
          if (!refuses
              && !opening
              && !down(node)
              && (alone == null || driver.now() - alone > failoverMillis * MILLI)) {
            after(answerMillis, () -> completion.accept(new Outcome.Ok(null, null)));
          } else {
            after(errorMillis, () -> completion.accept(new Outcome.Info("no leader")));
          }
        }

        @Override
        public String session() {
          return "";
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public void listen(Consumer<NodeEvent> listener) {}

    @Override
    public void close() {}
  }

  private record Ran(List<String> kinds, List<PlannedFault> plan, List<Entry> history) {
    Guarantee progress() {
      // The store's only operation needs its leader, as a write would.
      List<Entry> writes =
          history.stream().map(it -> it.f().equals("read") ? it.withF("add") : it).toList();
      return new ProgressChecker((_, faults) -> OutageMeter.slowestFailoverMillis(writes, faults))
          .check(history, Limits.DEFAULT)
          .getFirst();
    }

    long mainMillis() {
      return Events.of(history, Events.HEALED).findFirst().orElseThrow().time() / MILLI;
    }
  }

  private static Ran run(Store store, String faults, int seconds, long seed) {
    Duration limit = Duration.ofSeconds(seconds);
    List<String> words = List.of(faults.split(" "));
    List<String> possible =
        FaultKinds.expand(words, 5, FakeCluster.ACTIONS).stream()
            .filter(kind -> !store.leader.isEmpty() || !kind.endsWith("-leader"))
            .toList();
    List<String> kinds = Shortlist.of(words, possible, limit, seed);
    List<PlannedFault> plan =
        RandomPlan.draw(
            kinds,
            NodeGroups.of(NODES),
            limit,
            new Seed(seed),
            List.of(),
            true,
            FaultPolicy.DEFAULT);
    return run(store, kinds, plan, seconds, MinorityFaults.of(kinds, NODES, limit));
  }

  private static Ran run(
      Store store, List<String> kinds, List<PlannedFault> plan, int seconds, FailoverFaults more) {
    long millis = seconds * 1_000L;
    List<Entry> history = new ArrayList<>();
    RunParts parts =
        new RunParts(
            RunSpec.of("fake")
                .withWorkload("pings")
                .withFaults(kinds)
                .withClients(6, 0, millis)
                .withSeed(1)
                .withFaultPolicy(store.policy),
            plan,
            store.driver,
            store,
            view -> new ClusterNemesis(view, Set.of()),
            new PlanInARunTest.Pings(),
            (_, node) -> store.client(node),
            history::add);
    Runner runner =
        new Runner(
            parts,
            RunnerSettings.of(millis, 30_000, 20_000, 5_000),
            RunnerOptions.NONE.testingFailover(more));
    CompletableFuture<RunCompletion> end = runner.start();
    assertThat(store.driver.runUntil(end::isDone, 600_000 * MILLI)).isTrue();
    return new Ran(kinds, runner.plan(), history);
  }

  @ParameterizedTest
  @CsvSource({
    "mixed, 30, '', 50",
    "mixed, 5, '', 6000",
    "kill, 15, '', 50",
    "kill, 1, n1, 50",
    "pause, 10, '', 4000",
    "partition, 10, n1, 4500",
    "mixed, 30, n1, 1000",
    "kill, 30, n2, 50"
  })
  @Tag("slow")
  void aStoreThatDependsOnOneNodeIsInvalidWhateverTheSeed(
      String faults, int seconds, String leader, long errorMillis) {
    for (long seed = 0; seed < SEEDS; seed++) {
      Store store = new Store();
      store.leader = leader;
      store.errorMillis = errorMillis;
      Ran ran = run(store, faults, seconds, seed);
      Guarantee progress = ran.progress();
      assertThat(progress.anomaly()).as("seed %d: %s", seed, progress).isEqualTo("no-progress");
      assertThat(FaultTally.of(ran.history())).extracting(FaultTally::kind).isSubsetOf(ran.kinds());
    }
  }

  @ParameterizedTest
  @CsvSource({"mixed, 30, ''", "mixed, 30, n1", "kill, 2, ''", "pause partition, 10, n1"})
  @Tag("runs")
  void aStoreThatFailsOverJustInTimeIsValid(String faults, int seconds, String leader) {
    for (long seed = 0; seed < SEEDS; seed++) {
      Store store = new Store();
      store.leader = leader;
      store.failoverMillis = 4_800;
      Guarantee progress = run(store, faults, seconds, seed).progress();
      assertThat(progress.verdict()).as("seed %d: %s", seed, progress).isEqualTo(Verdict.VALID);
      assertThat((Long) progress.details().get("millis")).as("seed %d", seed).isGreaterThan(3_000);
    }
  }

  @Test
  void aQuickFailoverThatThePlanHasTestedCostsNoTime() {
    for (long seed = 0; seed < SEEDS; seed++) {
      Store store = new Store();
      store.leader = "n1";
      store.failoverMillis = 200;
      Ran ran = run(store, "kill-leader", 10, seed);
      assertThat(ran.progress().verdict()).isEqualTo(Verdict.VALID);
      assertThat(ran.plan()).noneMatch(each -> each.parameters().containsKey("failover"));
      assertThat(ran.mainMillis()).as("seed %d", seed).isLessThan(11_000);
    }
  }

  @ParameterizedTest
  @CsvSource({"mixed, 30, 6000, 3000", "network, 30, 12000, 6000", "delay reset, 4, 25000, 20000"})
  void everyKindIsProvenEvenIfProofsTakeMuchLongerThanThePlanAllows(
      String faults, int seconds, long proofMillis, long healMillis) {
    for (long seed = 0; seed < 3; seed++) {
      Store store = new Store();
      store.leader = "n1";
      store.failoverMillis = 200;
      store.proofMillis = proofMillis;
      store.healMillis = healMillis;
      store.answerMillis = 100;
      Ran ran = run(store, faults, seconds, seed);
      assertThat(FaultTally.of(ran.history()))
          .as("seed %d", seed)
          .hasSameSizeAs(ran.kinds())
          .allMatch(tally -> tally.proven() > 0 && tally.healed() == tally.proven());
    }
  }

  @Test
  void slowFaultsPostponeThePlanInsteadOfQueueingUp() {
    Store store = new Store();
    store.failoverMillis = 200;
    store.proofMillis = 10_000;
    store.answerMillis = 100;
    Ran ran = run(store, "delay reset", 200, 1);
    int asked = FaultTally.of(ran.history()).stream().mapToInt(FaultTally::asked).sum();
    int proven = FaultTally.of(ran.history()).stream().mapToInt(FaultTally::proven).sum();
    assertThat(proven).isGreaterThan(10).isGreaterThanOrEqualTo(asked - 2);
  }

  @Test
  void aRepeatedPlanHasTheAddedFaultsAndNoOthers() {
    Ran first = run(new Store(), "kill", 1, 3);
    assertThat(first.plan()).anyMatch(each -> each.parameters().containsKey("failover"));
    Ran again = run(new Store(), first.kinds(), first.plan(), 1, MinorityFaults.NONE);
    assertThat(again.plan()).isEqualTo(first.plan());
    assertThat(again.progress().anomaly()).isEqualTo("no-progress");
  }

  @Test
  void bypassedCutsLeaveFailoverUntestedAndDoNotProlongTheRun() {
    Store store = new Store();
    store.cutDetails = Map.of(Events.BYPASS, "n2 reaches n1 on TCP port 1");
    Ran ran = run(store, "partition partition-one", 10, 1);
    assertThat(ran.progress().verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(ran.mainMillis()).isLessThan(11_000);
  }

  @Test
  void aCutOfTheIdleLinkBetweenFollowersMovesToLinksInUse() {
    LongStream.range(0, SEEDS)
        .forEach(seed -> {
          Store store = new Store();
          store.idle = List.of(new Link("n2", "n3"), new Link("n3", "n2"));
          Ran ran = run(store, "partition-bridge partition-ring", 20, seed);
          assertThat(FaultTally.of(ran.history()))
              .as("seed %d", seed)
              .allMatch(tally -> tally.proven() > 0 && tally.healed() == tally.proven());
          assertThat(ran.history())
              .filteredOn(line -> Boolean.TRUE.equals(Events.fields(line).get("proven")))
              .filteredOn(line -> "begin".equals(Events.fields(line).get("phase")))
              .allMatch(line -> String.valueOf(Events.fields(line).get("links")).contains("n1"));
        });
  }

  @ParameterizedTest
  @CsvSource({"3000, 2", "25000, 1"})
  @Tag("slow")
  void noFaultStrikesAStoreWithoutDataBeforeItsNodesHaveCaughtUp(
      long catchUpMillis, int leastFaults) {
    for (boolean keepsData : List.of(true, false)) {
      int tooSoon = 0;
      for (long seed = 0; seed < SEEDS; seed++) {
        Store store = new Store();
        store.failoverMillis = 100;
        store.catchUpMillis = catchUpMillis;
        store.policy = new FaultPolicy(TimeRange.NONE, TimeRange.NONE, keepsData);
        Ran ran = run(store, "kill pause isolate-clients", 12, seed);
        assertThat(FaultTally.of(ran.history()).stream().mapToInt(FaultTally::proven).sum())
            .isGreaterThanOrEqualTo(leastFaults);
        tooSoon += store.faultsTooSoon;
      }
      assertThat(tooSoon > 0).as("keeps data: %s", keepsData).isEqualTo(keepsData);
    }
  }

  @Test
  void theGivenIntervalCountsFromTheEndOfHealing() {
    Store store = new Store();
    store.failoverMillis = 100;
    store.policy = new FaultPolicy(new TimeRange(3_000, 3_000), new TimeRange(1_000, 1_000), true);
    List<String> kinds = List.of("isolate-clients", "pause");
    RunSpec spec =
        RunSpec.of("fake")
            .withWorkload("pings")
            .withFaults(kinds)
            .withClients(6, 0, 17_000)
            .withSeed(1);
    Ran ran =
        run(
            store,
            kinds,
            FaultFitTest.plan(spec.withFaultPolicy(store.policy)),
            17,
            MinorityFaults.NONE);
    long[] lines =
        ran.history().stream()
            .filter(line -> Events.fields(line).containsKey("fault"))
            .mapToLong(line -> line.time() / MILLI)
            .toArray();
    assertThat(lines).hasSize(4 * 4);
    for (int at = 0; at < lines.length; at += 4) {
      assertThat(lines[at + 2] - lines[at + 1]).isGreaterThanOrEqualTo(3_000);
      assertThat(lines[at] - (at == 0 ? 0 : lines[at - 1])).isBetween(1_000L, 1_200L);
    }
  }

  @ParameterizedTest
  @CsvSource({"4000, 4000", "15000, 10000"})
  void aPacedFaultWaitsAWhileForNodesWhoseClientsHadNoAnswer(long openingMillis, long gapMillis) {
    Store store = new Store();
    store.failoverMillis = 100;
    store.openingMillis = openingMillis;
    store.policy = new FaultPolicy(new TimeRange(3_000, 3_000), new TimeRange(1_000, 1_000), true);
    List<String> kinds = List.of("pause");
    RunSpec spec =
        RunSpec.of("fake")
            .withWorkload("pings")
            .withFaults(kinds)
            .withClients(6, 0, 17_000)
            .withSeed(1);
    List<PlannedFault> plan = FaultFitTest.plan(spec.withFaultPolicy(store.policy));
    long[] lines =
        run(store, kinds, plan, 17, MinorityFaults.NONE).history().stream()
            .filter(line -> Events.fields(line).containsKey("fault"))
            .mapToLong(line -> line.time() / MILLI)
            .toArray();
    assertThat(lines[4] - lines[3]).isBetween(gapMillis, gapMillis + 500);
  }

  @Test
  void aFailedRecoveryNamesTheNodeAndItsAnswer() {
    Store store = new Store();
    store.failoverMillis = 100;
    store.catchUpMillis = 100_000;
    Ran ran = run(store, "pause", 5, 1);
    Guarantee recovers = new RecoveryChecker().check(ran.history(), Limits.DEFAULT).getFirst();
    assertThat(recovers.reason()).endsWith("Not serving: n3.");
    assertThat(recovers.story())
        .contains("The last response of n3: looking in epoch 1 (no snapshot).");
  }

  @Test
  void aFailedRecoveryNamesTheErrorOfANodeThatClaimsToServe() {
    Store store = new Store();
    store.failoverMillis = 100;
    store.refusing = "n2";
    Ran ran = run(store, "pause", 5, 1);
    Guarantee recovers = new RecoveryChecker().check(ran.history(), Limits.DEFAULT).getFirst();
    assertThat(recovers.reason()).endsWith("Not serving: n2.");
    assertThat(recovers.story()).contains("The last response of n2: no leader.");
  }
}
