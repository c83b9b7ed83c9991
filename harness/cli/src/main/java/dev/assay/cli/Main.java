package dev.assay.cli;

import dev.assay.checker.KnownNames;
import dev.assay.checker.history.HistoryException;
import dev.assay.cli.bench.BenchCommand;
import dev.assay.cli.bugs.BugsCommand;
import dev.assay.cli.check.CheckCommand;
import dev.assay.cli.check.ConvertCommand;
import dev.assay.cli.check.GenerateCommand;
import dev.assay.cli.output.ExitCode;
import dev.assay.cli.output.RunLog;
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
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NoInputException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.TimeSpan;
import dev.assay.engine.UsageException;
import dev.assay.engine.system.Versions;
import dev.assay.lab.Shard;
import dev.assay.report.text.TerminalText;
import dev.assay.ring.admin.RingException;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line. */
@Command(
    name = "assay",
    description = "A trial by fault for coordination servers.",
    mixinStandardHelpOptions = true,
    modelTransformer = Main.ValueLabels.class,
    versionProvider = Main.Version.class,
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
      BenchCommand.class,
      RingCommand.class,
      Main.ServerCommand.class,
      BackupCommands.Create.class,
      BackupCommands.Restore.class,
      InitCommand.class
    })
public final class Main implements Runnable {
  @Spec private CommandSpec spec = CommandSpec.create();

