package dev.assay.cli;

import dev.assay.checker.history.HistoryException;
import dev.assay.cli.check.CheckCommand;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.OutputException;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NoInputException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.RunLog;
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
import java.util.Objects;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The entry point, and the exit codes of failures. It names no class of picocli: to load one, Java
 * would open every jar before it on the class path, which takes longer than a small check.
 */
public final class Main {
  private Main() {}

  /** Runs the command, and exits with its exit code. */
  public static void main(String[] arguments) {
    int code = ExitCode.INTERNAL;
    boolean hooks = true;
    try {
      StandardOutput out = new StandardOutput(new FileOutputStream(FileDescriptor.out));
      System.setOut(out.printer());
      CheckCommand plain = plainCheck(arguments);
      hooks = plain == null;
      code = printed(guarded(() -> execute(plain, arguments)), out);
    } finally {
      // Also after an error such as lack of memory, for which Java would exit with 1.
      if (!hooks) {
        Runtime.getRuntime().halt(code); // System.exit searches every jar for a logger.
      }
      System.exit(code);
    }
  }

  /** The final exit code: a failed write to stdout overrides it, unless it is 1 or an error. */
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
      complain("assay", "out of memory: Assay's Java heap of %d MB is full".formatted(megabytes));
    } catch (RuntimeException | Error fault) {
      complain("assay", "internal error in Assay: " + fault + traced(fault));
    }
    return ExitCode.INTERNAL;
  }

  /** Runs a command line and returns its exit code. */
  public static int execute(String... arguments) {
    return execute(plainCheck(arguments), arguments);
  }

  private static int execute(@Nullable CheckCommand plain, String[] arguments) {
    if (plain == null) {
      return Commands.execute(isCheck(arguments), arguments);
    }
    try {
      return plain.call();
    } catch (RuntimeException failure) {
      return failed(failure, "assay check");
    }
  }

  private static boolean isCheck(String[] arguments) {
    return arguments.length > 0 && arguments[0].equals("check");
  }

  private static @Nullable CheckCommand plainCheck(String[] arguments) {
    return isCheck(arguments) ? CheckCommand.ofPlain(arguments) : null;
  }

  static int failed(Exception failure, String name) {
    if (failure instanceof InterruptedRunException) {
      return ExitCode.INTERRUPTED;
    }
    Exception explained = explained(failure);
    int code = code(explained);
    String why = ErrorText.message(explained);
    complain(name, code == ExitCode.INTERNAL ? why + traced(failure) : why);
    return code;
  }

  /** Writes the stack trace to the run's log, or else to a file that the returned text names. */
  private static String traced(Throwable fault) {
    if (RunLog.inFile()) {
      LoggerFactory.getLogger(Main.class).error("internal error in Assay", fault);
      return "";
    }
    try {
      Path file = Files.createTempFile("assay-fault-", ".log");
      StringWriter trace = new StringWriter();
      fault.printStackTrace(new PrintWriter(trace));
      Files.writeString(file, trace.toString());
      return " (the stack trace is in " + file + ")";
    } catch (IOException full) {
      return "";
    }
  }

  /** Adds the reason to a file error, for which Java's message is only the file's name. */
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

  static void complain(String command, String message) {
    System.err.println(command + ": " + TerminalText.line(message));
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
