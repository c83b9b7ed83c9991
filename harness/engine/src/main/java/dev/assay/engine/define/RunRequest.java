package dev.assay.engine.define;

import dev.assay.cluster.docker.UsersContainers;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.plugin.OwnServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The options of a command or a Java test. The caller sets those that the user has given; null or
 * empty ones come from an earlier run or from the defaults. Not thread-safe.
 */
public final class RunRequest {

  /** The default run, but without faults. */
  public static final RunSpec DEFAULTS = RunSpec.of(RepeatCommand.DEFAULT_SYSTEM);

  public @Nullable String system;
  public @Nullable String cluster;
  public @Nullable Integer nodes;
  public @Nullable String bug;
  public Map<String, String> settings = Map.of();
  public RunSpec.Own own = RunSpec.Own.NONE;
  public List<String> workloads = List.of();
  public @Nullable Integer concurrency;
  public @Nullable Double rate;
  public @Nullable Duration timeLimit;
  public @Nullable Long seed;
  public @Nullable Instant startDate;
  public List<String> faults = List.of();
  public FaultPolicy faultTimes = FaultPolicy.DEFAULT;

  /** The folder of an earlier run to repeat. */
  public @Nullable Path from;

  /** A Java test's own server. */
  public @Nullable OwnServer server;

  /** The lease that a Java test states for its {@link #server}. */
  public @Nullable Duration lease;

  /** The nodes, if a Java test has started them; the settings then describe their servers. */
  public @Nullable UsersContainers containers;

  /** The command that repeats a Java test, without the seed. */
  public String rerun = "";

  /** One test per workload, ready to run here. Throws {@link UsageException} if invalid. */
  public List<TestDefinition> tests() throws IOException {
    return resolved().stream().map(Resolved::test).toList();
  }

  /** A test, and its relation to the run of {@link #from}; that is null without such a run. */
  public record Resolved(TestDefinition test, @Nullable Replay replay) {}

  /** Like {@link #tests}. */
  public List<Resolved> resolved() throws IOException {
    return new RequestResolver(this).tests();
  }

  /** The requested cluster, system and seeded bug, whichever workloads the system supports. */
  public RunSpec place() throws IOException {
    return place(List.of("none"), _ -> {});
  }

  /**
   * The same, for runs with these kinds and groups of faults. If only virtual time has a claimed
   * fault, the cluster is that, and {@code notice} gets the reason.
   */
  public RunSpec place(List<String> words, Consumer<String> notice) throws IOException {
    return new RequestResolver(this).place(words, notice);
  }
}
