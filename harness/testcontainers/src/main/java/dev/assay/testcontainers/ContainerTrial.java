package dev.assay.testcontainers;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Verdict;
import dev.assay.engine.RunOption;
import dev.assay.engine.RunResult;
import dev.assay.engine.define.RunRequest;
import dev.assay.plugin.OwnServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.containers.GenericContainer;

/** Builds and executes a run on your containers, with the defaults of {@code assay run}. */
public final class ContainerTrial {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerTrial.class);

  private final List<GenericContainer<?>> nodes;
  private final RunRequest request = new RunRequest();
  private Path out = Path.of("target", "assay");

  private ContainerTrial(List<GenericContainer<?>> nodes) {
    this.nodes = nodes;
    request.rerun = "the same ContainerTrial with the seed ";
  }

  /**
   * Creates a trial on these nodes; clients use the first exposed port. Containers that are not yet
   * running are started for the run and stopped afterwards.
   */
  public static ContainerTrial of(Collection<? extends GenericContainer<?>> nodes) {
    return new ContainerTrial(List.copyOf(nodes));
  }

  /** The system that the nodes run: {@code reference}, {@code zookeeper} or {@code etcd}. */
  public ContainerTrial system(String system) {
    request.set(RunOption.SYSTEM, system);
    return this;
  }

  /** Your own server, instead of a built-in system. */
  public ContainerTrial server(OwnServer server) {
    request.server = server;
    return this;
  }

  /** The name of the workload. */
  public ContainerTrial workload(String workload) {
    request.workloads = List.of(workload);
    return this;
  }

  /** Fault kinds and groups, or {@code none}. */
  public ContainerTrial faults(String... faults) {
    request.faults = List.of(faults);
    return this;
  }

  /** The number of clients. */
  public ContainerTrial concurrency(int concurrency) {
    request.set(RunOption.CONCURRENCY, concurrency);
    return this;
  }

  /** How long clients run. */
  public ContainerTrial timeLimit(Duration timeLimit) {
    request.set(RunOption.TIME_LIMIT, timeLimit);
    return this;
  }

  /** The seed, to repeat the plan of an earlier run. */
  public ContainerTrial seed(long seed) {
    request.set(RunOption.SEED, seed);
    return this;
  }

  /** The servers' configuration, where their guarantees depend on it. */
  public ContainerTrial settings(Map<String, String> settings) {
    request.set(RunOption.SETTINGS, Map.copyOf(settings));
    return this;
  }

  /** The output folder for runs. */
  public ContainerTrial out(Path out) {
    this.out = out;
    return this;
  }

  /** The result of a run. */
  public record Outcome(Judgement judgement, long seed, Path report) {
    /** Throws an {@link AssertionError} if the verdict is invalid or unknown. */
    public void requireValid() {
      if (judgement.verdict() != Verdict.VALID) {
        throw new AssertionError(
            "%s: %s Seed %s, report %s"
                .formatted(judgement.verdict(), judgement.reason(), seed, report));
      }
    }
  }

  /** Injects faults while clients run, and checks the history. */
  public Outcome run() throws IOException, InterruptedException {
    if (request.has(RunOption.SYSTEM) && request.server != null) {
      throw new IllegalArgumentException(
          "a ContainerTrial takes either server or system, not both");
    }
    try (StartedNodes started = new StartedNodes(nodes)) {
      request.containers = started.start();
      RunResult checked = request.tests().getFirst().run(out, LOG::info);
      return new Outcome(checked.judgement(), checked.spec().seed(), checked.files().report());
    }
  }
}
