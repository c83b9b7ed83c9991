package dev.assay.cli;

import dev.assay.batch.Shard;
import dev.assay.checker.KnownNames;
import dev.assay.cli.backup.BackupCommands;
import dev.assay.cli.bugs.BugsCommand;
import dev.assay.cli.check.CheckCommand;
import dev.assay.cli.check.ConvertCommand;
import dev.assay.cli.check.GenerateCommand;
import dev.assay.cli.results.CompareCommand;
import dev.assay.cli.results.MergeCommand;
import dev.assay.cli.results.ReportCommand;
import dev.assay.cli.results.ServeCommand;
import dev.assay.cli.ring.RingCommand;
import dev.assay.cli.run.DoctorCommand;
import dev.assay.cli.run.ExploreCommand;
import dev.assay.cli.run.InitCommand;
import dev.assay.cli.run.RunCommand;
import dev.assay.cli.run.SimulateCommand;
import dev.assay.cli.run.SuiteCommand;
import dev.assay.cli.run.TryCommand;
import dev.assay.cli.shrink.ShrinkCommand;
import dev.assay.core.run.FolderLock;
import dev.assay.core.run.SecretMask;
import dev.assay.core.run.Secrets;
import dev.assay.core.run.StartDate;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.TimeSpan;
import dev.assay.engine.UsageException;
import dev.assay.output.CommandProvider;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The commands, and how their arguments are parsed. */
@Command(
    name = "assay",
    resourceBundle = CommandHelp.BUNDLE,
    mixinStandardHelpOptions = true,
    modelTransformer = Commands.WithProvided.class,
    subcommands = {
      RunCommand.class,
      TryCommand.class,
      SuiteCommand.class,
      ExploreCommand.class,
      SimulateCommand.class,
      MergeCommand.class,
      CheckCommand.class,
      ConvertCommand.class,
      GenerateCommand.class,
      ShrinkCommand.class,
      BugsCommand.class,
      ReportCommand.class,
      CompareCommand.class,
      ServeCommand.class,
      DoctorCommand.class,
      RingCommand.class,
      ServerCommand.class,
      BackupCommands.Create.class,
      BackupCommands.Restore.class,
      InitCommand.class,
      ListCommand.class,
      Commands.Completion.class,
      Commands.Help.class
    })
