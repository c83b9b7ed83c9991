package dev.assay.engine.backend;

import dev.assay.checker.history.Entry;
import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.run.MissedTraffic;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.plan.Plan;
import dev.assay.core.recording.LogTimesRecorder;
import dev.assay.core.run.ClientLog;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TracedEvent;
import dev.assay.core.runner.CrashRecovery;
import dev.assay.core.runner.Execution;
import dev.assay.core.runner.OutageProbes;
import dev.assay.core.runner.RealTimeDriver;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.spi.Workload;
import dev.assay.core.stall.DriverWatchdog;
import dev.assay.core.stall.OpenClients;
import dev.assay.core.steer.HoldsLeases;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Clients;
import dev.assay.core.system.SecureSetting;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.EarlyStop;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Interruption;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Recording;
import dev.assay.engine.RunListener;
import dev.assay.engine.Sharding;
import dev.assay.engine.Stage;
import dev.assay.engine.StalledRunException;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.workloads.RegisterWorkload;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A cluster in real time, with progress reports and Ctrl-C. */
final class RealStage implements Stage {
  private static final Logger LOG = LoggerFactory.getLogger(RealStage.class);
  static final long SESSION_MILLIS = 4_000;

  /** The recovery time that the runner's default limits allow for. */
  private static final long USUAL_RECOVERY_MILLIS = 20_000;

  /** The maximum extension of the main phase, which is also capped at 3 times its length. */
  private static final long MOST_GRACE_MILLIS = 30_000;

  /** The first grant may take a lease, and its holder may stay for three and a half more. */
  private static final int GRACE_LEASES = 5;

  /** Extra time for each injection and heal, since a busy machine makes proofs repeat. */
  private static final long SLOW_PROOF_MILLIS = 30_000;

  /** An upper bound on all phases of a run except the main one. */
  private static final Duration ALLOWANCE = Duration.ofMinutes(6);

  /** A task of the driver normally takes well under a millisecond. */
  private static final Duration STALL_LIMIT =
      Duration.ofSeconds(Math.max(1, Long.getLong("assay.stallSeconds", 60)));

  /** After Ctrl-C the process lives for 30 s at most, and must still stop the nodes. */
  private static final Duration INTERRUPTED_STALL_LIMIT = Duration.ofSeconds(5);

  private final RealBackend backend;
  private final TestDefinition test;
  private final RunSpec spec;
  private final RunFiles files;
  private final RunListener listener;
  private final ProgressLines progress;
  private final OpenClients openClients = new OpenClients(LOG::warn);
  private final CompletableFuture<RunCompletion> crashed = new CompletableFuture<>();
  private final CompletableFuture<Guarantee> violated = new CompletableFuture<>();
  private final Interruption interruption;
  private final RealTimeDriver driver;
  private final RealCluster cluster;
  private final SystemDefinition system;
  private final ClientLog clientLog;
  private @Nullable LogTimesRecorder logTimes;
  private final String scope;
  private final AtomicBoolean earlyEndAsked = new AtomicBoolean();

  RealStage(RealBackend backend, Recording recording) throws IOException, InterruptedException {
    this.interruption = Interruption.watch(recording.listener());
    this.backend = backend;
    this.test = recording.test();
    this.spec = test.spec();
    this.files = recording.files();
    this.listener = recording.listener();
    this.system = test.system();
    this.scope = scope();
    this.driver =
        new RealTimeDriver(recording.clock().beganNanos(), crashed::completeExceptionally);
    this.clientLog = clientLog(recording, driver::now);
    this.progress = new ProgressLines(listener, driver::now);
    try {
      this.cluster = backend.open(test, files, listener);
    } catch (IOException | InterruptedException | RuntimeException failed) {
      driver.close();
      interruption.close();
      throw failed;
    }
    if (test.state() != null
        || (test.faults().fixed() && Plan.of(test.faults().plan()).isSchedule())) {
      cluster.skipShutdown();
    }
  }

  /** On a cluster that outlives the run, no other run may read what this one writes. */
  private String scope() {
    if (!backend.outlivesRuns()) {
      return "run";
    }
    String name = files.folder().getFileName() + "-" + UUID.randomUUID().toString().substring(0, 8);
    listener.notice(
        "this run stores its data under the name "
            + name
            + (spec.own().compose().isEmpty() ? "; the data stays in the cluster" : ""));
    return name;
  }

