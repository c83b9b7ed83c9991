package dev.assay.engine.backend;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.recording.LogTimesRecorder;
import dev.assay.core.run.ClientLog;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.HistoryWriter;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.Seed;
import dev.assay.core.run.TracedEvent;
import dev.assay.core.runner.CrashRecovery;
import dev.assay.core.runner.Execution;
import dev.assay.core.runner.OperationChoice;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.spi.Workload;
import dev.assay.engine.CrashState;
import dev.assay.engine.EarlyStop;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Interruption;
import dev.assay.engine.Recording;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.Sharding;
import dev.assay.engine.Stage;
import dev.assay.engine.StalledRunException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.virtual.cluster.VirtualCluster;
import dev.assay.virtual.cluster.VirtualMachine;
import dev.assay.virtual.kernel.EventTrace;
import dev.assay.virtual.kernel.Gaps;
import dev.assay.virtual.linux.Affinity;
import dev.assay.virtual.time.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A cluster on virtual time. Its driver is a thread of its own, which traces the processes. */
final class VirtualStage implements Stage {
  private static final Logger LOG = LoggerFactory.getLogger(VirtualStage.class);

  private static final Duration CLEANUP_LIMIT = Duration.ofSeconds(30);

  private final Recording recording;
  private final VirtualMachine machine;
  private final VirtualCluster cluster;
  private final ProgressLines progress;
  private final ClientLog clientLog;
  private final CostMeter meter;
  private final BooleanSupplier cancelled;
  private final ClaimedInvariants claims;
  private ReplayOverrides variation;
  private final @Nullable OperationChoice choice;
  private @Nullable String notStarted;
  private Runnable enough = () -> {};
  private volatile boolean earlyEndAsked;
  private volatile long now;

  private VirtualStage(
      Recording recording,
      VirtualMachine machine,
      VirtualCluster.Setting setting,
      ReplayOverrides variation,
      ClaimedInvariants claims,
      BooleanSupplier cancelled)
      throws IOException {
    this.clientLog = RealStage.clientLog(recording, machine.timeline::now);
    // Other workloads need all their operations: an omitted release would fake two holders.
    boolean omits = recording.test().workload().abilities().contains(Workload.Ability.STRETCHES);
    this.variation = omits ? variation : variation.sending(null);
    List<String> chosen = this.variation.operations();
    this.claims = claims;
    this.choice =
        chosen == null ? null : new OperationChoice(chosen, recording.test().workload().reads());
    this.recording = recording;
    this.machine = machine;
    this.cancelled = cancelled;
    this.cluster = new VirtualCluster(recording.test().topology(), machine, setting);
    // The other half is left for the nodes' data.
    cluster.limitCores(recording.listener().dataLimit().bytes() / 2);
    this.progress = new ProgressLines(recording.listener(), () -> now);
    this.meter = new CostMeter(cluster::processorNanos);
  }

  /** Records the history, and returns the closed stage. */
  static VirtualStage record(
      Recording recording,
      VirtualCluster.Setting setting,
      ReplayOverrides variation,
      ClaimedInvariants claims)
      throws IOException, InterruptedException {
    AtomicBoolean abandoned = new AtomicBoolean();
    CompletableFuture<VirtualStage> done = new CompletableFuture<>();
    try (Interruption interruption = Interruption.watch(recording.listener())) {
      interruption.then(() -> abandoned.set(true));

      Thread driver =
          Thread.ofPlatform()
              .name("virtual-driver")
              .daemon()
              .uncaughtExceptionHandler((_, failure) -> done.completeExceptionally(failure))
              .start(() -> drive(recording, setting, variation, claims, abandoned::get, done));
      try {
        // The kernel's watchdog and the runner's deadlines bound this.
        driver.join();
      } finally {
        abandoned.set(true);
        // After an interrupt, the driver still has to kill its processes.
        var _ = driver.join(CLEANUP_LIMIT);
      }
    }
    return switch (done.isCompletedExceptionally() ? done.exceptionNow() : null) {
      case null -> done.resultNow();
      case IOException failure -> throw failure;
      case RuntimeException failure -> throw failure;
      case Throwable failure -> throw new IllegalStateException(ErrorText.of(failure), failure);
    };
  }

  private static void drive(
      Recording recording,
      VirtualCluster.Setting setting,
      ReplayOverrides variation,
      ClaimedInvariants claims,
      BooleanSupplier cancelled,
      CompletableFuture<VirtualStage> done) {
    Stopwatch clock = recording.clock();
    try (Affinity _ = new Affinity()) {
      if (recording.listener().yields()) {
        Affinity.lowerPriority();
      }
      VirtualMachine machine = new VirtualMachine(clock.began(), clock.beganNanos());
      machine.enter(() -> {
        try {
          List<VirtualStage> opened = new ArrayList<>();
          onMachine(
              recording,
              () -> {
                opened.add(
                    new VirtualStage(recording, machine, setting, variation, claims, cancelled));
                return opened.getFirst();
              });
          done.complete(opened.getFirst());
        } catch (IOException | InterruptedException e) {
          done.completeExceptionally(e);
        }
      });
    }
  }

  private static void onMachine(Recording recording, Recording.Opener opener)
      throws IOException, InterruptedException {
    CrashState state = recording.test().state();
    if (state == null) {
      recording.on(opener);
      return;
    }
    try (HistoryWriter writer = HistoryWriter.create(recording.files().history());
        VirtualStage stage = (VirtualStage) opener.open()) {
      stage.machine.timeline.pass(state.history().getLast().time());
      Parts parts = stage.parts();
      var run = parts.of(recording.test().spec(), List.of(), Set.of(), stage.observing(writer));
      stage.run(new CrashRecovery(run, parts.settings(), state.history()));
    }
  }

