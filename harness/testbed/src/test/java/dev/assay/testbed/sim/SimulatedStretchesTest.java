package dev.assay.testbed.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Trials;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.spi.Workload;
import dev.assay.engine.RunOption;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.define.RecordedRun;
import dev.assay.engine.define.RunRequest;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.Parameters;
import dev.assay.shrink.ShrinkCandidate;
import dev.assay.shrink.Shrunk;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The default mode of a run, on the reference server in the simulator. */
class SimulatedStretchesTest {
  private static final int SEEDS = Integer.getInteger("assay.stretchSeeds", 6);

  @TempDir private Path out;

  private static RunRequest request() {
    RunRequest request = new RunRequest();
    request.set(RunOption.CLUSTER, RandomSimulation.CLUSTER);
    request.set(RunOption.SEED, 1L);
    request.set(RunOption.CONCURRENCY, 6);
    request.set(RunOption.RATE, 50.0);
    request.set(RunOption.TIME_LIMIT, Duration.ofSeconds(30));
    return request;
  }

  private static RunRequest request(String bug) {
    RunRequest request = request();
    request.set(RunOption.BUG, bug);
    request.workloads = List.of("register");
    request.faults = List.of("mixed");
    return request;
  }

  private static TestDefinition test(RunRequest request) throws IOException {
    return request.tests().getFirst();
  }

  private static List<String> stretchKinds(RunRequest request) throws IOException {
    return test(request).spec().faultPolicy().swarm();
  }

  /** The event at which the stretches end. */
  private static Entry pace(Simulation.Result result) {
    return result.history().stream()
        .filter(entry -> entry.f().equals(Events.PACE))
        .findFirst()
        .orElseThrow();
  }

