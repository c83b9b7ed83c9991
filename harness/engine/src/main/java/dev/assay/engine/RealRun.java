package dev.assay.engine;

import dev.assay.checker.Limits;
import dev.assay.checker.exercise.MissedTraffic;
import dev.assay.checker.history.History;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.docker.ContainerReaper;
import dev.assay.cluster.docker.DockerCluster;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.cluster.node.RealCluster;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.FailoverFaults;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.HistoryWriter;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.runner.RealTimeDriver;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Nemesis;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.Workload;
import dev.assay.engine.system.KnownHoles;
import dev.assay.engine.system.Systems;
import dev.assay.engine.system.Versions;
import dev.assay.lab.FaultPlans;
import dev.assay.lab.RingRuns;
import dev.assay.nemesis.ClientLines;
import dev.assay.nemesis.FaultKinds;
import dev.assay.nemesis.MinorityFaults;
import dev.assay.nemesis.PlannedNemesis;
import dev.assay.nemesis.StepwiseNemesis;
import dev.assay.report.history.RunProgress;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Carries out a run against local processes, containers or a running cluster. */
public final class RealRun {
  public static final String DOCKER = "docker";

  /** Where the nodes live that run already. */
  static final String ENDPOINTS = "endpoints";

  /** Where the nodes live that are containers of the user's own. */
  static final String BORROWED = "testcontainers";

  private static final long SESSION_MILLIS = 4_000;

  /** Above all that a run may take besides its main phase. */
  private static final Duration MOST_GRACE = Duration.ofSeconds(30);

  /** So many times its main phase a short run may take more. */
  private static final long MOST_TIMES = 3;

  private static final Duration ALLOWANCE = Duration.ofMinutes(6);

  private final ChosenRun chosen;
  private final RunSpec spec;
  private final Path out;
  private final RunListener listener;
  private final EndpointRun outside;
  private final ProgressLines progress = new ProgressLines();

  RealRun(ChosenRun chosen, Path out, RunListener listener) {
    this.chosen = chosen;
    this.spec = chosen.spec();
    this.out = out;
    this.listener = listener;
    this.outside = new EndpointRun(spec, listener);
  }