public final class Commands implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  /** Adds the commands of other modules, and then completes the help of all. */
  static final class WithProvided implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec assay) {
      ServiceLoader.load(CommandProvider.class).forEach(each -> each.addTo(assay.commandLine()));
      return new CommandHelp().transform(assay);
    }
  }

  /** A root with only {@code check}: building the others takes longer than most checks. */
  @Command(
      name = "assay",
      resourceBundle = CommandHelp.BUNDLE,
      modelTransformer = CommandHelp.class,
      subcommands = CheckCommand.class)
  private static final class CheckOnly {}

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "no command given");
  }

  static int execute(boolean check, String... arguments) {
    // Its warnings quote whole arguments, which may be secrets.
    CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
    try {
      return WrongUsage.withConverters(new CommandLine(check ? new CheckOnly() : new Commands()))
          .setParameterExceptionHandler(Commands::wrongUsage)
          .setExecutionExceptionHandler((failure, command, _) ->
              Main.failed(failure, command.getCommandSpec().qualifiedName()))
          .setExitCodeExceptionMapper(_ -> ExitCode.INTERNAL)
          .execute(arguments);
    } finally {
      FolderLock.releaseRuns();
    }
  }

  private static int wrongUsage(ParameterException wrong, String[] arguments) {
    String command = wrong.getCommandLine().getCommandSpec().qualifiedName();
    List<String> secrets =
        Stream.of(arguments)
            .map(word -> word.replaceFirst("^--set=", "").split("=", 2))
            .filter(pair -> pair.length == 2 && Secrets.isName(pair[0]))
            .map(pair -> pair[1])
            .toList();
    Main.complain(
        command,
        SecretMask.of(secrets).masked(WrongUsage.text(wrong)) + " (see " + command + " --help)");
    return ExitCode.USAGE;
  }

  /** The messages for wrong options and arguments. */
  static final class WrongUsage {
    private WrongUsage() {}

    /** One line with the error, and a suggestion or the description of the option. */
    static String text(ParameterException wrong) {
      CommandSpec command = wrong.getCommandLine().getCommandSpec();
      String text = String.valueOf(wrong.getMessage());
      if (wrong instanceof UnmatchedArgumentException unmatched
          && !unmatched.getUnmatched().isEmpty()) {
        String word = unmatched.getUnmatched().getFirst().split("=", 2)[0];
        Set<String> commands = command.subcommands().keySet();
        if (unmatched.isUnknownOption()) {
          return text + KnownNames.guess(word, command.optionsMap().keySet());
        }
        return commands.isEmpty() ? text : KnownNames.unknown("command", word, commands);
      }
      if (wrong.getArgSpec() instanceof PositionalParamSpec argument
          && argument.converters().length > 0) {
        // Picocli's prefix would name the argument by its index.
        return text.substring(text.indexOf("): ") + "): ".length());
      }
      return about(wrong) instanceof OptionSpec option
          ? "%s. %s: %s"
              .formatted(text, option.longestName(), String.join(" ", option.description()))
          : text;
    }

    private static @Nullable ArgSpec about(ParameterException wrong) {
      return wrong instanceof MissingParameterException missing && !missing.getMissing().isEmpty()
          ? missing.getMissing().getFirst()
          : wrong.getArgSpec();
    }

    /** Registers the converters of all options; errors name no Java type. */
    static CommandLine withConverters(CommandLine command) {
      ITypeConverter<Long> longs = text -> number(text, Long::valueOf, "an integer");
      ITypeConverter<Integer> integers = text -> number(text, Integer::valueOf, "an integer");
      ITypeConverter<Double> doubles = text -> number(text, Double::valueOf, "a number");
      return command
          .registerConverter(Duration.class, checked(TimeSpan::parse))
          .registerConverter(Instant.class, checked(StartDate::parse))
          .registerConverter(TimeRange.class, checked(TimeSpan::range))
          .registerConverter(Shard.class, checked(text -> Shard.of(text, System.getenv())))
          .registerConverter(Long.class, longs)
          .registerConverter(long.class, longs)
          .registerConverter(Integer.class, integers)
          .registerConverter(int.class, integers)
          .registerConverter(Double.class, doubles)
          .registerConverter(double.class, doubles);
    }

    private static <T> ITypeConverter<T> checked(Function<String, T> read) {
      return text -> {
        try {
          return read.apply(text);
        } catch (IllegalArgumentException wrong) {
          throw new TypeConversionException(wrong.getMessage());
        }
      };
    }

    private static <T extends Number> T number(String text, Function<String, T> read, String what) {
      try {
        return read.apply(text);
      } catch (NumberFormatException none) {
        boolean digits = text.matches("[+-]?[0-9]+");
        throw new TypeConversionException(
            "'%s' is %s".formatted(text, digits ? "too large" : "not " + what));
      }
    }
  }

  /** Prints the help of the command that its arguments name. */
  @Command(name = "help")
  static final class Help extends Subcommand {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "COMMAND", descriptionKey = "names")
    private List<String> names = List.of();

    @Override
    public Integer call() {
      CommandLine command = spec.root().commandLine();
      for (String name : names) {
        Map<String, CommandLine> below = command.getSubcommands();
        UsageException.refuse(
            below.isEmpty(),
            "%s has no subcommand %s".formatted(command.getCommandSpec().qualifiedName(), name));
        UsageException.refuse(
            !below.containsKey(name), KnownNames.unknown("command", name, below.keySet()));
        command = Objects.requireNonNull(below.get(name));
      }
      System.out.print(command.getUsageMessage());
      return ExitCode.VALID;
    }
  }

  /** Prints picocli's completion script, which works in bash and zsh. */
  @Command(name = "completion")
  static final class Completion extends Subcommand {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
      System.out.print(AutoComplete.bash("assay", spec.root().commandLine()));
      try (InputStream addition = Commands.class.getResourceAsStream("completion.bash")) {
        Objects.requireNonNull(addition).transferTo(System.out);
      }
      return ExitCode.VALID;
    }
  }
}
