package dev.assay.engine.define;

import static dev.assay.engine.UsageException.refuse;

import dev.assay.cluster.docker.UsersContainers;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemAdapter;
import dev.assay.core.system.SystemProvider;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.system.Systems;
import dev.assay.plugin.OwnServer;
import dev.assay.plugin.OwnSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request for runs. Null or empty values come from an earlier run or from the defaults.
 *
 * @param workloads run one after the other
 * @param faults fault kinds and groups
 * @param from the folder of an earlier run to repeat
 * @param times the timing of faults
 */
public record RunRequest(
    @Nullable String system,
    @Nullable String cluster,
    @Nullable Integer nodes,
    List<String> workloads,
    List<String> faults,
    @Nullable Integer concurrency,
    @Nullable Double rate,
    @Nullable Duration timeLimit,
    @Nullable Long seed,
    @Nullable String bug,
    Map<String, String> settings,
    RunSpec.Own own,
    @Nullable Path from,
    FaultPolicy times) {

  /** The default run, but without faults. */
  public static final RunSpec DEFAULTS =
      new RunSpec(
          RepeatCommand.DEFAULT_SYSTEM,
          "process",
          3,
          "register",
          List.of(),
          10,
          0,
          30_000,
          0,
          "",
          Map.of());

  /** One test per workload, ready to run here. Throws {@link UsageException} if invalid. */
  public List<TestDefinition> tests() throws IOException {
    return tests(null, null, "");
  }

  /**
   * The tests of a Java program.
   *
   * @param server its own server, if any
   * @param containers the nodes, if it has started them; the settings then describe their servers
   * @param rerun the command that repeats the program, without the seed
   */
  public List<TestDefinition> tests(
      @Nullable OwnServer server, @Nullable UsersContainers containers, String rerun)
      throws IOException {
    refuse(
        containers != null && (cluster != null || nodes != null || bug != null),
        "the test's containers define the cluster: omit the options cluster, nodes and bug");
    SystemProvider provider = null;
    if (server != null) {
      provider = UsageException.unlessGiven(() -> new SystemAdapter(new OwnSystem(server)));
    } else if (containers != null) {
      provider = Systems.client(system == null ? DEFAULTS.system() : system);
    }
    return new RequestResolver(this, provider, containers, provider == null ? "" : rerun).tests();
  }

  /** The requested cluster, system and seeded bug, whichever workloads the system supports. */
  public RunSpec place() throws IOException {
    return new RequestResolver(this, null, null, "").place();
  }
}
