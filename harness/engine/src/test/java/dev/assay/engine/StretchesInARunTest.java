package dev.assay.engine;

import static dev.assay.engine.ElectingCluster.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.run.FailoverCoverage;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.ProgressChecker;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.generator.Generators;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.runner.SlowToOpen;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import dev.assay.core.spi.Workload;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.backend.FittedRun;
import dev.assay.engine.define.RunRequest;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import dev.assay.nemesis.FaultFit;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stretches, runner, nemesis and checkers together, on virtual time. */
class StretchesInARunTest {
  private static final String KINDS = "kill kill-leader partition-leader partition-one pause";
  private static final long LIMIT_MILLIS = 20_000;
  private static final Workload REGISTER = Workloads.named("register");

  /** Shared by the tests that only read it. */
  private static final Trial USUAL = new Trial(3).run();

  private static final class Trial implements Stage {
    private final ElectingCluster cluster;
    private final List<Entry> history = new ArrayList<>();
    private List<PlannedFault> plan = List.of();
    private String kinds = KINDS;
    private int clients = 10;
    private double rate = 200;
    private long seed = 1;
    private long limitMillis = LIMIT_MILLIS;
    private long failoverMillis = 8_000;
    private long startMillis;
    private int replacedWhileStarting;
    private boolean interrupts;
    private boolean keepsData = true;
    private Workload workload = REGISTER;

    Trial(int nodes) {
      cluster = new ElectingCluster(nodes);
    }

    /** A client program, which needs time before its first operation. */
    private final class Starting implements Client, SlowToOpen {
      private final Client client;
      private final long readyNanos = cluster.driver.now() + startMillis * MILLI;

      Starting(Client client) {
        this.client = client;
      }

      @Override
      public void open(Runnable done) {
        cluster.driver.at(Math.max(readyNanos, cluster.driver.now()), done);
      }

      @Override
      public boolean isOpening() {
        return cluster.driver.now() < readyNanos;
      }

      @Override
      public void invoke(Operation operation, Consumer<Outcome> completion) {
        open(() -> client.invoke(operation, completion));
      }

      @Override
      public String session() {
        return "";
      }

      @Override
      public void close() {
        replacedWhileStarting += isOpening() ? 1 : 0;
      }
    }

    /** Replays the plan, if one is set. */
    Trial run() {
      List<String> words = List.of(kinds.split(" "));
      Backend backend = Backends.named("process");
      RunSpec asked =
          RunRequest.DEFAULTS
              .withNodes(cluster.nodes().size())
              .withFaults(words)
              .withClients(clients, rate, limitMillis)
              .withSeed(seed);
      FaultPolicy usual = FaultFit.usual(0, keepsData);
      RunSpec spec = FittedRun.of(backend, workload, FaultFit.NONE, asked, words, usual).spec();
      boolean replay = !plan.isEmpty();
      try {
        plan =
            drive(
                spec,
                spec.faults(),
                replay ? plan : backend.plan(spec, NodeGroups.of(cluster.nodes())),
                replay,
                history::add);
      } catch (IOException | InterruptedException e) {
        throw new AssertionError(e);
      }
      return this;
    }

    @Override
    public Stage.Parts parts() {
      return new Stage.Parts(
          cluster.driver,
          cluster,
          workload,
          (_, node) -> startMillis > 0 ? new Starting(cluster.client(node)) : cluster.client(node),
          RunnerSettings.of(limitMillis, 30_000, 20_000, failoverMillis),
          true);
    }

    @Override
    public void execute(Runner runner) {
      var end = runner.start();
      if (interrupts) {
        assertThat(cluster.driver.runUntil(() -> cluster.faults.size() > 1, LIMIT_MILLIS * MILLI))
            .isTrue();
        runner.cancel();
      }
      assertThat(cluster.driver.runUntil(end::isDone, 200_000 * MILLI)).isTrue();
      assertThat(end).isCompleted();
    }

    Entry pace() {
      return Events.of(history, Events.PACE).findFirst().orElseThrow();
    }

