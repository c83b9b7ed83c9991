package dev.assay.output;

import dev.assay.engine.DataLimit;
import dev.assay.engine.JsonText;
import dev.assay.engine.ResultsIndex;
import dev.assay.report.text.TerminalText;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A subcommand. Its help is in {@code help.properties}; it returns an exit code. */
@Command(mixinStandardHelpOptions = true)
public abstract class Subcommand implements Callable<Integer> {
  protected static long givenOrRandom(@Nullable Long seed) {
    return seed == null ? new SecureRandom().nextInt(Integer.MAX_VALUE) : seed;
  }

  /** Prints one line on stderr, without control characters. */
  protected static void notice(String line) {
    System.err.println(TerminalText.line(line));
  }

  /** A command whose results can be printed as JSON. */
  public abstract static class WithJson extends Subcommand {
    @Option(names = "--json")
    protected boolean json;

    /** The stream for human-readable text. */
    protected final PrintStream text() {
      return json ? System.err : System.out;
    }

    /** Does nothing without {@code --json}. */
    protected final void printJson(Object result) {
      if (json) {
        System.out.println(JsonText.of(result));
      }
    }

    /** Prints a result either as JSON or as text. */
    protected final void printEither(Object result, Runnable asText) {
      printJson(result);
      if (!json) {
        asText.run();
      }
    }
  }

  /** A command that also uses the results folder. */
  public abstract static class WithResults extends WithJson {
    @Option(names = "--out", paramLabel = "DIR")
    protected Path out = Path.of("results");

    protected static void refreshIndex(Path results) {
      ResultsIndex.refresh(results, System.err::println);
    }
  }

  /** A command whose runs leave their nodes' data in the results folder. */
  public abstract static class WithNodeData extends WithResults {
    @Option(names = "--keep-data", paramLabel = "SIZE")
    private @Nullable String keepData;

    /** Throws {@code UsageException} if the limit is malformed. */
    protected final DataLimit dataLimit() {
      return keepData == null ? DataLimit.configured() : DataLimit.parse("--keep-data", keepData);
    }
  }
}
