package dev.assay.cli;

import dev.assay.checker.judge.ModelCheckers;
import dev.assay.cli.output.ExitCode;
import dev.assay.cli.output.Subcommand;
import dev.assay.engine.UsageException;
import dev.assay.engine.system.Systems;
import dev.assay.nemesis.FaultKinds;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.ResourceBundle;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the names in one of Assay's registries, each with its line of {@code help.properties}. */
@Command(name = "list")
final class ListCommand extends Subcommand.WithJson {
  static final List<String> CATALOGUES = List.of("workloads", "faults", "systems", "models");

  @Parameters(
      paramLabel = "workloads|faults|systems|models",
      descriptionKey = "catalogue",
      completionCandidates = Catalogues.class)
  private String catalogue = "";

  /** The JSON for one name. Components may be added, but never renamed. */
  record Listed(String name, String description) {}

  static final class Catalogues implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return CATALOGUES.iterator();
    }
  }

  @Override
  public Integer call() {
    ResourceBundle texts = ResourceBundle.getBundle(CommandHelp.BUNDLE);
    List<String> names = names(catalogue);
    int width = names.stream().mapToInt(String::length).max().orElse(1);
    for (String name : names) {
      // A user may have added a system to the distribution.
      String key = "list." + catalogue + "." + name;
      String description = texts.containsKey(key) ? texts.getString(key) : "";
      printEither(
          new Listed(name, description),
          () -> System.out.println(name + " ".repeat(width + 2 - name.length()) + description));
    }
    return ExitCode.VALID;
  }

  /** Throws {@link UsageException} unless the catalogue is one of {@link #CATALOGUES}. */
  static List<String> names(String catalogue) {
    try {
      return switch (catalogue) {
        case "workloads" -> Workloads.all().stream().sorted().toList();
        case "faults" -> FaultKinds.known();
        case "systems" -> Systems.names();
        case "models" -> ModelCheckers.names();
        default -> throw UsageException.unknown("argument", catalogue, CATALOGUES);
      };
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
