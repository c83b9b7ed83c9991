package dev.assay.cli;

import dev.assay.checker.judge.ModelCheckers;
import dev.assay.core.plan.Cue;
import dev.assay.engine.UsageException;
import dev.assay.engine.system.Systems;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.history.fault.FaultNames;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.report.text.TerminalText;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the names in one of Assay's registries, each with a description. */
@Command(name = "list")
final class ListCommand extends Subcommand.WithJson {
  static final List<String> CATALOGUES =
      List.of("workloads", "faults", "cues", "systems", "models", "guarantees");

  @Parameters(
      paramLabel = "workloads|faults|cues|systems|models|guarantees",
      descriptionKey = "catalogue",
      completionCandidates = Catalogues.class)
  private String catalogue = "";

  @Option(names = "--plugin", paramLabel = "JAR", descriptionKey = "workload-plugin")
  private String plugin = "";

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
    List<Listed> all = listed(catalogue, plugin);
    int width = all.stream().mapToInt(each -> each.name().length()).max().orElse(1);
    for (Listed each : all) {
      String padded = each.name() + " ".repeat(width + 2 - each.name().length());
      printEither(each, () -> System.out.println(padded + TerminalText.line(each.description())));
    }
    return ExitCode.VALID;
  }

  static List<Listed> listed(String catalogue, String plugin) {
    if (catalogue.equals("workloads")) {
      WorkloadCatalog all = WorkloadCatalog.of(plugin);
      return all.names().stream()
          .sorted()
          .map(name -> new Listed(name, all.named(name).description()))
          .toList();
    }
    UsageException.refuse(!plugin.isEmpty(), "--plugin works only with assay list workloads");
    if (catalogue.equals("cues")) {
      return Stream.of(Cue.Kind.values())
          .map(kind -> new Listed(kind.text("N"), kind.help()))
          .toList();
    }
    if (catalogue.equals("faults")) {
      return FaultNames.descriptions().entrySet().stream()
          .map(name -> new Listed(name.getKey(), name.getValue()))
          .toList();
    }
    ResourceBundle texts = ResourceBundle.getBundle(CommandHelp.BUNDLE);
    String key = "list." + catalogue + ".";
    // A user may have added a system to the distribution.
    return names(catalogue).stream()
        .map(name ->
            new Listed(name, texts.containsKey(key + name) ? texts.getString(key + name) : ""))
        .toList();
  }

  /** Throws {@link UsageException} unless the catalogue is one of {@link #CATALOGUES}. */
  static List<String> names(String catalogue) {
    try {
      return switch (catalogue) {
        case "workloads" -> Workloads.all().stream().sorted().toList();
        case "faults" -> FaultNames.all();
        case "cues" -> Stream.of(Cue.Kind.values()).map(kind -> kind.text("N")).toList();
        case "systems" -> Systems.names();
        case "models" -> ModelCheckers.names();
        case "guarantees" -> described("list.guarantees.");
        default -> throw UsageException.unknown("argument", catalogue, CATALOGUES);
      };
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static List<String> described(String prefix) {
    return ResourceBundle.getBundle(CommandHelp.BUNDLE).keySet().stream()
        .filter(key -> key.startsWith(prefix))
        .map(key -> key.substring(prefix.length()))
        .sorted()
        .toList();
  }
}