  @Override
  public Parts parts() {
    TestDefinition test = recording.test();
    Client.Factory clients = RealStage.clients(test, cluster::address, "run", clientLog);
    UsageException.refuse(
        Sharding.of(test.system()).isPresent(), "a ring needs --cluster process or sim");
    return new Parts(
        machine.timeline,
        cluster,
        test.workload(),
        clients,
        RealStage.settings(test, Duration.ZERO).withInvariants(claims),
        true);
  }

  @Override
  public HistorySink observing(HistorySink sink) {
    HistorySink noted = new AssertionNotes(recording.test(), sink);
    String workload = recording.test().spec().workload();
    boolean early = recording.listener().stopEarly() && EarlyStop.workloads().contains(workload);
    HistorySink checked = early ? EarlyStop.onVirtualTime(workload, this::stopEarly) : _ -> {};
    return entry -> {
      noted.append(entry);
      checked.append(entry);
      progress.append(entry);
      meter.append(entry);
      now = entry.time();
    };
  }

  /** A replay needs no checker for that, since the variation has the time. */
  private void stopEarly(Guarantee violated) {
    if (variation.enoughNanos() == ReplayOverrides.NEVER) {
      progress.notice(
          "stopping the clients, because a guarantee is violated: " + violated.reason());
      variation = variation.enoughAt(machine.timeline.now());
      machine.timeline.at(variation.enoughNanos() + 1, enough);
    }
  }

  @Override
  public RunnerOptions options() {
    return RunnerOptions.NONE
        .backingOff()
        .sendingOnly(choice)
        .endingStretchesWhen(this::isTimeUp)
        .loggingStates()
        .probing(RealStage.probes(recording.test(), cluster::address, "run", it -> it));
  }

  @Override
  public void execute(Runner runner) throws IOException {
    enough = runner::enough;
    if (variation.enoughNanos() != ReplayOverrides.NEVER) {
      machine.timeline.at(variation.enoughNanos() + 1, enough);
    }
    ReplayOverrides.Branch branch = variation.branch();
    if (branch != null) {
      machine.timeline.at(branch.nanos() + 1, () -> branchOff(runner, new Seed(branch.seed())));
    }
    recording.listener().offerEarlyEnd(() -> earlyEndAsked = true);
    run(runner);
    TracedEvent.write(runner.stateChanges(), recording.files().states());
  }

  /** A request comes at any moment of real time, so a replay needs the virtual time of it. */
  private boolean isTimeUp() {
    if (earlyEndAsked && variation.timeUpNanos() == ReplayOverrides.NEVER) {
      variation = variation.timeUpAt(machine.timeline.now());
    }
    return machine.timeline.now() >= variation.timeUpNanos();
  }

  private void branchOff(Runner runner, Seed seed) {
    cluster.reseed(seed);
    if (choice != null) {
      choice.sendAll();
    }
    runner.enough();
  }

  /** The variation, with the names of the operations that were sent, and any early end. */
  ReplayOverrides executed() {
    return choice == null ? variation : variation.sending(choice.sent());
  }

  EventTrace trace() {
    return cluster.trace();
  }

  /** Why the cluster did not start; empty if it did. */
  Optional<String> notStarted() {
    return Optional.ofNullable(notStarted);
  }

  private void run(Execution runner) throws IOException {
    if (variation.stopNanos() != ReplayOverrides.NEVER) {
      cluster.stopAt(
          variation.stopNanos(), recording.files().stopped(), recording.listener()::notice);
    }
    cluster.gaps().onMet(gap -> note(gap, runner));
    RunCompletion end = complete(runner);
    if (end instanceof RunCompletion.NotStarted(String reason)) {
      notStarted = reason;
    }
    if (end instanceof RunCompletion.Interrupted) {
      throw new InterruptedRunException();
    }
  }

  private void note(Gaps.Met gap, Execution runner) {
    Map<String, Object> value = new TreeMap<>(Map.of("detail", gap.what()));
    value.put(Events.ALSO_ON_LINUX, gap.alsoOnLinux());
    if (!gap.actsOn().isEmpty()) {
      value.put(Events.ACTS_ON, gap.actsOn());
    }
    boolean ofNode = NodeGroups.of(cluster).all().contains(gap.guest());
    runner.note(ofNode ? new Actor.Node(gap.guest()) : new Actor.Nemesis(), Events.GAP, value);
  }

  private RunCompletion complete(Execution runner) throws IOException {
    Timeline timeline = machine.timeline;
    RunFiles files = recording.files();
    try (var times =
            LogTimesRecorder.ofWrites(
                files, NodeGroups.of(cluster).all(), timeline::now, LOG::warn);
        ProgressLines.Ticker _ = progress.tick(() -> recording.listener().spent(meter.cost()))) {
      cluster.onOutput(times::wrote);
      CompletableFuture<RunCompletion> ended = runner.start();
      long limit =
          timeline.now()
              + RealStage.mostMillis(recording.test(), runner, Duration.ZERO) * 1_000_000;
      BooleanSupplier over =
          () -> {
            cluster.check();
            meter.advanceTo(timeline.now());
            return ended.isDone();
          };
      var _ = timeline.runUntil(() -> over.getAsBoolean() || cancelled.getAsBoolean(), limit);
      if (cancelled.getAsBoolean()) {
        // The second call skips the healing.
        runner.cancel();
        runner.cancel();
      }
      if (!timeline.runUntil(over, limit)) {
        throw new StalledRunException("the run outlasted all its deadlines");
      }
      if (ended.isCompletedExceptionally()) {
        throw RealStage.failure(ended.exceptionNow());
      }
      return ended.resultNow();
    }
  }

  @Override
  public void close() {
    try (clientLog) {
      cluster.close();
    }
  }
}