  /** The same with one command: setting up the others takes longer than most checks. */
  @Command(
      name = "assay",
      modelTransformer = ValueLabels.class,
      versionProvider = Version.class,
      subcommands = CheckCommand.class)
  private static final class CheckOnly {}

  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"assay " + Versions.assay()};
    }
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "which command? See assay --help");
  }

  /** Ends the process with the exit code of the command. */
  public static void main(String[] arguments) {
    int code = ExitCode.INTERNAL;
    try {
      StandardOutput out = new StandardOutput(new FileOutputStream(FileDescriptor.out));
      System.setOut(out.printer());
      code = printed(guarded(() -> execute(arguments)), out);
    } finally {
      // Whatever is thrown here, too, for lack of memory say: Java itself would end with 1.
      System.exit(code);
    }
  }

  /** A violation was found, whether or not it could be printed. */
  public static int printed(int code, StandardOutput out) {
    System.out.flush();
    if (out.failure() == null || code == ExitCode.INVALID || code > ExitCode.UNKNOWN) {
      return code;
    }
    complain("assay", "cannot write to the standard output: " + out.failure().getMessage());
    return ExitCode.NO_OUTPUT;
  }

  /** An uncaught error must not exit with 1, which means that a violation was found. */
  static int guarded(IntSupplier command) {
    try {
      return command.getAsInt();
    } catch (OutOfMemoryError full) {
      long megabytes = Runtime.getRuntime().maxMemory() >> 20;
      complain("assay", "the %d MB of memory that it may use do not suffice".formatted(megabytes));
    } catch (RuntimeException | Error fault) {
      complain("assay", "a fault of the harness itself: " + fault + traced(fault));
    }
    return ExitCode.INTERNAL;
  }

  /** Runs a command line and returns its exit code. */
  public static int execute(String... arguments) {
    boolean check = arguments.length > 0 && arguments[0].equals("check");
    CheckCommand plain = check ? CheckCommand.ofPlain(arguments) : null;
    if (plain == null) {
      return parseAndExecute(check, arguments);
    }
    try {
      return plain.call();
    } catch (RuntimeException failure) {
      return failed(failure, "assay check");
    }
  }

  private static int parseAndExecute(boolean check, String... arguments) {
    return WrongUsage.withConverters(new CommandLine(check ? new CheckOnly() : new Main()))
        .setParameterExceptionHandler(Main::wrongUsage)
        .setExecutionExceptionHandler(
            (failure, command, _) -> failed(failure, command.getCommandSpec().qualifiedName()))
        .setExitCodeExceptionMapper(_ -> ExitCode.INTERNAL)
        .execute(arguments);
  }

  private static int wrongUsage(ParameterException wrong, String[] arguments) {
    String command = wrong.getCommandLine().getCommandSpec().qualifiedName();
    complain(command, WrongUsage.text(wrong) + " (see " + command + " --help)");
    return ExitCode.USAGE;
  }

  private static int failed(Exception failure, String name) {
    if (failure instanceof InterruptedRunException) {
      return ExitCode.INTERRUPTED;
    }
    Exception explained = explained(failure);
    int code = code(explained);
    String why = Objects.requireNonNullElse(explained.getMessage(), explained.toString());
    complain(name, code == ExitCode.INTERNAL ? why + traced(failure) : why);
    return code;
  }

  /** The stack trace is for developers: it is in the run's log, or in a file that is named. */
  private static String traced(Throwable fault) {
    if (RunLog.inFile()) {
      LoggerFactory.getLogger(Main.class).error("a fault of the harness itself", fault);
      return "";
    }
    try {
      Path file = Files.createTempFile("assay-fault-", ".log");
      StringWriter trace = new StringWriter();
      fault.printStackTrace(new PrintWriter(trace));
      Files.writeString(file, trace.toString());
      return " (more in " + file + ")";
    } catch (IOException full) {
      return "";
    }
  }

  /** Adds the reason to a file's failure, for which Java's message is only the file's name. */
  private static Exception explained(Exception failure) {
    return switch (failure) {
      case UncheckedIOException wrapped -> explained(Objects.requireNonNull(wrapped.getCause()));
      case NoSuchFileException missing -> NoInputException.of(missing);
      case FileSystemException refused when refused.getFile() != null ->
          OutputException.cannotWrite(Path.of(refused.getFile()), refused);
      default -> failure;
    };
  }

  private static int code(Exception failure) {
    return switch (failure) {
      case UsageException _ -> ExitCode.USAGE;
      case OutputException _, FileSystemException _ -> ExitCode.NO_OUTPUT;
      case EnvironmentException _, NotStartedException _, RingException _ -> ExitCode.ENVIRONMENT;
      case HistoryException _, NoInputException _ -> ExitCode.NO_INPUT;
      default -> ExitCode.INTERNAL;
    };
  }

  private static void complain(String command, String message) {
    System.err.println(command + ": " + TerminalText.line(message));
  }

  /** Labels the value of each option by its type, unless the option has a label of its own. */
  static final class ValueLabels implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      for (OptionSpec option : List.copyOf(command.options())) {
        if (option.arity().max() > 0 && option.paramLabel().startsWith("<")) {
          command.remove(option).addOption(option.toBuilder().paramLabel(label(option)).build());
        }
      }
      command.subcommands().values().forEach(below -> transform(below.getCommandSpec()));
      return command;
    }

    private static String label(OptionSpec option) {
      return switch (option.auxiliaryTypes()[0].getSimpleName()) {
        case "String" -> option.typeInfo().isMap() ? "KEY=VALUE" : "NAME";
        case "Path" -> "FILE";
        case "Duration" -> "TIME";
        default -> "N";
      };
    }
  }

  /** The messages for wrong options and arguments. */
  static final class WrongUsage {
    private WrongUsage() {}

    /** What is wrong and what would be right, in one line. */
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
      ITypeConverter<Long> longs = text -> number(text, Long::valueOf, "whole number");
      ITypeConverter<Integer> integers = text -> number(text, Integer::valueOf, "whole number");
      ITypeConverter<Double> doubles = text -> number(text, Double::valueOf, "number");
      return command
          .registerConverter(Duration.class, checked(TimeSpan::parse))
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
            "'%s' is %s".formatted(text, digits ? "too large" : "no " + what));
      }
    }
  }

  /** Listed for the help only: the launcher starts the server's own program. */
  @Command(
      name = "server",
      description =
          "Starts one node of the reference server, from a zoo.cfg-style file or options.")
  public static final class ServerCommand implements Runnable {
    @Parameters(arity = "0..*", hidden = true)
    private List<String> arguments = List.of();

    @Override
    public void run() {
      throw new UsageException(
          "start the server by " + new PastedCommand("server").words(arguments));
    }
  }

  /** Standard output that remembers a failed write, which {@link PrintStream} hides. */
  public static final class StandardOutput extends FilterOutputStream {
    /** The kernel's error when the reader has closed the pipe, as {@code head} does. */
    private static final String NO_READER = "Broken pipe";

    private @Nullable IOException failure;

    StandardOutput(OutputStream below) {
      super(below);
    }

    public PrintStream printer() {
      return new PrintStream(new BufferedOutputStream(this), true, StandardCharsets.UTF_8);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
      try {
        out.write(bytes, from, count);
      } catch (IOException full) {
        if (failure == null && !NO_READER.equals(full.getMessage())) {
          failure = full;
        }
        throw full;
      }
    }

    /** The first failure; null when all was printed, or the reader has closed the pipe. */
    public @Nullable IOException failure() {
      return failure;
    }
  }
}
