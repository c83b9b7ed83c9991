package dev.assay.engine;

import dev.assay.cluster.docker.UsersContainers;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.SystemProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fully specified run.
 *
 * @param faultWords the faults as the user named them
 * @param plan the plan of an earlier run to replay; null to draw one from the seed
 * @param brought the system as an in-process object; null to find it by name or jar file
 */
public record ChosenRun(
    RunSpec spec,
    List<String> faultWords,
    @Nullable List<PlannedFault> plan,
    @Nullable Brought brought) {
  public ChosenRun {
    faultWords = List.copyOf(faultWords);
  }

  public ChosenRun(RunSpec spec, List<String> faultWords, @Nullable List<PlannedFault> plan) {
    this(spec, faultWords, plan, null);
  }

  public ChosenRun(RunSpec spec, List<String> faultWords) {
    this(spec, faultWords, null, null);
  }

  /**
   * A system that cannot be named on the command line.
   *
   * @param again the command that repeats a run, to which the seed is appended
   * @param containers the nodes, if the user has started them
   */
  public record Brought(SystemProvider system, String again, @Nullable UsersContainers containers) {
    public Brought(SystemProvider system, String again) {
      this(system, again, null);
    }
  }

  /**
   * Executes and checks the run, writing its files under {@code out}.
   *
   * @throws UsageException for an invalid setting
   * @throws dev.assay.cluster.EnvironmentException if this machine lacks a prerequisite
   * @throws NotStartedException if the servers did not serve
   * @throws InterruptedRunException if the user interrupted the run
   */
  public JudgedRun run(Path out, RunListener listener) throws IOException, InterruptedException {
    return Run.execute(this, out, listener);
  }
}
