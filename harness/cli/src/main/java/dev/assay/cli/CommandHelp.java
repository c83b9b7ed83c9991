package dev.assay.cli;

import dev.assay.checker.formats.HistoryFormat;
import dev.assay.checker.formats.HistorySinks;
import dev.assay.checker.txn.Consistency;
import dev.assay.engine.backend.Backends;
import dev.assay.server.bug.SeededBug;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Completes the help of every command: labels and valid values of options, groups of options and of
 * subcommands, and examples. The texts are in {@code help.properties}.
 */
final class CommandHelp implements IModelTransformer {
  static final String BUNDLE = "dev.assay.cli.help";
  static final int WIDTH = 100;

  /** The longest option that has its description on the same line. */
  private static final int OPTION_WIDTH = 26;

  @Override
  public CommandSpec transform(CommandSpec command) {
    for (OptionSpec option : List.copyOf(command.options())) {
      if (option.arity().max() > 0) {
        OptionSpec.Builder completed = option.toBuilder().paramLabel(label(option));
        Iterable<String> values = values(command.name(), option.longestName());
        if (values != null) {
          completed.completionCandidates(values);
        }
        command.remove(option).addOption(completed.build());
      }
    }
    UsageMessageSpec usage = command.usageMessage();
    usage.width(WIDTH).longOptionsMaxWidth(OPTION_WIDTH).abbreviateSynopsis(true);
    usage.commandListHeading("");
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST, CommandHelp::parameters);
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommandHelp::options);
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandHelp::commands);
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, CommandHelp::footer);
    command.subcommands().values().forEach(below -> transform(below.getCommandSpec()));
    return command;
  }

  /** The option's own label, or else one for its type. */
  private static String label(OptionSpec option) {
    if (!option.paramLabel().startsWith("<")) {
      return option.paramLabel();
    }
    return switch (option.auxiliaryTypes()[0].getSimpleName()) {
      case "String" -> option.typeInfo().isMap() ? "KEY=VALUE" : "NAME";
      case "Path" -> "FILE";
      case "Duration" -> "TIME";
      default -> "N";
    };
  }

  /** An option's values for help and completion, or null. Lazy, to keep start-up fast. */
  private static @Nullable Iterable<String> values(String command, String option) {
    return switch (command.equals("generate") && option.equals("--format")
        ? "--output-format"
        : option) {
      case "--workload" -> () -> ListCommand.names("workloads").iterator();
      case "--faults" -> () -> ListCommand.names("faults").iterator();
      case "--system", "--peer" -> () -> ListCommand.names("systems").iterator();
      case "--model" -> () -> ListCommand.names("models").iterator();
      case "--cluster" -> () -> Backends.selectable().iterator();
      case "--consistency" -> () -> Consistency.names().iterator();
      case "--bug" -> () -> Stream.of(SeededBug.values()).map(SeededBug::word).iterator();
      case "--output-format" -> () -> HistorySinks.names().iterator();
      case "--format", "--input-format" ->
          () -> Stream.of(HistoryFormat.values()).map(HistoryFormat::word).iterator();
      default -> null;
    };
  }

  /** The headings of a command's help, each with its options (without dashes) or subcommands. */
  static Map<String, List<String>> groups(CommandSpec command) {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    for (String line : lines(command, "groups")) {
      String[] parts = line.split(": ", 2);
      groups.put(parts[0], List.of(parts[1].split(" ")));
    }
    return groups;
  }

  /** Alternating lines: a comment, and the command that it explains. */
  static List<String> examples(CommandSpec command) {
    return lines(command, "examples");
  }

  private static List<String> lines(CommandSpec command, String section) {
    ResourceBundle texts = ResourceBundle.getBundle(BUNDLE);
    String key = command.qualifiedName(".") + "." + section;
    return texts.containsKey(key) ? texts.getString(key).lines().toList() : List.of();
  }

  private static String parameters(Help help) {
    return section("Arguments", help.parameterList());
  }

  private static String options(Help help) {
    CommandSpec command = help.commandSpec();
    List<OptionSpec> rest = new ArrayList<>(command.options());
    StringBuilder text = new StringBuilder();
    if (command.subcommands().isEmpty()) {
      groups(command)
          .forEach((heading, names) -> {
            List<OptionSpec> group = names.stream().map(command::findOption).toList();
            rest.removeAll(group);
            text.append(section(heading, table(help, group)));
          });
    }
    rest.sort(
        Comparator.comparing((OptionSpec each) -> each.usageHelp() || each.versionHelp())
            .thenComparing(OptionSpec::longestName));
    return text + section(text.isEmpty() ? "Options" : "Other options", table(help, rest));
  }

  private static String table(Help help, List<OptionSpec> options) {
    Help.Layout layout = help.createDefaultLayout();
    layout.addOptions(options, help.parameterLabelRenderer());
    return layout.toString();
  }

  private static String commands(Help help) {
    Map<String, Help> all = help.subcommands();
    Map<String, List<String>> groups = groups(help.commandSpec());
    if (all.isEmpty() || groups.isEmpty()) {
      return section("Commands", help.commandList());
    }
    StringBuilder text = new StringBuilder();
    groups.forEach((heading, names) -> {
      StringBuilder rows = new StringBuilder();
      for (String name : names.stream().filter(all::containsKey).toList()) {
        String description = all.get(name).description().lines().findFirst().orElse("");
        rows.append("  %-12s%s\n".formatted(name, description));
      }
      text.append(section(heading, rows.toString()));
    });
    return text.toString();
  }

  /** Examples are not wrapped, so that they can be pasted. */
  private static String footer(Help help) {
    return section("Examples", String.join("\n", examples(help.commandSpec())).indent(2));
  }

  private static String section(String heading, String body) {
    return body.isEmpty() ? "" : "\n" + heading + ":\n" + body;
  }
}
