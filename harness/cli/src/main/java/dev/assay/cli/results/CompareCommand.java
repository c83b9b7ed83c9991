package dev.assay.cli.results;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.OutputException;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.report.results.ComparePage;
import dev.assay.report.results.Comparison;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares two runs, suites or searches. */
@Command(name = "compare")
public final class CompareCommand extends Subcommand.WithJson {
  @Parameters(index = "0", paramLabel = "FIRST", descriptionKey = "first")
  private Path first = Path.of("");

  @Parameters(index = "1", paramLabel = "SECOND", descriptionKey = "second")
  private Path second = Path.of("");

  @Option(names = "--out")
  private @Nullable Path out;

  @Option(names = "--fail-on-outages")
  private boolean failOnOutages;

  @Override
  public Integer call() {
    Comparison comparison;
    try {
      comparison = Comparison.read(run(first), run(second));
    } catch (IOException unreadable) {
      throw NoInputException.of(unreadable);
    } catch (IllegalArgumentException unlike) {
      throw new UsageException(String.valueOf(unlike.getMessage()));
    }
    String name = name(comparison.first().folder()) + "--" + name(comparison.second().folder());
    Path page = out == null ? Path.of("results", "compare", name + ".html") : out;
    OutputException.unlessWritten(page, () -> ComparePage.write(comparison, page));
    printJson(comparison.toMap());
    comparison.lines().forEach(text()::println);
    text().println();
    text().println("page: " + page);
    if (!failOnOutages) {
      return ExitCode.VALID;
    }
    return ExitCode.of(
        !comparison.grown().isEmpty()
            ? Verdict.INVALID
            : comparison.couldShowGrowth() ? Verdict.VALID : Verdict.UNKNOWN);
  }

  /** Resolves a symbolic link such as {@code latest}. A page stands for its folder. */
  private static Path run(Path given) throws IOException {
    boolean page = Files.isRegularFile(given) && given.toString().endsWith(".html");
    Path folder = page ? given.resolveSibling(".").normalize() : given;
    boolean link = Files.isSymbolicLink(folder);
    return (link ? folder.resolveSibling(Files.readSymbolicLink(folder)) : folder).normalize();
  }

  /** The last two parts of the run's path: its kind, and its start time with its seed. */
  private static String name(Path folder) {
    Path whole = folder.toAbsolutePath().normalize();
    int from = Math.max(0, whole.getNameCount() - 2);
    return whole.subpath(from, whole.getNameCount()).toString().replaceAll("[/\\\\]", "_");
  }
}
