package dev.assay.cli;

import dev.assay.checker.txn.Consistency;
import dev.assay.engine.Versions;
import dev.assay.engine.backend.Backends;
import dev.assay.history.formats.HistoryFormat;
import dev.assay.history.formats.HistorySinks;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.bugs.SearchTargets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Completes the help of every command: labels and valid values of options, groups of options and of
 * subcommands, and examples. The texts are in the {@code help.properties} of its module.
 */
final class CommandHelp implements IModelTransformer {
  static final String BUNDLE = "dev.assay.cli.help";
  static final int WIDTH = 80;

  /** The most lines that {@code --help} prints. */
  static final int SCREEN = 50;

  static final String ALL = "--help-all";

  /** The column in which the descriptions of options and arguments start. */
  private static final int OPTION_COLUMN = 25;

  private static final int COMMAND_COLUMN = 14;
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.) (?=[A-Z\"])");
  private static final Pattern DEFAULT = Pattern.compile("(Default: [^,;]*?)(?:[,;.] |\\.$)");

  @Override
  public CommandSpec transform(CommandSpec command) {
    for (OptionSpec option : List.copyOf(command.options())) {
      if (option.arity().max() > 0) {
        OptionSpec.Builder completed = option.toBuilder().paramLabel(label(option));
        Iterable<String> values = values(command.name(), option.longestName());
        if (values != null) {
          // Picocli's completion script keeps the values in a variable named after the label.
          String own = option.longestName().substring(2).toUpperCase(Locale.ROOT);
          completed.completionCandidates(values).paramLabel(own);
        }
        command.remove(option).addOption(completed.build());
      }
    }
    if (command.findOption("--help") != null && command.findOption(ALL) == null) {
      command.addOption(
          OptionSpec.builder(ALL)
              .usageHelp(true)
              .description("Print all options and exit.")
              .build());
    }
    command.versionProvider(() -> new String[] {"assay " + Versions.build()});
    command.usageMessage().sectionKeys(List.of("all")).sectionMap().put("all", CommandHelp::asked);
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
      case "--bug" -> () -> SearchTargets.all().stream().map(SearchTarget::name).iterator();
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

  /** The options (without dashes) that the command shares with others, but rejects. */
  static List<String> rejected(CommandSpec command) {
    return lines(command, "rejected").stream().flatMap(line -> Stream.of(line.split(" "))).toList();
  }

  private static List<String> lines(CommandSpec command, String section) {
    ResourceBundle texts = command.resourceBundle();
    String key = command.qualifiedName(".") + "." + section;
    return texts.containsKey(key) ? texts.getString(key).lines().toList() : List.of();
  }

  private static String asked(Help help) {
    CommandSpec command = help.commandSpec();
    OptionSpec all = command.findOption(ALL);
    String whole = text(command, true);
    return whole.lines().count() <= SCREEN || (all != null && Boolean.TRUE.equals(all.getValue()))
        ? whole
        : text(command, false);
  }

  /** Unless it is {@code whole}, only the first group of options is explained. */
  static String text(CommandSpec command, boolean whole) {
    List<PositionalParamSpec> arguments =
        command.positionalParameters().stream().filter(each -> !each.hidden()).toList();
    StringBuilder text = new StringBuilder("Usage: " + command.qualifiedName() + " [OPTIONS]");
    arguments.forEach(each -> text.append(' ').append(name(each)));
    text.append(command.subcommands().isEmpty() ? "\n\n" : " [COMMAND]\n\n")
        .append(wrapped(description(command, whole), 0))
        .append(section("Arguments", table(arguments)));
    text.append(command.subcommands().isEmpty() ? "" : subcommands(command));
    text.append(whole ? allOptions(command) : commonOptions(command));
    // Examples are not wrapped, so that they can be pasted.
    return text + section("Examples", String.join("\n", lines(command, "examples")).indent(2));
  }

  /** The short help has the summary and the next paragraph. */
  private static String description(CommandSpec command, boolean whole) {
    String all = String.join("\n", command.usageMessage().description());
    return whole ? all : String.join("\n", all.lines().limit(2).toList());
  }

  private static String subcommands(CommandSpec command) {
    StringBuilder text = new StringBuilder();
    groups(command)
        .forEach((heading, names) ->
            text.append(
                lines(command, "brief").contains(heading)
                    ? "\n" + heading + ": " + String.join(", ", names) + "\n"
                    : section(heading, commands(command, names))));
    return text.toString();
  }

  private static Map<String, List<String>> optionGroups(CommandSpec command) {
    return command.subcommands().isEmpty() ? groups(command) : Map.of();
  }

  private static String allOptions(CommandSpec command) {
    StringBuilder text = new StringBuilder();
    List<OptionSpec> rest = new ArrayList<>(command.options());
    optionGroups(command)
        .forEach((heading, names) -> {
          List<OptionSpec> group = names.stream().map(command::findOption).toList();
          rest.removeAll(group);
          text.append(section(heading, table(group)));
        });
    List<String> rejected = rejected(command).stream().map("--"::concat).toList();
    rest.removeIf(each -> rejected.contains(each.longestName()));
    rest.sort(
        Comparator.comparing((OptionSpec each) -> each.usageHelp() || each.versionHelp())
            .thenComparing(OptionSpec::longestName));
    boolean all = rest.size() == command.options().size();
    return text
        + section(all ? "Options" : "Other options", table(rest))
        + section("Not accepted here", wrapped(String.join(", ", rejected), 2));
  }

  /** The first group, each option with its first sentence and its default. */
  private static String commonOptions(CommandSpec command) {
    List<String> common = optionGroups(command).values().stream().findFirst().orElse(List.of());
    StringBuilder rows = new StringBuilder();
    for (String name : common) {
      OptionSpec option = command.findOption(name);
      rows.append(row(name(option), OPTION_COLUMN, brief(String.join(" ", option.description()))));
    }
    String more = "\"%s %s\" explains all options.".formatted(command.qualifiedName(), ALL);
    return section("Common options", rows.toString()) + "\n" + wrapped(more, 0);
  }

  private static String brief(String description) {
    Matcher usual = DEFAULT.matcher(description);
    String first = SENTENCE_END.split(description, 2)[0];
    return usual.find() && usual.start() >= first.length()
        ? first + " " + usual.group(1) + "."
        : first;
  }

  private static String name(ArgSpec argument) {
    String label = argument.paramLabel() + (argument.splitRegex().isEmpty() ? "" : ",...");
    if (argument instanceof OptionSpec option) {
      String letter = option.shortestName().length() == 2 ? option.shortestName() + ", " : "";
      return letter + option.longestName() + (option.arity().max() > 0 ? "=" + label : "");
    }
    if (argument.hideParamSyntax() || !argument.isMultiValue() || label.endsWith("...")) {
      return label;
    }
    return (argument.required() ? "%s..." : "[%s...]").formatted(label);
  }

  private static String table(List<? extends ArgSpec> arguments) {
    StringBuilder rows = new StringBuilder();
    for (ArgSpec each : arguments) {
      String required = each.isOption() && each.required() ? " Required." : "";
      rows.append(row(name(each), OPTION_COLUMN, String.join(" ", each.description()) + required));
    }
    return rows.toString();
  }

  private static String commands(CommandSpec parent, List<String> names) {
    StringBuilder rows = new StringBuilder();
    for (String name : names) {
      CommandLine below = parent.subcommands().get(name);
      if (below != null) {
        String summary = below.getCommandSpec().usageMessage().description()[0].split("\n", 2)[0];
        rows.append(row(name, COMMAND_COLUMN, summary));
      }
    }
    return rows.toString();
  }

  /** The name, and the wrapped text from the column on: beside the name if it fits, else below. */
  private static String row(String name, int column, String text) {
    String lines = wrapped(text, column);
    int end = name.length() + 2;
    return "  " + name + (end + 2 <= column ? lines.substring(end) : "\n" + lines);
  }

  /** Breaks lines only at spaces. Picocli's own layout also breaks them inside paths and names. */
  private static String wrapped(String text, int column) {
    String line = "(\\S.{0,%d})(?<!Default:)(?: +|\\n|\\z)".formatted(WIDTH - column - 1);
    return text.replaceAll(line, "$1\n").indent(column);
  }

  private static String section(String heading, String body) {
    return body.isEmpty() ? "" : "\n" + heading + ":\n" + body;
  }
}
