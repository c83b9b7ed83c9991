package dev.assay.tools.bench;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.History;
import dev.assay.checker.history.Nil;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.HistoryWriter;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.runner.RealTimeDriver;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import dev.assay.engine.Run;
import dev.assay.engine.Stage;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Measures the runner's own throughput: a register workload on real time, against a map in this
 * process that answers at once. The history is written and checked.
 */
public record RunnerBench(int clients, long millis, int rounds, long seed) {
  private static final long GRACE_MILLIS = 60_000;
  private static final String WORKLOAD = "register";

  public RunnerBench {
    if (clients < 1 || millis < 1 || rounds < 1) {
      throw new UsageException("--concurrency, --seconds and --rounds must be at least 1");
    }
  }

  /** Returns the verdicts of the measured rounds. Leaves nothing in {@code folder}. */
  public List<Verdict> run(Path folder, Figure.Listener listener)
      throws IOException, InterruptedException {
    List<Verdict> verdicts = new ArrayList<>();
    Path run = Files.createTempDirectory(Files.createDirectories(folder), "bench-");
    try {
      Rounds.measure(1, rounds, number -> round(number, run, verdicts, listener))
          .figures("runner.")
          .forEach(listener::figure);
      return verdicts;
    } finally {
      RunFiles.delete(run);
    }
  }

  private List<Reading> round(int number, Path run, List<Verdict> all, Figure.Listener listener)
      throws IOException, InterruptedException {
    RunSpec memory = RunRequest.DEFAULTS.withSystem("memory").withWorkload(WORKLOAD);
    RunSpec spec = memory.withClients(clients, 0, millis).withSeed(seed + number);
    Path file = run.resolve("history.jsonl");
    long cpu = Rounds.processCpu();
    try (HistoryWriter writer = HistoryWriter.create(file);
        Stage stage = new MemoryStage(spec)) {
      var _ = stage.drive(spec, spec.faults(), List.of(), false, writer);
    }
    cpu = Rounds.processCpu() - cpu;
    List<Entry> history = History.read(file).entries();
    Files.delete(file);
    LongSummaryStatistics ends = times(history, EntryType::completes);
    long nanos = ends.getMax() - times(history, type -> type == EntryType.INVOKE).getMin();
    double perSecond = ends.getCount() / (Math.max(1, nanos) / 1e9);
    Verdict verdict = Run.check(Workloads.named(spec.workload()), history).verdict();
    if (number > 0) {
      all.add(verdict);
      listener.report(
          "%d operations, %.0f per second, %s", ends.getCount(), perSecond, verdict.word());
    }
    return List.of(
        new Reading("operations-per-second", "ops/s", perSecond),
        new Reading("cpu-per-operation", "us", cpu / 1e3 / ends.getCount()));
  }

  /** The times of the main phase's entries of some types. */
  private static LongSummaryStatistics times(List<Entry> history, Predicate<EntryType> types) {
    return history.stream()
        .takeWhile(entry -> entry.type() != EntryType.EVENT || !entry.f().equals("healed"))
        .filter(entry -> types.test(entry.type()))
        .collect(Collectors.summarizingLong(Entry::time));
  }

  /** A cluster without faults: registers in a map, served by one thread. */
  private static final class MemoryStage implements Stage, Cluster {
    private final RunSpec spec;
    private final Map<String, Object> registers = new HashMap<>();
    private final CompletableFuture<RunCompletion> crashed = new CompletableFuture<>();
    private final RealTimeDriver driver = new RealTimeDriver(crashed::completeExceptionally);
    private final ExecutorService server =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name("memory").daemon().factory());

    MemoryStage(RunSpec spec) {
      this.spec = spec;
    }

    @Override
    public Parts parts() {
      RunnerSettings settings = RunnerSettings.of(spec.timeLimitMillis(), GRACE_MILLIS);
      Client.Factory clients = (_, _) -> new MemoryClient();
      return new Parts(driver, this, Workloads.named(WORKLOAD), clients, settings, false);
    }

    @Override
    public void execute(Runner runner) throws IOException, InterruptedException {
      var ended = runner.start().applyToEither(crashed, same -> same);
      RunCompletion end = Load.await(ended, spec.timeLimitMillis() + GRACE_MILLIS);
      if (!(end instanceof RunCompletion.Completed)) {
        throw new IllegalStateException("the run ended early: " + end.getClass().getSimpleName());
      }
    }

    private Outcome outcome(Operation operation) {
      String key = String.valueOf(operation.key());
      Object value = operation.value();
      if (operation.f().equals("read")) {
        return new Outcome.Ok(registers.getOrDefault(key, Nil.NIL), null);
      } else if (operation.f().equals("write")) {
        registers.put(key, Objects.requireNonNull(value));
      } else if (operation.f().equals("cas")
          && !(value instanceof List<?> pair && registers.replace(key, pair.get(0), pair.get(1)))) {
        return new Outcome.Fail("mismatch", true);
      }
      return new Outcome.Ok(null, null);
    }

    @Override
    public List<String> nodes() {
      return spec.nodeNames();
    }

    @Override
    public void start(Consumer<String> done) {
      done.accept("");
    }

    @Override
    public void status(String node, Consumer<NodeStatus> done) {
      done.accept(new NodeStatus(true, "serving", -1, ""));
    }

    @Override
    public void inject(FaultAction action, Consumer<Evidence> done) {
      throw new UnsupportedOperationException("the benchmark's stub cluster cannot inject faults");
    }

    @Override
    public void heal(FaultAction action, Consumer<Evidence> done) {
      throw new UnsupportedOperationException("the benchmark's stub cluster cannot heal faults");
    }

    @Override
    public void listen(Consumer<NodeEvent> listener) {}

    @Override
    public void close() {
      server.close();
      driver.close();
    }

    private final class MemoryClient implements Client {
      @Override
      public void invoke(Operation operation, Consumer<Outcome> completion) {
        server.execute(() -> completion.accept(outcome(operation)));
      }

      @Override
      public String session() {
        return "";
      }

      @Override
      public void close() {}
    }
  }
}
