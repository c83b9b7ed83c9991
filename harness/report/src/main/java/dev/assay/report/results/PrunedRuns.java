package dev.assay.report.results;

import dev.assay.report.results.RunSummary.Findings;
import dev.assay.report.results.RunSummary.Setup;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;

/** Keeps the index's entries of deleted runs in {@value #FILE}, one per line and oldest first. */
public final class PrunedRuns {
  static final String FILE = "pruned-runs.jsonl";

  /** About 5,000 runs. The oldest entries go first. */
  static final int MOST_LENGTH = 4 << 20;

  private record Entry(String path, String verdict, Setup setup, Findings findings) {}

  private final Path results;
  private final List<String> lines;

  private PrunedRuns(Path results, List<String> lines) {
    this.results = results;
    this.lines = lines;
  }

  /** The entries after these runs are deleted. One without a readable verdict is forgotten. */
  public static PrunedRuns with(Path results, List<Path> runs) throws IOException {
    List<String> lines = new ArrayList<>(lines(results));
    for (Path folder : runs) {
      RunSummary run = ResultsScan.read(folder, Standing.OPEN);
      if (run.standing().checked()) {
        Findings all = run.findings();
        String reason = run.standing() == Standing.UNKNOWN ? Wording.cut(all.reason(), 240) : "";
        Findings brief =
            new Findings(
                reason,
                all.headline(),
                Map.of(),
                all.anomalies(),
                all.ok(),
                all.millis(),
                all.leaders());
        lines.add(
            RunSummary.JSON.writeValueAsString(
                new Entry(
                    "" + results.relativize(folder), run.standing().word(), run.setup(), brief)));
      }
    }
    return new PrunedRuns(results, lines);
  }

  /** Replaces the file atomically. Only one command at a time may change it. */
  public void write() throws IOException {
    int first = lines.size();
    for (long length = 0; first > 0 && length + lines.get(first - 1).length() < MOST_LENGTH; ) {
      length += lines.get(--first).length() + 1;
    }
    Path next = results.resolve(FILE + "." + ProcessHandle.current().pid() + ".part");
    try {
      Files.write(next, lines.subList(first, lines.size()));
      Files.move(next, results.resolve(FILE), StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  /** Skips malformed lines. */
  static List<RunSummary> read(Path results) throws IOException {
    List<RunSummary> runs = new ArrayList<>();
    for (String line : lines(results)) {
      try {
        Entry it = line.startsWith("{") ? RunSummary.JSON.readValue(line, Entry.class) : null;
        if (it != null && !Path.of(it.path).isAbsolute()) {
          runs.add(
              new RunSummary(
                  results.resolve(it.path), Standing.of(it.verdict), it.setup, it.findings, false));
        }
      } catch (JacksonException | IllegalArgumentException _) {
        // The other entries are still worth showing.
      }
    }
    return runs;
  }

  private static List<String> lines(Path results) throws IOException {
    Path file = results.resolve(FILE);
    return Files.isRegularFile(file)
        ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList()
        : List.of();
  }
}
