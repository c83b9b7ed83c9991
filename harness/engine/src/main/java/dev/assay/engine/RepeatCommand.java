package dev.assay.engine;

import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StartDate;
import dev.assay.core.run.TimeRange;
import java.util.List;

/** Writes the command line that repeats a run. */
public final class RepeatCommand {
  /** The system of a command that names none. */
  public static final String DEFAULT_SYSTEM = "reference";

  private RepeatCommand() {}

  /** {@code faultWords} are the faults as the user named them. */
  public static String of(RunSpec spec, List<String> faultWords) {
    PastedCommand command = system("run", spec);
    // A description file has its own defaults, so no option is omitted for it.
    boolean described = !spec.own().file().isEmpty();
    if (spec.own().endpoints().isEmpty() && spec.own().compose().isEmpty()) {
      command.option(
          "--nodes", spec.nodes(), described || !spec.own().hosts().isEmpty() ? "" : "3");
    }
    // Explicit times would turn the stretches off; a run that has them uses the default times.
    FaultPolicy times =
        spec.faultPolicy().swarm().isEmpty() ? spec.faultPolicy() : FaultPolicy.DEFAULT;
    return command
        .option("--workload", spec.workload())
        .option("--faults", faultWords.isEmpty() ? "none" : String.join(",", faultWords))
        .option("--fault-duration", times.duration())
        .option("--fault-interval", times.interval())
        .words(spec.faultPolicy().steady() ? List.of("--steady-partitions") : List.of())
        .option("--concurrency", spec.concurrency(), described ? "" : "10")
        .option("--rate", spec.rate() == 0 && !described ? null : spec.rate())
        .option("--time-limit", TimeRange.text(spec.timeLimitMillis()))
        .option("--bug", spec.bug())
        .settings(spec.settings())
        .option("--seed", spec.seed())
        .toString();
  }

  /** A command with the options that select a run's system and its kind of cluster. */
  public static PastedCommand system(String name, RunSpec spec) {
    RunSpec.Own own = spec.own();
    boolean started = own.endpoints().isEmpty() && own.compose().isEmpty() && own.hosts().isEmpty();
    return new PastedCommand(name)
        .words(own.options())
        .option(
            "--system",
            own.client().isEmpty() && own.file().isEmpty() ? spec.system() : "",
            DEFAULT_SYSTEM)
        .option("--cluster", started ? spec.cluster() : "", "process")
        .option(StartDate.OPTION, spec.startDate());
  }
}