  @Override
  public Parts parts() {
    Workload workload = test.workload();
    Client.Factory clients =
        openClients.tracking(clients(test, cluster::address, scope, clientLog));
    Cluster faulty =
        Sharding.of(system).map(shards -> shards.around(cluster, driver)).orElse(cluster);
    return new Parts(
        driver, faulty, workload, clients, settings(test, backend.faultTime(spec)), true);
  }

  /** The clients of a test. Each resident one reaches the nodes through its own site. */
  static Client.Factory clients(
      TestDefinition test, UnaryOperator<String> address, String scope, ClientLog log) {
    Clients clients = test.system().clients();
    LeaseClaims lease = test.system().server().lease();
    long millis = lease.builtIn() ? lease.millis() : SESSION_MILLIS;
    Client.Factory usual = clients.clients(test.workload(), address, scope, millis);
    Map<ClientSite, Client.Factory> bySite = new HashMap<>(Map.of(ClientSite.PLAIN, usual));
    Function<ClientSite, Client.Factory> own =
        site ->
            clients.clients(
                test.workload(),
                node -> site.address(node, address.apply(node), clients.arePrograms()),
                scope,
                millis);
    return (process, node) ->
        ScopedValue.where(ClientLog.CURRENT, log.of(process))
            .call(() ->
                bySite
                    .computeIfAbsent(ClientSite.current().orElse(ClientSite.PLAIN), own)
                    .open(process, node));
  }

  /** Null unless the test has probes. Their register lies beside the workload's data. */
  static OutageProbes.@Nullable Source probes(
      TestDefinition test,
      UnaryOperator<String> address,
      String scope,
      UnaryOperator<Client.Factory> tracked) {
    if (!test.spec().variety().probes() || test.spec().faults().isEmpty()) {
      return null;
    }
    Clients clients = test.system().clients();
    Client.Factory all =
        clients.clients(new RegisterWorkload(), address, scope + "-probes", SESSION_MILLIS);
    boolean secured =
        clients.areSecured()
            || !test.spec().own().connect().isEmpty()
            || "true".equals(test.spec().settings().get(SecureSetting.KEY));
    return new OutageProbes.Source(tracked.apply(all), clients.arePrograms(), secured);
  }

  static ClientLog clientLog(Recording recording, LongSupplier clock) {
    return new ClientLog(
        recording.files().clientLog(), clock, recording.test().spec().concurrency());
  }

  /** Each injection or heal may take {@code faultTime} longer than usual. */
  static RunnerSettings settings(TestDefinition test, Duration faultTime) {
    SystemDefinition system = test.system();
    long limit = test.spec().timeLimitMillis();
    long grace =
        Math.max(Math.min(3 * limit, MOST_GRACE_MILLIS), GRACE_LEASES * test.lease().millis());
    long failover = system.claims().failoverMillis();
    // Healing a fault waits for a restarted node for as long as recovery may take.
    long slowStart = Math.max(0, system.claims().recoveryMillis() - USUAL_RECOVERY_MILLIS);
    return RunnerSettings.of(limit, grace, system.claims().recoveryMillis(), failover)
        .withPartialPartitions(
            system.server().ability(Abilities.PartialPartitions.class).isPresent())
        .withInvariants(
            system.server().ability(ClaimedInvariants.class).orElse(ClaimedInvariants.NONE))
        .withSnapshotLog(
            system
                .server()
                .ability(Abilities.SnapshotLog.class)
                .map(Abilities.SnapshotLog::pattern)
                .orElse(""))
        .withLease(test.lease(), HoldsLeases.in(test.workload()))
        .withInit(test.topology().initMillis() * 1_000_000)
        .withSlowerNemesis(faultTime.plusMillis(slowStart + SLOW_PROOF_MILLIS).toNanos());
  }

  @Override
  public HistorySink observing(HistorySink sink) {

    // A plan of stretches alone is repeated only to reproduce a violation.
    boolean repeats = Plan.of(test.faults().plan()).hasOnlyStretches();
    boolean early =
        (listener.stopEarly() || repeats) && EarlyStop.workloads().contains(spec.workload());
    HistorySink checked = early ? EarlyStop.inRealTime(spec.workload(), this::stopEarly) : _ -> {};
    Set<String> reported = new HashSet<>();
    HistorySink noted = new AssertionNotes(test, sink);
    return entry -> {
      noted.append(entry);
      progress.append(entry);
      checked.append(entry);
      MissedTraffic.in(entry).filter(reported::add).ifPresent(progress::notice);
    };
  }

