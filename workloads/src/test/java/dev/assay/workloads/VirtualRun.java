package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.Injection;
import dev.assay.core.run.RunSpec;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Nemesis;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Whole runs of 5 s of a workload on a {@link FakeService}, in virtual time. */
final class VirtualRun {
  private static final long MOST_NANOS = 60_000_000_000L;
  private static final long MAIN_MILLIS = 5_000;

  final List<Entry> history = new ArrayList<>();
  final FakeService service;
  final VirtualTimeDriver driver = new VirtualTimeDriver();

  VirtualRun() {
    service = new FakeService(driver, 11);
  }

  static final class NoNemesis implements Nemesis {
    @Override
    public void begin(Injection fault, Consumer<FaultReport> done) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void end(int id, Consumer<FaultReport> done) {
      throw new UnsupportedOperationException();
    }
  }

  /** In a closed loop. */
  void run(String name, long seed) {
    run(name, 0, seed);
  }

  void run(String name, double rate, long seed) {
    BuiltInWorkload workload = Workloads.named(name);
    run(name, rate, seed, (_, node) -> workload.client(service.open(node), "run"));
  }

  void run(String name, double rate, long seed, Client.Factory clients) {
    run(Workloads.named(name), rate, seed, clients);
  }

  void run(BuiltInWorkload workload, double rate, long seed, Client.Factory clients) {
    String name = workload.name();
    RunSpec spec =
        RunSpec.of("fake")
            .withCluster("sim")
            .withWorkload(name)
            .withClients(10, rate, MAIN_MILLIS)
            .withSeed(seed);
    RunParts parts =
        new RunParts(
            spec,
            List.of(),
            driver,
            new QuietCluster(driver),
            _ -> new NoNemesis(),
            workload,
            clients,
            history::add);
    CompletableFuture<RunCompletion> end =
        new Runner(parts, RunnerSettings.of(MAIN_MILLIS, 5_000), RunnerOptions.NONE).start();
    assertThat(driver.runUntil(end::isDone, driver.now() + MOST_NANOS)).isTrue();
    assertThat(end.join()).isEqualTo(new RunCompletion.Completed());
  }

  Judgement judge(String name) {
    return Judge.judge(history, WorkloadCheckers.of(name).orElseThrow(), Limits.DEFAULT);
  }

  long completed(String f, EntryType type) {
    return history.stream().filter(entry -> entry.f().equals(f) && entry.type() == type).count();
  }

  /** The history's file. */
  String text() {
    return String.join("\n", history.stream().map(EntryJson::toLine).toList());
  }
}
