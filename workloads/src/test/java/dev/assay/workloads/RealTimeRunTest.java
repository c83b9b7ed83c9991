package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.Operations;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.Injection;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.HistoryWriter;
import dev.assay.core.run.RunSpec;
import dev.assay.core.runner.RealTimeDriver;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Nemesis;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The same runner on a real clock, with replies from many threads. */
@Timeout(120)
class RealTimeRunTest {
  @TempDir private Path folder;

  private final Queue<Throwable> crashes = new ConcurrentLinkedQueue<>();
  private final Semaphore replies = new Semaphore(0);

  /** A service whose replies come from a thread of their own each; its state has one lock. */
  private final class ThreadedService implements Coordination.Factory {
    private final VirtualTimeDriver instant = new VirtualTimeDriver();
    private final FakeService service = new FakeService(instant, 1);

    @Override
    public synchronized Coordination open(String node) {
      Coordination session = service.open(node);
      return new Coordination() {
        @Override
        public void submit(Request request, Consumer<Reply> completion) {
          Thread.ofVirtual().start(() -> completion.accept(answer(session, request)));
        }

        @Override
        public String session() {
          return session.session();
        }

        @Override
        public void close() {}
      };
    }

    private synchronized Coordination.Reply answer(
        Coordination session, Coordination.Request request) {
      CompletableFuture<Coordination.Reply> reply = new CompletableFuture<>();
      session.submit(request, reply::complete);
      boolean _ = instant.runUntil(reply::isDone, Long.MAX_VALUE);
      replies.release();
      return reply.join();
    }
  }

  private static final class CalmNemesis implements Nemesis {
    @Override
    public void begin(Injection fault, Consumer<FaultReport> done) {
      end(fault.id(), done);
    }

    @Override
    public void end(int id, Consumer<FaultReport> done) {
      var report = new FaultReport(new Evidence(true, "seen", Map.of()), null, List.of());
      Thread.ofVirtual().start(() -> done.accept(report));
    }
  }

  private void awaitReplies(int count) throws InterruptedException {
    assertThat(replies.tryAcquire(count, 60, TimeUnit.SECONDS)).as("%d replies", count).isTrue();
  }

  /** The test ends the run, after a number of replies. */
  private Runner runner(RealTimeDriver driver, HistoryWriter writer) {
    long millis = 600_000;
    BuiltInWorkload workload = Workloads.named("register");
    RunSpec spec =
        RunSpec.of("fake")
            .withCluster("sim")
            .withFaults(List.of("kill"))
            .withClients(10, 2_000, millis)
            .withSeed(1);
    List<PlannedFault> plan =
        List.of(new PlannedFault(0, "kill", 50_000_000, 50_000_000, Map.of()));
    Coordination.Factory service = new ThreadedService();
    return new Runner(
        new RunParts(
            spec,
            plan,
            driver,
            new QuietCluster(driver),
            _ -> new CalmNemesis(),
            workload,
            (_, node) -> workload.client(service.open(node), "run"),
            writer),
        RunnerSettings.of(millis, 5_000),
        RunnerOptions.NONE);
  }

  @Test
  void aRealTimeRunIsValidAndItsFileCanBeChecked() throws Exception {
    Path file = folder.resolve("history.jsonl");
    try (RealTimeDriver driver = new RealTimeDriver(crashes::add);
        HistoryWriter writer = HistoryWriter.create(file)) {
      Runner runner = runner(driver, writer);
      CompletableFuture<RunCompletion> end = runner.start();
      awaitReplies(2_000);
      runner.enough();
      assertThat(end.get(60, TimeUnit.SECONDS)).isEqualTo(new RunCompletion.Completed());
    }
    History history = History.read(file);
    Judgement judgement =
        Judge.judge(
            history.entries(), WorkloadCheckers.of("register").orElseThrow(), Limits.DEFAULT);
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
    assertThat(judgement.operationsInAll().ok()).isGreaterThan(200);
    assertThat(crashes).isEmpty();
  }

  @Test
  void anInterruptInRealTimeLeavesAHistoryThatCanBeRead() throws Exception {
    Path file = folder.resolve("history.jsonl");
    try (RealTimeDriver driver = new RealTimeDriver(crashes::add);
        HistoryWriter writer = HistoryWriter.create(file)) {
      Runner runner = runner(driver, writer);
      CompletableFuture<RunCompletion> end = runner.start();
      awaitReplies(1_000);
      runner.cancel();
      assertThat(end.get(30, TimeUnit.SECONDS)).isEqualTo(new RunCompletion.Interrupted());
    }
    History history = History.read(file);
    assertThat(Operations.pair(history.entries()))
        .isNotEmpty()
        .allMatch(operation -> operation.completion() != null);
    assertThat(history.entries().getLast().type()).isEqualTo(EntryType.EVENT);
    assertThat(Events.of(history.entries(), Events.END)).isEmpty();
  }

  @Test
  void aWriterThatIsClosedTooEarlyEndsTheRunExceptionally() throws IOException {
    try (RealTimeDriver driver = new RealTimeDriver(crashes::add)) {
      HistoryWriter writer = HistoryWriter.create(folder.resolve("history.jsonl"));
      writer.close();
      CompletableFuture<RunCompletion> end = runner(driver, writer).start();
      assertThat(end).failsWithin(Duration.ofSeconds(30));
    }
  }
}
