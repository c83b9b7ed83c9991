package dev.assay.cli.run;

import dev.assay.cli.output.ExitCode;
import dev.assay.cli.output.Subcommand;
import dev.assay.cli.output.TerminalListener;
import dev.assay.cli.output.VerdictText;
import dev.assay.engine.ChosenRun;
import dev.assay.engine.EarlyStop;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.JudgedRun;
import dev.assay.engine.RingRuns;
import dev.assay.engine.RunRequest;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.system.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a workload under faults and judges it. Defaults come from {@code --from}, if given. */
@Command(
    name = "run",
    description = "Starts a cluster, lets clients work, breaks it meanwhile, and judges.")
public final class RunCommand extends Subcommand.WithResults {
  @Option(names = "--system", description = "The system under test.")
  private @Nullable String system;

  @Option(
      names = "--ensembles",
      description = "A ring of so many ensembles, of which one leaves and joins (docs/ring.md).")
  private @Nullable Integer ensembles;

  @Option(
      names = "--workload",
      split = ",",
      description = "What clients do (register); several run one after the other.")
  private List<String> workloads = List.of();

  @Option(
      names = "--faults",
      split = ",",
      description = "Kinds and groups of faults (mixed), or none.")
  private List<String> faults = List.of();

  @Option(names = "--concurrency", description = "How many clients (10).")
  private @Nullable Integer concurrency;

  @Option(
      names = "--rate",
      paramLabel = "OPS",
      description = "Operations a second over all clients; without it, a closed loop.")
  private @Nullable Double rate;

  @Option(names = "--time-limit", description = "How long the clients work (30s).")
  private @Nullable Duration timeLimit;

  @Option(
      names = "--seed",
      description = "A whole number that all randomness comes from; the same one repeats a run.")
  private @Nullable Long seed;

  @Mixin private TargetOptions target = new TargetOptions();

  @Option(names = "--from", paramLabel = "RUN", description = "Repeats that run.")
  private @Nullable Path from;

  @Option(
      names = "--schedule",
      description = "Injects the faults of this file, step by step (docs/explore.md).")
  private @Nullable Path schedule;

  @Option(
      names = "--keep",
      description = "Leaves the cluster up after the run, until Ctrl-C or the process's end.")
  private boolean keep;

  @Option(
      names = "--stop-early",
      description = "Clients stop as soon as a promise is broken (workloads register and set).")
  private boolean stopEarly;

  @Override
  public Integer call() throws Exception {
    List<Integer> codes = new ArrayList<>();
    List<ChosenRun> all = chosen();
    for (ChosenRun chosen : all) {
      requireStoppable(chosen);
      Systems.requireReady(chosen);
    }
    for (ChosenRun chosen : all) {
      JudgedRun judged = chosen.run(out, new TerminalListener(keep, stopEarly));
      refreshIndex(out);
      VerdictText.print(judged, json);
      new GitHubActions(System.getenv()).summarize(Files.readString(judged.files().summary()));
      codes.add(ExitCode.of(judged.judgement().verdict()));
      if (judged.healFailed()) {
        break;
      }
    }
    return ExitCode.gravest(codes);
  }

  private void requireStoppable(ChosenRun chosen) {
    if (!stopEarly) {
      return;
    }
    if (Backends.of(chosen.spec()).simulated()) {
      throw new UsageException("--stop-early is for real clusters; a run on virtual time is quick");
    }
    String workload = chosen.spec().workload();
    if (!EarlyStop.workloads().contains(workload)) {
      throw new UsageException(
          "--stop-early judges %s while they run, not %s"
              .formatted(String.join(" and ", EarlyStop.workloads()), workload));
    }
  }

  /** One for each workload. Throws {@link UsageException} for what is not there. */
  public List<ChosenRun> chosen() throws IOException {
    if (schedule == null) {
      return requested();
    }
    UsageException.refuse(
        from != null || !faults.isEmpty() || timeLimit != null || target.times().paced(),
        "--schedule sets the faults and their times: leave out --from, --faults, --time-limit,"
            + " --fault-duration and --fault-interval");
    FaultSchedule file = FaultSchedule.read(schedule);
    faults = file.kinds().isEmpty() ? List.of("none") : file.kinds();
    workloads = workloads.isEmpty() ? file.get("workload").stream().toList() : workloads;
    target.nodes = given(target.nodes, file.get("nodes").map(Integer::valueOf));
    concurrency = given(concurrency, file.get("concurrency").map(Integer::valueOf));
    rate = given(rate, file.get("rate").map(Double::valueOf));
    return requested().stream().map(run -> file.on(run.spec())).toList();
  }

  private static <T> @Nullable T given(@Nullable T option, Optional<T> inFile) {
    return option == null ? inFile.orElse(null) : option;
  }

  private List<ChosenRun> requested() throws IOException {
    return new RunRequest(
            system,
            target.cluster,
            target.nodes,
            workloads,
            faults,
            concurrency,
            rate,
            timeLimit,
            seed,
            target.bug,
            RingRuns.with(target.settings, ensembles),
            target.own(),
            from,
            target.times())
        .chosen();
  }
}