    long pace(String name) {
      return (Long) Objects.requireNonNull(Events.fields(pace()).get(name));
    }

    String obstacle() {
      return String.valueOf(Events.fields(pace()).get("obstacle"));
    }

    long electionsPerMinute() {
      return 60_000 * pace("elections") / pace("millis");
    }

    List<Entry> duringStretches() {
      return history.subList(0, history.indexOf(pace()));
    }

    Stream<Entry> ofClients(EntryType type) {
      return duringStretches().stream()
          .filter(line -> line.actor() instanceof Actor.Client && line.type() == type);
    }

    Judgement judgement() {
      return Run.check(workload, history);
    }

    void assertValid() {
      Judgement judgement = judgement();
      assertThat(judgement.verdict())
          .as("%s %s", judgement.reason(), pace().value())
          .isEqualTo(Verdict.VALID);
      assertThat(cluster.faults).isEmpty();
      assertThat(FaultTally.of(history))
          .allMatch(tally -> tally.proven() > 0 && tally.healed() == tally.proven())
          .extracting(FaultTally::kind)
          .containsExactlyInAnyOrder(kinds.split(" "));
    }
  }

  @Test
  @Tag("slow")
  void thePaceFollowsTheElectionTime() {
    Trial slow = new Trial(3);
    slow.cluster.electionMillis = 1_000;
    slow.failoverMillis = 1_500;
    slow.run();

    assertThat(USUAL.pace("electionMillis")).isBetween(195L, 250L);
    assertThat(slow.pace("electionMillis")).isBetween(995L, 1_100L);
    assertThat(USUAL.electionsPerMinute())
        .isGreaterThan(100)
        .isGreaterThan(2 * slow.electionsPerMinute());
  }

  @Test
  @Tag("slow")
  void someLeadersAreRemovedOrReadWithinMillisecondsOfTheirElection() {
    assertThat(USUAL.cluster.reignMillis).anyMatch(millis -> millis <= 15);
    assertThat(USUAL.cluster.firstReadMillis)
        .filteredOn(millis -> millis <= 10)
        .hasSizeGreaterThan(5);
  }

  @ParameterizedTest
  @CsvSource({"3, 10", "3, 3", "9, 10"})
  @Tag("slow")
  void aDeposedLeaderThatAnswersReadsIsCaught(int nodes, int clients) {
    Trial trial = new Trial(nodes);
    trial.clients = clients;
    trial.cluster.readsWithoutQuorum = true;
    assertThat(
            Judge.judge(trial.run().duringStretches(), REGISTER.checkers(), Limits.DEFAULT)
                .verdict())
        .isEqualTo(Verdict.INVALID);
  }

  @ParameterizedTest
  @CsvSource({
    "3, 0, 10, " + KINDS,
    "3, 0, 3, kill",
    "4, 0, 10, partition partition-oneway partition-bridge delay",
    "5, 0, 10, power-loss kill-all restart pause-leader",
    "5, 2, 10, " + KINDS,
    "9, 0, 10, " + KINDS
  })
  void aCorrectClusterIsValidAndEveryNodeIsReadInMostStretches(
      int nodes, int observers, int clients, String kinds) {
    Trial trial = new Trial(nodes);
    trial.cluster.observers = observers;
    trial.clients = clients;
    trial.kinds = kinds;
    trial.seed = nodes;
    trial.run().assertValid();
    assertThat(trial.obstacle()).isEmpty();
    Map<String, Set<Long>> read = new TreeMap<>();
    long stretch = 0;
    for (Entry line : trial.duringStretches()) {
      if (Events.fields(line).get(Parameters.STRETCH) instanceof Long number) {
        stretch = number;
      } else if (line.type() == EntryType.OK && line.f().equals("read")) {
        read.computeIfAbsent(String.valueOf(line.node()), _ -> new TreeSet<>()).add(stretch);
      }
    }
    assertThat(read.values().stream().map(Set::size))
        .hasSize(nodes)
        .allMatch(count -> count > trial.pace("stretches") * 2 / 3);
  }