  JudgedRun run() throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch();
    SystemUnderTest configured = Systems.of(chosen);
    Map<String, String> versions = Versions.with(spec.system(), version(configured));
    var _ = claimed(configured);
    SystemUnderTest system = outside.attach(configured);
    List<PlannedFault> drawn = FaultPlans.drawn(spec);
    List<PlannedFault> plan = chosen.plan() == null ? drawn : chosen.plan();
    Reaper.clean(out).forEach(listener::tell);
    ContainerReaper.clean(spec.cluster().equals(DOCKER)).forEach(listener::tell);
    // What was left is cleaned away: the history's time begins now, and run.json says when.
    Stopwatch clock = new Stopwatch();
    String started = clock.began().toString();
    RunFiles files = RunFiles.create(out, spec, chosen.faultWords(), clock.began());
    SortedMap<String, String> lacking = AvailableFaults.leftOut(chosen, system);
    RunDescription described =
        new RunDescription(spec, chosen.faultWords(), started, versions, plan, lacking);
    RunSpecJson.write(files.run(), described);
    listener.tell("run " + files.folder() + ", seed " + spec.seed());
    FaultKinds.lines(lacking).forEach(line -> listener.tell("left out: " + line));
    if (NodeVersions.namedIn(spec.settings())
        && !spec.faults().contains(ActionKind.UPGRADE.word())) {
      listener.tell("no node is of the older version: the fault upgrade is not among this run's");
    }
    listener.logTo(files.log());
    try {
      recordAdded(drive(system, files, plan, clock), files, described);
      files.requireWritable();
      return judged(system, files, described, watch);
    } catch (InterruptedRunException asked) {
      throw asked;
    } catch (IOException | RuntimeException failed) {
      files.requireWritable();
      throw failed;
    }
  }

  /** Appends faults to the plan in run.json, so that --from and shrink see them. */
  private static void recordAdded(List<PlannedFault> added, RunFiles files, RunDescription run) {
    if (!added.isEmpty()) {
      List<PlannedFault> all = Stream.concat(run.plan().stream(), added.stream()).toList();
      RunSpecJson.write(
          files.run(),
          new RunDescription(
              run.spec(), run.faultWords(), run.started(), run.versions(), all, run.unavailable()));
    }
  }

  private JudgedRun judged(
      SystemUnderTest system, RunFiles files, RunDescription described, Stopwatch watch)
      throws IOException {
    History history = History.read(files.history());
    Judgement found =
        Judge.judge(
            history.entries(), WorkloadCheckers.of(spec.workload()).orElseThrow(), Limits.DEFAULT);
    Judgement judgement =
        KnownHoles.explained(found, described, history.entries(), system::knownCause);
    boolean drawn = described.plan().equals(FaultPlans.drawn(spec));
    JudgedRun judged =
        new JudgedRun(chosen, files, judgement, watch.millis(), drawn, described.unavailable());
    judged.write(history.entries());
    if (judgement.verdict() == Verdict.VALID) {
      deleteData(files);
    }
    return judged;
  }

  /** What nodes have stored is only worth keeping when something is wrong with it. */
  private static void deleteData(RunFiles files) throws IOException {
    List<Path> folders;
    try (Stream<Path> nodes = Files.list(files.nodes())) {
      folders = nodes.map(node -> node.resolve("data")).filter(Files::isDirectory).toList();
    }
    for (Path folder : folders) {
      RunFiles.delete(folder);
    }
  }

  /** Of a cluster that was running already this is not known. */
  private String version(SystemUnderTest system) {
    Set<ActionKind> planned = FaultKinds.actions(spec.faults());
    try {
      NodeVersions nodes = NodeVersions.of(spec.settings(), system);
      nodes.requireApart(planned, system);
      if (outlivesTheRun()) {
        return "";
      }
      String first = version(system, nodes.first(planned));
      String last = version(system, nodes.present());
      return first.equals(last) ? last : first + ", upgraded to " + last;
    } catch (IllegalArgumentException wrong) {
      throw new UsageException(wrong);
    }
  }

  private boolean outlivesTheRun() {
    return spec.cluster().equals(ENDPOINTS) || spec.cluster().equals(BORROWED);
  }

  /** Of an image, its name. */
  private String version(SystemUnderTest system, Map<String, String> settings) {
    String image = settings.get("image");
    return spec.cluster().equals(DOCKER) && image != null
        ? "image " + image
        : system.version(settings);
  }

  /** Returns the faults that were added to the plan to test failover. */
  private List<PlannedFault> drive(
      SystemUnderTest system, RunFiles files, List<PlannedFault> plan, Stopwatch clock)
      throws IOException, InterruptedException {
    String scope = scope(files);
    Workload workload = RingRuns.workload(spec, scope);
    CompletableFuture<RunCompletion> crashed = new CompletableFuture<>();
    // The interruption is closed last: until then the virtual machine waits for the rest.
    try (Interruption interruption = Interruption.watch();
        HistoryWriter writer = HistoryWriter.create(files.history());
        RealTimeDriver driver =
            new RealTimeDriver(clock.beganNanos(), crashed::completeExceptionally);
        RealCluster cluster = open(system, files)) {
      CompletableFuture<Guarantee> broken = new CompletableFuture<>();
      ClientLines lines =
          new ClientLines(progress.before(warning(watched(writer, broken))), driver);
      Cluster faulty = RingMover.around(cluster, driver, spec.settings());
      Runner runner =
          new Runner(
              new RunParts(
                  claimed(system),
                  plan,
                  driver,
                  faulty,
                  nemesis(plan, faulty, driver, lines),
                  workload,
                  clients(system, workload, cluster, scope),
                  lines),
              settings(system),
              failoverFaults(plan));
      CompletableFuture<RunCompletion> started = runner.start();
      interruption.then(runner::cancel);
      var _ = broken.thenRun(runner::enough);
      RunCompletion end = await(started.applyToEither(crashed, same -> same), runner);
      requireRun(end, files);
      if (listener.keep() && end instanceof RunCompletion.Completed) {
        stayUp(cluster, interruption);
      }
      return runner.addedFaults();
    }
  }

  private static Nemesis nemesis(
      List<PlannedFault> plan, Cluster cluster, RealTimeDriver driver, ClientLines lines) {
    return PlanStep.isStepwise(plan)
        ? new StepwiseNemesis(cluster, driver)
        : new PlannedNemesis(cluster, driver, lines);
  }

  private @Nullable FailoverFaults failoverFaults(List<PlannedFault> plan) {
    if (PlanStep.isStepwise(plan)) {
      return null;
    }
    return chosen.plan() != null
        ? MinorityFaults.NONE
        : MinorityFaults.of(
            spec.faults(),
            FaultPlans.nodes(spec.nodes()),
            Duration.ofMillis(spec.timeLimitMillis()));
  }

  /** Reports at once, and only once, that link faults miss the servers' traffic. */
  private HistorySink warning(HistorySink sink) {
    Set<String> reported = new HashSet<>();
    return entry -> {
      sink.append(entry);
      MissedTraffic.in(entry).filter(reported::add).ifPresent(listener::tell);
    };
  }

  /** The run, with the consistency that its transactions are held to if it has any. */
  private RunSpec claimed(SystemUnderTest system) {
    if (!Workloads.transactional().contains(spec.workload())) {
      return spec.withConsistency("");
    }
    String asked = spec.own().consistency();
    return spec.withConsistency(UserSystem.known(asked.isEmpty() ? system.consistency() : asked));
  }

  private void requireRun(RunCompletion end, RunFiles files) throws NotStartedException {
    if (end instanceof RunCompletion.NotStarted(String reason)) {
      throw notStarted(reason, files);
    }
    if (end instanceof RunCompletion.Interrupted) {
      throw interrupted(files);
    }
  }

  private RunnerSettings settings(SystemUnderTest system) {
    return RunnerSettings.of(
            spec.timeLimitMillis(),
            graceMillis(),
            system.recoveryMillis(),
            system.failoverMillis(spec.settings()))
        .withSlowerNemesis(outside.commandTime().toNanos());
  }

  private HistorySink watched(HistorySink sink, CompletableFuture<Guarantee> broken) {
    if (!listener.stopEarly() || !EarlyStop.workloads().contains(spec.workload())) {
      return sink;
    }
    return EarlyStop.before(
        sink,
        spec.workload(),
        guarantee -> {
          listener.tell("a promise is broken, clients stop: " + guarantee.reason());
          broken.complete(guarantee);
        });
  }

  /** Said before all is closed, since the virtual machine ends as soon as it is. */
  private InterruptedRunException interrupted(RunFiles files) {
    listener.tell(
        "interrupted; what was recorded can be judged: "
            + PastedCommand.of("check", files.history().toString(), "--workload", spec.workload()));
    return new InterruptedRunException();
  }

  /** On a cluster that goes on, what this run writes must not be what another one reads. */
  private String scope(RunFiles files) {
    if (!outlivesTheRun()) {
      return "run";
    }
    String mark = UUID.randomUUID().toString().substring(0, 8);
    String scope = files.folder().getFileName() + "-" + mark;
    listener.tell("the data of this run are named " + scope + ", and stay in the cluster");
    return scope;
  }

  private static Client.Factory clients(
      SystemUnderTest system, Workload workload, RealCluster cluster, String scope) {
    return system
        .clients(workload.name(), cluster::address, scope, SESSION_MILLIS)
        .orElseGet(() -> {
          Coordination.Factory sessions = system.sessions(cluster::address, SESSION_MILLIS);
          return (_, node) -> workload.client(sessions.open(node));
        });
  }

  private RealCluster open(SystemUnderTest system, RunFiles files)
      throws IOException, InterruptedException {
    Map<String, String> settings = new TreeMap<>(spec.settings());
    if (!spec.bug().isEmpty()) {
      settings.put("bug", spec.bug());
    }
    UsersContainers users = chosen.brought() == null ? null : chosen.brought().containers();
    if (users != null) {
      return DockerCluster.borrow(system, users, files.folder());
    }
    if (spec.cluster().equals(ENDPOINTS)) {
      return outside.open(system, files);
    }
    Set<ActionKind> planned = FaultKinds.actions(spec.faults());
    if (spec.cluster().equals(DOCKER)) {
      return DockerCluster.open(system, spec.nodes(), files.folder(), settings, planned);
    }
    String first = settings.remove("firstPort");
    return ProcessCluster.open(
        system, spec.nodes(), files.folder(), settings, planned, firstPort(first));
  }

  private static OptionalInt firstPort(@Nullable String text) {
    if (text == null) {
      return OptionalInt.empty();
    }
    try {
      return OptionalInt.of(Integer.parseInt(text));
    } catch (NumberFormatException malformed) {
      throw new UsageException("--set firstPort must be a port number, not " + text);
    }
  }

  private NotStartedException notStarted(String reason, RunFiles files) {
    return new NotStartedException(
        spec.cluster().equals(ENDPOINTS)
            ? "the cluster does not serve as " + spec.system() + ": " + reason
            : "the cluster did not start: " + reason + " (logs in " + files.nodes() + ")");
  }

  /**
   * How much longer clients work at most, so that on a slow machine too every kind of fault and of
   * operation has its turn.
   */
  private long graceMillis() {
    return Math.min(MOST_TIMES * spec.timeLimitMillis(), MOST_GRACE.toMillis());
  }

  private RunCompletion await(CompletableFuture<RunCompletion> end, Runner runner)
      throws IOException, InterruptedException {
    try (ProgressLines.Ticker _ = progress.tick(listener)) {
      long limit =
          spec.timeLimitMillis()
              + runner.mostOvertimeNanos() / 1_000_000
              + ALLOWANCE.plus(outside.commandTime()).toMillis();
      return end.get(limit, TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof OutputException full) {
        throw full;
      }
      throw new IllegalStateException("the run failed: " + failed.getCause(), failed.getCause());
    } catch (TimeoutException hung) {
      throw new IllegalStateException("the run did not end; what there is can be checked", hung);
    }
  }

  private void stayUp(RealCluster cluster, Interruption interruption) throws InterruptedException {
    cluster.nodes().forEach(node -> listener.tell(node + " at " + cluster.address(node)));
    listener.tell("the cluster stays up; Ctrl-C ends it");
    CountDownLatch ended = new CountDownLatch(1);
    interruption.then(ended::countDown);
    ended.await();
  }

  /** Prints the progress of a run at intervals, from the history as it is written. */
  static final class ProgressLines {
    /** Less is told by the rate. */
    private static final double SILENCE_SECONDS = 1;

    private final Stopwatch watch = new Stopwatch();
    private final RunProgress progress = new RunProgress();

    /** A sink that counts what passes. */
    HistorySink before(HistorySink sink) {
      return entry -> {
        sink.append(entry);
        synchronized (progress) {
          progress.seen(entry);
        }
      };
    }

    private String line() {
      synchronized (progress) {
        return line(watch.millis() / 1000, progress.now());
      }
    }

    /** Time, outcomes, rate, leader and faults on one line, and that nothing is served. */
    static String line(long seconds, RunProgress.Now now) {
      String silence =
          now.silent() < SILENCE_SECONDS
              ? ""
              : "; nothing served for %.0f s".formatted(now.silent());
      List<String> faults = now.underWay();
      return "%4d s %s: %d ok, %d failed, %d unknown; %.0f ok/s%s; leader %s; faults: %s"
          .formatted(
              seconds,
              now.phase(),
              now.ok(),
              now.fail(),
              now.info(),
              now.rate(),
              silence,
              now.leader().isEmpty() ? "none" : now.leader(),
              faults.isEmpty() ? "none" : String.join(", ", faults));
    }

    /** Tells the listener until it is closed. */
    Ticker tick(RunListener listener) {
      ScheduledExecutorService timer =
          Executors.newSingleThreadScheduledExecutor(
              Thread.ofPlatform().daemon().name("progress").factory());
      long millis = listener.statusEvery().toMillis();
      var _ =
          timer.scheduleAtFixedRate(
              () -> listener.status(line()), millis, millis, TimeUnit.MILLISECONDS);
      return () -> {
        // Whatever is being said is said before the end.
        timer.close();
        listener.status("");
      };
    }

    /** Stops the telling. */
    interface Ticker extends AutoCloseable {
      @Override
      void close();
    }
  }
}
