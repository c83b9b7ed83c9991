package dev.assay.cli.results;

import dev.assay.batch.merge.PartFile;
import dev.assay.core.run.OutputException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.report.suite.MergedFiles;
import dev.assay.report.suite.MergedParts;
import dev.assay.report.suite.Part;
import dev.assay.report.text.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Joins the parts of a sharded command. */
@Command(name = "merge")
public final class MergeCommand extends Subcommand.WithJson {
  private static final int MOST_PRINTED = 50;

  @Parameters(paramLabel = "DIR", descriptionKey = "folders")
  private List<Path> folders = List.of(Path.of("results"));

  @Option(names = "--out", paramLabel = "DIR")
  private @Nullable Path out;

  @Override
  public Integer call() throws IOException {
    Map<Path, Part> found = PartFile.find(folders);
    Path folder = out == null ? folders.getFirst() : out;
    OutputException.unlessWritten(folder, () -> Files.createDirectories(folder));
    MergedParts merged = PartFile.merge(found, folder.toRealPath());
    OutputException.unlessWritten(folder, () -> MergedFiles.write(merged, folder));
    print(merged, folder.resolve(MergedFiles.PAGE));
    List<Integer> codes = new ArrayList<>(List.of(ExitCode.of(merged.verdict())));
    found.values().forEach(part -> codes.add(part.exitCode()));
    return ExitCode.gravest(codes);
  }

  record Merged(
      String verdict,
      String reason,
      int parts,
      List<Integer> missing,
      long planned,
      long done,
      Path report) {}

  private void print(MergedParts merged, Path page) {
    int parts = merged.whole().parts();
    long size = merged.whole().size();
    String verdict = merged.verdict().word();
    printJson(
        new Merged(verdict, merged.reason(), parts, merged.missing(), size, merged.done(), page));
    merged.cases().stream()
        .filter(one -> !one.status().passes())
        .limit(MOST_PRINTED)
        .forEach(one -> {
          String line = one.status().word() + " " + one.name() + ": " + one.reason();
          text().println(TerminalText.line(line));
          text().println("  again: " + TerminalText.line(one.again()));
          one.related().stream()
              .limit(MOST_PRINTED)
              .forEach(each -> text().println("  " + TerminalText.line(each.sentence())));
        });
    text().println(merged.verdict() + ": " + TerminalText.line(merged.reason()));
    text().println("report: " + page);
  }
}