  @ParameterizedTest
  @CsvSource({
    "3, kill partition-one partition-oneway",
    "3, kill-leader pause",
    "5, restart partition-leader pause-leader"
  })
  void withoutKeptDataANodeRestartsOnlyAfterTheStretchesInAHealthyCluster(int nodes, String kinds) {
    Trial trial = new Trial(nodes);
    trial.keepsData = false;
    trial.kinds = kinds;
    trial.limitMillis = 40_000;
    trial.run().assertValid();
    assertThat(trial.obstacle()).isEmpty();
    assertThat(trial.pace("stretches")).isGreaterThan(12);

    Entry previous = trial.pace();
    int restarts = 0;
    for (Entry line : trial.history) {
      if (line.actor() instanceof Actor.Nemesis && line.type() == EntryType.INFO) {
        previous = line;
      } else if (line.actor() instanceof Actor.Nemesis
          && line.type() == EntryType.INVOKE
          && FaultKind.named(line.f()).has(FaultKind.Trait.RESTARTS)
          && !previous.f().equals(line.f())) {
        restarts++;
        assertThat(line.index()).isGreaterThan(trial.pace().index());
        assertThat(line.time() - previous.time()).isGreaterThanOrEqualTo(2_000 * MILLI);
      }
    }
    assertThat(restarts).isPositive();
  }

  /** Registers whose operations have other names. Each read of its own has a value. */
  private record GetsAndPuts(Optional<String> keyRead) implements Workload {
    @Override
    public String name() {
      return "gets-and-puts";
    }

    @Override
    public List<String> operations() {
      return List.of("get", "put");
    }

    @Override
    public List<String> reads() {
      return List.of("get");
    }

    @Override
    public Set<Ability> abilities() {
      return Set.of(Ability.STRETCHES);
    }

    @Override
    public Operation probe() {
      return Operation.PROBE;
    }

    @Override
    public Generator main(Seed seed, int concurrency) {
      Generator mixed =
          Generators.numbered(
              seed, (random, at) -> new Operation(random.nextBoolean() ? "get" : "put", null, at));
      return Generators.perKey(seed, 3, "k", _ -> Generators.limit(50, mixed));
    }

    @Override
    public Generator finalReads(List<String> keys) {
      return Generators.eachNode(Generators.eachKey(keys, "get", null));
    }

    @Override
    public List<Checker> checkers() {
      return REGISTER.checkers().stream()
          .<Checker>map(own ->
              (history, limits) ->
                  own.check(history.stream().map(GetsAndPuts::renamed).toList(), limits))
          .toList();
    }