  private void assertReplayedExactly(RunResult run) throws IOException, InterruptedException {
    RunRequest replay = new RunRequest();
    replay.from = run.files().folder();
    RunResult again = test(replay).run(out, _ -> {});
    assertThat(again.files().folder()).isNotEqualTo(run.files().folder());
    assertThat(again.files().history()).hasSameBinaryContentAs(run.files().history());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"faultMillis=9000", "observers=1", "reconfigEnabled=true", "ring.ensembles=2"})
  void aDefaultRunHasStretchesUnlessASettingRulesThemOut(String setting) throws IOException {
    RunRequest request = request();
    assertThat(stretchKinds(request)).isNotEmpty();
    String[] pair = setting.split("=", 2);
    request.set(RunOption.SETTINGS, Map.of(pair[0], pair[1]));
    assertThat(stretchKinds(request)).isEmpty();
  }

  @Test
  void aSeededBugKeepsItsTimedPlanUnlessFaultsAreGiven() throws IOException {
    RunRequest request = request();
    request.set(RunOption.BUG, "quorum-short");
    assertThat(stretchKinds(request)).isEmpty();
    assertThat(stretchKinds(request("quorum-short"))).isNotEmpty();
  }

  @Test
  void aReplayKeepsAStretchThatWasShrunkToAOneWayCut() throws IOException {
    PlannedFault cut =
        new PlannedFault(0, "partition-oneway", 0, 1_000_000, Map.of(Parameters.STRETCH, 1L));
    ShrinkCandidate small = new ShrinkCandidate(test(request()).spec(), List.of(cut));
    RunRequest replay = new RunRequest();
    replay.from = out.resolve("run.json");
    RunSpecJson.write(
        replay.from,
        new RunDescription(
            small.spec(), small.spec().faults(), "", Map.of(), small.plan(), Map.of()));
    assertThat(test(replay).faults().plan()).containsExactly(cut);
  }

  @Test
  void someSeedsOfSimulateHaveStretchesAndTheCommandThatARunPrintsRepeatsThem() throws IOException {
    SeedSearch search = new SeedSearch("register", "", Map.of());
    List<RunSpec> changed =
        LongStream.rangeClosed(1, 100)
            .mapToObj(search::spec)
            .filter(spec -> !spec.equals(RandomSimulation.draw(spec.seed(), "register", "")))
            .toList();
    assertThat(changed)
        .hasSizeBetween(10, 35)
        .noneMatch(spec -> spec.faultPolicy().swarm().isEmpty());
    RunSpec spec = changed.getFirst();
    RunRequest same = request();
    same.set(RunOption.SEED, spec.seed());
    same.set(RunOption.NODES, spec.nodes());
    same.faults = spec.faults();
    same.set(RunOption.CONCURRENCY, spec.concurrency());
    same.set(RunOption.RATE, spec.rate());
    same.set(RunOption.TIME_LIMIT, Duration.ofMillis(spec.timeLimitMillis()));
    same.set(RunOption.SETTINGS, spec.settings());
    assertThat(test(same).spec()).isEqualTo(spec);
  }

  @ParameterizedTest
  @Tag("simulation")
  @Tag("slow")
  @ValueSource(
      strings = {
        "sync-skipped",
        "sync-no-quorum",
        "quorum-short",
        "no-trunc",
        "election-ignores-history",
        "follower-applies-proposals"
      })
  void stretchesAloneExposeASeededBug(String bug) throws IOException {
    RunRequest request = request(bug);
    // A run of 30 s has about ten elections, and finds this bug in only half of the seeds.
    request.set(RunOption.SEED, bug.equals("sync-no-quorum") ? 3L : 1L);
    RunSpec spec = test(request).spec();
    Simulation.Result result = Simulation.run(spec, FaultPlans.of(spec), Simulation.Inside.IGNORED);
    assertThat(result.judgement().verdict()).isEqualTo(Verdict.INVALID);
    long end = pace(result).time();
    assertThat(RunResult.evidence(result.judgement()))
        .isNotEmpty()
        .allMatch(entry -> entry.time() <= end);
  }

  @ParameterizedTest
  @Tag("simulation")
  @Tag("slow")
  @ValueSource(strings = {"zab", "paxos"})
  void theCorrectServerIsValidAndEveryFaultOfAStretchIsProven(String broadcast) {
    List<String> workloads = List.of("register", "set", "counter");
    SeedSearch search = new SeedSearch("", "", Map.of("broadcast", broadcast));
    LongStream.iterate(1, seed -> seed + 1)
        .limit(10L * SEEDS)
        .mapToObj(seed ->
            RandomSimulation.draw(seed, workloads.get((int) seed % 3), "", search.settings()))
        .flatMap(timed -> search.withStretches(timed).stream())
        .limit(SEEDS)
        .map(Simulation::run)
        .forEach(SimulatedStretchesTest::assertValid);
  }

  /** Only a search gives these workloads stretches. */
  static Stream<String> workloadsOfSearches() {
    return Stream.concat(Workloads.names().stream(), Stream.of("watch-persistent", "total-queue"))
        .filter(name -> !Workloads.named(name).abilities().contains(Workload.Ability.STRETCHES));
  }

  @ParameterizedTest
  @MethodSource("workloadsOfSearches")
  @Tag("simulation")
  void clientsWithSessionsWorkThroughStretchesWithoutAnAlarm(String workload) throws IOException {
    for (long seed = 1; seed <= Math.max(1, SEEDS / 6); seed++) {
      RunRequest request = request();
      request.set(RunOption.SEED, seed * 100 + workload.length());
      request.set(RunOption.TIME_LIMIT, Duration.ofSeconds(90));
      request.set(RunOption.RATE, 20.0);
      request.faults = List.of("mixed");
      assertValid(Simulation.run(test(request).spec().withWorkload(workload)));
    }
  }

  private static void assertValid(Simulation.Result result) {
    String seed = "seed " + result.spec().seed() + ": " + result.judgement().reason();
    assertThat(result.invariants()).as(seed).isEmpty();
    assertThat(result.judgement().verdict()).as(seed).isEqualTo(Verdict.VALID);
    assertThat(Plan.of(result.plan()).stretches()).as(seed).hasSizeGreaterThan(5);
    long end = pace(result).time();
    assertThat(result.history())
        .as(seed)
        .filteredOn(entry -> entry.time() <= end)
        .noneMatch(entry ->
            entry.value() instanceof Map<?, ?> fields
                && Objects.equals(fields.get(FaultFields.PROVEN), false));
  }

  @Test
  @Tag("simulation")
  @Tag("slow")
  void aViolationIsExplainedReplayedAndShrunk() throws IOException, InterruptedException {
    RunResult run = test(request("sync-skipped")).run(out, _ -> {});
    assertThat(run.judgement().verdict()).isEqualTo(Verdict.INVALID);
    assertThat(run.files().messages()).isNotEmptyFile();
    assertReplayedExactly(run);

    RecordedRun recorded = RecordedRun.read(run.files().folder());
    Shrunk shrunk =
        SimulatedShrinker.recorded(recorded, new Trials(1, Trials.UNLIMITED), out, _ -> {});
    assertThat(shrunk.original().stretches()).hasSizeGreaterThan(2);
    assertThat(shrunk.smallest().stretches()).hasSizeLessThanOrEqualTo(1);
    RunResult small = Objects.requireNonNull(shrunk.run());
    assertThat(Shrunk.anomaly(RecordedRun.read(small.files().folder())))
        .isEqualTo(shrunk.anomaly());
    assertReplayedExactly(small);
  }
}