  private void stopEarly(Guarantee guarantee) {
    progress.notice("stopping the clients, because a guarantee is violated: " + guarantee.reason());
    violated.complete(guarantee);
  }

  @Override
  public RunnerOptions options() {
    return RunnerOptions.NONE
        .endingStretchesWhen(earlyEndAsked::get)
        .loggingStates()
        .probing(probes(test, cluster::address, scope, openClients::tracking));
  }

  @Override
  public void execute(Runner runner) throws IOException, InterruptedException {
    listener.offerEarlyEnd(() -> earlyEndAsked.set(true));
    run(runner);
    TracedEvent.write(runner.stateChanges(), files.states());
  }

  /** Continues a history that ends with a crash. */
  void recover(List<Entry> before, HistorySink sink) throws IOException, InterruptedException {
    Parts parts = parts();
    var run = parts.of(spec, List.of(), Set.of(), observing(sink));
    run(new CrashRecovery(run, parts.settings(), before));
  }

  private void run(Execution runner) throws IOException, InterruptedException {
    logTimes = LogTimesRecorder.start(files, NodeGroups.of(cluster).all(), driver::now, LOG::warn);
    RunCompletion end;
    try (DriverWatchdog watchdog =
        new DriverWatchdog(driver, STALL_LIMIT, () -> stalled("Assay's driver stalled"))) {
      CompletableFuture<RunCompletion> started = runner.start();
      interruption.then(runner::cancel);
      interruption.then(() -> watchdog.limitTo(INTERRUPTED_STALL_LIMIT));
      var _ = violated.thenRun(runner::enough);
      end = await(started.applyToEither(crashed, same -> same), runner);
    }
    if (end instanceof RunCompletion.NotStarted(String reason)) {
      throw new NotStartedException(backend.notStarted(spec, reason, files));
    }
    if (end instanceof RunCompletion.Interrupted) {
      // Printed before closing, because the process exits as soon as the stage is closed.
      listener.notice(
          "interrupted; to check the history so far: "
              + new PastedCommand(
                      "check", files.history().toString(), "--workload", spec.workload())
                  .option("--plugin", spec.own().plugin()));
      throw new InterruptedRunException();
    }
    if (listener.keep() && end instanceof RunCompletion.Completed) {
      cluster.nodes().forEach(node -> listener.notice(node + " at " + cluster.address(node)));
      listener.notice("the cluster stays up; press Ctrl-C to stop it");
      interruption.await();
    }
  }

  private RunCompletion await(CompletableFuture<RunCompletion> end, Execution runner)
      throws IOException, InterruptedException {
    try (ProgressLines.Ticker _ = progress.tick()) {
      return end.get(mostMillis(test, runner, backend.faultTime(spec)), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      throw failure(failed.getCause());
    } catch (TimeoutException _) {
      throw stalled("the run outlasted all its deadlines");
    }
  }

  /** An upper bound on a whole run. */
  static long mostMillis(TestDefinition test, Execution runner, Duration faultTime) {
    return test.spec().timeLimitMillis()
        + runner.mostOvertimeNanos() / 1_000_000
        + 2 * test.topology().initMillis()
        + 5 * test.system().claims().recoveryMillis()
        + ALLOWANCE.plus(faultTime).toMillis();
  }

  /** What to throw for a runner that has failed. */
  static RuntimeException failure(@Nullable Throwable cause) {
    return switch (Objects.requireNonNull(cause)) {
      case OutputException full -> full;
      case StalledRunException stall -> stall;
      case UsageException ofWorkload -> ofWorkload;
      default -> new IllegalStateException("the run failed: " + ErrorText.of(cause), cause);
    };
  }

  /** Fails the run, after which closing the stage cleans up without the driver. */
  private StalledRunException stalled(String problem) {
    StalledRunException stall = StallReport.save(problem, driver.stack(), files);
    crashed.completeExceptionally(stall);
    driver.abandon();
    return stall;
  }

  /** The interruption is closed last: until then the process waits for the cleanup. */
  @Override
  public void close() {
    try (interruption;
        driver;
        clientLog;
        LogTimesRecorder _ = logTimes;
        cluster) {
      openClients.close();
    }
  }
}
