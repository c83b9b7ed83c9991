package dev.assay.engine;

import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StartDate;
import java.util.List;

/** Writes the command line that repeats a run. */
public final class RepeatCommand {
  /** The system of a command that names none. */
  public static final String DEFAULT_SYSTEM = "reference";

  private static final RunSpec DEFAULTS = RunSpec.of(DEFAULT_SYSTEM);

  private RepeatCommand() {}

  /** {@code faultWords} are the faults as the user named them. */
  public static String of(RunSpec spec, List<String> faultWords) {
    FaultPolicy policy = spec.faultPolicy();
    // Explicit times would turn the stretches off; a run that has them uses the default times.
    FaultPolicy given =
        policy.swarm().isEmpty() ? policy : FaultPolicy.DEFAULT.steadyIf(policy.steady());
    return command("run", spec.withFaults(faultWords).withFaultPolicy(given), RunOption.all())
        .toString();
  }

  /** A command with the options that select a run's system and its kind of cluster. */
  public static PastedCommand system(String name, RunSpec spec) {
    return command(name, spec, List.of(RunOption.SYSTEM, RunOption.CLUSTER, RunOption.START_DATE));
  }

  /** A command with the user's own parts, and with those of these options that it needs. */
  public static PastedCommand command(String name, RunSpec spec, List<RunOption<?>> options) {
    PastedCommand command = new PastedCommand(name).words(spec.own().options());
    options.stream()
        .filter(option -> isNeeded(option, spec))
        .flatMap(option -> option.uses(spec).stream())
        .filter(words -> !words.contains(""))
        .forEach(command::words);
    return command;
  }

  /** Omits default values, and those that the user's own parts determine. */
  private static boolean isNeeded(RunOption<?> option, RunSpec spec) {
    RunSpec.Own own = spec.own();
    boolean unusual = !option.uses(spec).equals(option.uses(DEFAULTS));
    // A description file has its own defaults.
    boolean described = !own.file().isEmpty();
    boolean started = own.endpoints().isEmpty() && own.compose().isEmpty();
    if (option == RunOption.SYSTEM) {
      return unusual && !described && own.client().isEmpty();
    }
    if (option == RunOption.CLUSTER) {
      return spec.cluster().equals(StartDate.CLUSTER)
          || (unusual && started && own.hosts().isEmpty());
    }
    if (option == RunOption.NODES) {
      return started && (unusual || described || !own.hosts().isEmpty());
    }
    return unusual || described || option.has(RunOption.Trait.ALWAYS_SHOWN);
  }
}