    private static Entry renamed(Entry line) {
      return line.withF(Map.of("get", "read", "put", "write").getOrDefault(line.f(), line.f()));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void readsAreAddedOnlyIfTheWorkloadAllowsIt(boolean allowed) {
    Trial trial = new Trial(3);
    trial.workload = new GetsAndPuts(allowed ? Optional.of("get") : Optional.empty());
    trial.run().assertValid();

    assertThat(trial.pace("elections")).isGreaterThan(10);
    assertThat(trial.ofClients(EntryType.INVOKE).map(Entry::f)).containsOnly("get", "put");
    assertThat(trial.ofClients(EntryType.INVOKE).anyMatch(line -> line.value() == null))
        .isEqualTo(allowed);
  }

  @Test
  void withoutAddedReadsOneClientPerNodeKeepsWritingAtALimitedRate() {
    Trial trial = new Trial(3);
    trial.workload = new GetsAndPuts(Optional.empty());
    trial.clients = 3;
    trial.rate = 20;
    trial.run().assertValid();

    assertThat(trial.obstacle()).isEmpty();
  }

  @Test
  void aStaleReadIsCaughtWhateverItsName() {
    Trial trial = new Trial(3);
    trial.workload = new GetsAndPuts(Optional.of("get"));
    trial.cluster.readsWithoutQuorum = true;
    List<Entry> history = trial.run().duringStretches();

    assertThat(Judge.judge(history, trial.workload.checkers(), Limits.DEFAULT).verdict())
        .isEqualTo(Verdict.INVALID);
  }

  @Test
  @Tag("slow")
  void requestsThatNodesDropNeverBlockAllClients() {
    assertThat(USUAL.ofClients(EntryType.INFO)).isNotEmpty();
    long[] answers = USUAL.ofClients(EntryType.OK).mapToLong(Entry::time).toArray();
    for (int at = 1; at < answers.length; at++) {
      assertThat(answers[at] - answers[at - 1]).isLessThan(2_500 * MILLI);
    }
  }

  @Test
  void theCalmStretchFitsTheTimeLimitAndTestsFailoverByItself() {
    FailoverCoverage coverage = new FailoverCoverage();
    long calm = USUAL.pace().index();
    USUAL.history.stream()
        .filter(line -> line.index() > calm || line.type() == EntryType.EVENT)
        .forEach(coverage::accept);
    assertThat(coverage.untested()).isEmpty();
    assertThat(USUAL.plan)
        .filteredOn(fault -> !fault.has("failover"))
        .allMatch(fault -> fault.atNanos() + fault.durationNanos() <= LIMIT_MILLIS * MILLI);
  }

  @Test
  void aServerThatNeverFailsOverIsInvalid() {
    Trial trial = new Trial(3);
    trial.kinds = "partition-leader";
    trial.cluster.electionMillis = 1_000_000;
    assertThat(trial.run().judgement().guarantees())
        .extracting(Guarantee::anomaly)
        .contains("no-progress");
  }

  @Test
  void aFailoverThatStallsOnlyDuringTheStretchesIsInvalid() {
    Trial trial = new Trial(3);
    trial.failoverMillis = 3_000;
    trial.cluster.stallFromMillis = 1_500;
    trial.cluster.stallToMillis = 11_000;

    assertThat(new ProgressChecker().check(trial.run().duringStretches(), Limits.DEFAULT))
        .extracting(Guarantee::anomaly)
        .contains("no-progress");
    assertThat(trial.obstacle()).isEqualTo("a connected majority acknowledged no write");
  }

  @Test
  void aStallShorterThanTheClaimedFailoverIsValid() {
    Trial trial = new Trial(3);
    trial.cluster.stallFromMillis = 1_500;
    trial.cluster.stallToMillis = 9_000;
    trial.run().assertValid();

    assertThat(Events.of(trial.history, Events.STALL)).isNotEmpty();
  }

  @Test
  void aSlowServerFollowsTheTimedPlan() {
    Trial trial = new Trial(3);
    trial.cluster.electionMillis = 9_000;
    trial.failoverMillis = 20_000;
    trial.run().assertValid();
    assertThat(trial.obstacle()).contains("no leader was elected");
    assertThat(trial.pace("stretches")).isEqualTo(1);
  }

  @Test
  void aClusterWhoseTrafficCannotBeObservedFollowsTheTimedPlan() {
    Trial trial = new Trial(3);
    trial.cluster.trafficError = "no packet queue";
    trial.run().assertValid();
    assertThat(Plan.of(trial.plan).stretches()).isEmpty();
  }

  @Test
  @Tag("slow")
  void writesThatTakeLongerThanAnElectionAreAwaited() {
    Trial trial = new Trial(3);
    trial.cluster.writeMillis = 500;
    trial.run().assertValid();
    assertThat(trial.obstacle()).isEmpty();
  }

  @Test
  void aServerThatReportsNoRolesStillLosesManyLeaders() {
    Trial trial = new Trial(3);
    trial.cluster.reportsRoles = false;
    trial.kinds = "kill partition-one pause";
    trial.run().assertValid();

    assertThat(trial.obstacle()).isEmpty();
    assertThat(trial.pace("elections")).isGreaterThan(10);
  }

  @Test
  void aRunThatEndsBecauseNoWriteSucceedsIsNotValid() {
    Trial trial = new Trial(3);
    trial.kinds = "partition-leader";
    trial.cluster.readOnlyFromMillis = 5_000;
    assertThat(trial.run().judgement().guarantees())
        .anyMatch(each ->
            each.verdict() == Verdict.UNKNOWN && each.reason().contains("acknowledged no write"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 50})
  @Tag("slow")
  void theRateHoldsOnAverage(int rate) {
    Trial trial = new Trial(3);
    trial.rate = rate;
    trial.run().assertValid();
    long allowed = rate * trial.pace().time() / (1_000 * MILLI);
    assertThat(trial.ofClients(EntryType.INVOKE).count()).isBetween(allowed / 3, allowed + 2);
    assertThat(trial.obstacle()).isEmpty();
  }

  @Test
  void theRecordedPlanRepeatsTheSameFaults() {
    Trial again = new Trial(3);
    again.plan = USUAL.plan;
    again.run().assertValid();
    assertThat(again.plan).isEqualTo(USUAL.plan);
    // The time limit may have cut the last stretch short; a replay completes it.
    long last = Plan.of(USUAL.plan).stretches().getLast().number();
    assertThat(steps(again, last - 1)).hasSizeGreaterThan(50).isEqualTo(steps(USUAL, last - 1));
    assertThat(steps(again, last)).containsSubsequence(steps(USUAL, last));
  }

  private static List<String> steps(Trial trial, long lastStretch) {
    return trial.duringStretches().stream()
        .filter(line ->
            Events.fields(line).get(Parameters.STRETCH) instanceof Long number
                && number <= lastStretch)
        .filter(line -> line.actor() instanceof Actor.Nemesis && line.type() == EntryType.INVOKE)
        .map(line ->
            line.f()
                + Stream.of("phase", PlanCodec.ROLES, Cue.AWAIT, Cue.UNTIL)
                    .map(name -> String.valueOf(Events.fields(line).get(name)))
                    .toList())
        .toList();
  }

  @Test
  void anInterruptHealsTheFaultsOfAStretch() {
    Trial trial = new Trial(3);
    trial.interrupts = true;
    assertThat(trial.run().cluster.faults).isEmpty();
    assertThat(trial.cluster.driver.now() - trial.pace().time()).isLessThan(100 * MILLI);
  }

  @Test
  void aLeaderThatStepsDownAndIsElectedAgainAtOnceDoesNotChangeThePace() {
    Trial trial = new Trial(3);
    trial.cluster.electionMillis = 1_000;
    trial.cluster.abdicatesEveryMillis = 400;
    trial.failoverMillis = 1_500;

    assertThat(trial.run().pace("electionMillis")).isBetween(900L, 1_200L);
  }

  @Test
  void theNextStretchWaitsForANodeThatIsDownAlthoughItsClientsAreAnswered() {
    Trial trial = new Trial(3);
    trial.cluster.rejoinMillis = 4_000;
    trial.run().assertValid();

    assertThat(trial.cluster.faultsDuringRejoin).isZero();
  }

  @Test
  void aSystemWithoutFailoverIsGivenTheTimeForAnElectionOnlyOnce() {
    Trial fixed = new Trial(3);
    fixed.kinds = "partition-leader";
    Trial electing = new Trial(3);
    electing.kinds = fixed.kinds;
    fixed.plan = electing.run().plan.subList(0, 4);
    fixed.failoverMillis = 0;
    fixed.cluster.electionMillis = 1_000_000;

    assertThat(fixed.run().pace("stretches")).isGreaterThan(1);
    assertThat(fixed.pace("millis")).as("one recovery time").isBetween(20_000L, 39_000L);
  }

  @Test
  void aClientIsNotReplacedWhileItsProgramStarts() {
    Trial trial = new Trial(3);
    trial.startMillis = 2_000;
    trial.run();
    assertThat(trial.ofClients(EntryType.INFO)).isNotEmpty();
    assertThat(trial.replacedWhileStarting).isZero();
    assertThat(trial.obstacle()).isEmpty();
  }
}
