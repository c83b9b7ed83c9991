package dev.assay.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.plan.Cue;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The tables that derive from the code. {@code -Dassay.record=true} rewrites the files. */
final class ManualTablesTest extends EmptyDistribution {
  private static final String MANUAL = "docs/reference/faults.md";
  private static final String DESCRIPTION = "docs/reference/description.md";
  private static final String OPTIONS = "docs/reference/options.md";
  private static final List<String> COMMANDS =
      List.of("run", "explore", "suite", "try", "shrink", "check");
  private static final String RECORD =
      "mvn -B test -pl harness/cli -am -Dtest=ManualTablesTest -Dassay.record=true";

  private final Path root = SourceTree.ofProject().root();

  @Test
  void theSchemaOfDescriptionsListsEveryName() throws IOException {
    String names = FaultNames.all().stream().map("\"%s\""::formatted).collect(joining(", "));
    assertCurrent("docs/schema/description.json", "(?<=\"enum\": \\[)\"partition\"[^]]*", names);
  }

  @Test
  void theManualListsTheKindsOfEveryGroup() throws IOException {
    Stream<String> rows = FaultKind.GROUPS.stream().map(group -> row(group, members(group)));
    assertTable(
        MANUAL, "| group | kinds |", Stream.concat(rows, Stream.of(row("none", "no faults"))));
  }

  @Test
  void theManualDescribesEveryKind() throws IOException {
    assertTable(
        MANUAL,
        "| kind | effect |",
        Stream.of(FaultKind.values()).map(kind -> row(kind.word(), kind.description() + ".")));
  }

  @Test
  void theManualDescribesEveryCue() throws IOException {
    assertTable(
        "docs/reference/schedules.md",
        "| cue | meaning |",
        Stream.of(Cue.Kind.values()).map(kind -> row(kind.text("N"), kind.help() + ".")));
  }

  @ParameterizedTest
  @CsvSource({
    "workloads, workload | what the clients do",
    "guarantees, guarantee | what must hold",
    "models, model | what it describes"
  })
  void theManualHasTheCatalogue(String catalogue, String heading) throws IOException {
    assertTable(
        "docs/reference/%s.md".formatted(catalogue),
        "| " + heading + " |",
        ListCommand.listed(catalogue, "").stream()
            .map(each -> row(each.name(), each.description() + ".")));
  }

  @ParameterizedTest
  @CsvSource({
    "'', key | value",
    "/properties/hooks, hook | what it does",
    "/properties/claims, claim | meaning"
  })
  void theManualHasTheKeysOfTheSchema(String object, String heading) throws IOException {
    JsonNode schema = JsonMapper.shared().readTree(root.resolve("docs/schema/description.json"));
    assertTable(
        DESCRIPTION,
        "| " + heading + " |",
        schema.at(object + "/properties").properties().stream()
            .map(key -> row(key.getKey(), meaning(key.getValue()))));
  }

  @Test
  void theManualHasTheMainCommandsAndTheirOptions() throws IOException {
    Map<String, CommandLine> all = TypedCommand.parser().getSubcommands();
    List<String> commands = new ArrayList<>();
    Map<String, Map<String, List<String>>> options = new TreeMap<>();
    for (String name : COMMANDS) {
      CommandSpec command = Objects.requireNonNull(all.get(name)).getCommandSpec();
      commands.add(row(name, command.usageMessage().description()[0].lines().toList().getFirst()));
      for (OptionSpec option : command.options()) {
        String word = option.longestName();
        if (option.hidden()
            || option.usageHelp()
            || option.versionHelp()
            || CommandHelp.rejected(command).contains(word.substring(2))) {
          continue;
        }
        String text = purposeAndDefault(String.join(" ", option.description()));
        options
            .computeIfAbsent(word, _ -> new LinkedHashMap<>())
            .computeIfAbsent(text.replaceAll(" \\(\\S*docs/\\S+\\)", ""), _ -> new ArrayList<>())
            .add(name);
      }
    }
    List<String> rows = new ArrayList<>();
    options.forEach((option, texts) ->
        texts.forEach(
            (text, users) -> rows.add(row(option, String.join(", ", users) + " | " + code(text)))));
    assertTable(OPTIONS, "| command | what it does |", commands.stream());
    assertTable(OPTIONS, "| option | commands | effect |", rows.stream());
  }

  /** Returns the first sentence of an option's help, and the one that gives its default. */
  private static String purposeAndDefault(String help) {
    List<String> sentences = List.of(help.split("(?<=\\.) (?=[A-Z])", -1));
    return Stream.concat(
            Stream.of(sentences.getFirst()),
            sentences.stream().skip(1).filter(each -> each.startsWith("Default")))
        .collect(Collectors.joining(" "));
  }

  @Test
  void everyGuaranteeThatAReportExplainsIsListed() {
    Stream<String> explained =
        ResourceBundle.getBundle("dev.assay.report.headlines").keySet().stream()
            .filter(key -> key.matches("[a-z-]+"));
    assertThat(ListCommand.names("guarantees")).containsAll(explained.toList());
  }

  @Test
  void everyKindHasAnActionAndEveryActionAKind() {
    assertThat(Stream.of(FaultKind.values()).map(FaultKind::action))
        .hasSameElementsAs(Stream.of(ActionKind.values()).map(ActionKind::word).toList());
  }

  private static String meaning(JsonNode key) {
    String text = key.required("description").asString();
    String sentence = Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    // The models of transactions have their own table.
    boolean listed = key.has("enum") && key.get("enum").size() <= 3;
    String values =
        key.path("enum").valueStream().map(it -> "`" + it.asString() + "`").collect(joining(", "));
    return code(sentence)
        + (listed ? " One of " + values + "." : "")
        + (key.has("default") ? " Default: `" + key.get("default").asString() + "`." : "");
  }

  /** Marks placeholders and options as code. */
  private static String code(String text) {
    return text.replaceAll("\\{\\{\\w+}}|--[a-z-]+", "`$0`");
  }

  /** Names each kind by its first group, unless that is this one. */
  private static String members(String group) {
    return Stream.of(FaultKind.values())
        .filter(kind -> kind.groups().contains(group))
        .map(
            kind -> kind.groups().getFirst().equals(group) ? kind.word() : kind.groups().getFirst())
        .distinct()
        .sorted((one, other) -> Boolean.compare(isKind(one), isKind(other)))
        .map("`%s`"::formatted)
        .collect(joining(", "));
  }

  private static boolean isKind(String name) {
    return FaultKind.of(name).isPresent();
  }

  private static String row(String name, String text) {
    return "| `%s` | %s |\n".formatted(name, text);
  }

  private void assertTable(String page, String heading, Stream<String> rows) throws IOException {
    String rule = heading.replaceAll("[^|]+", "---");
    String table = heading + "\n" + rule + "\n" + rows.collect(joining());
    assertCurrent(page, Pattern.quote(heading) + "\n(\\|.*\n)*", table);
  }

  /** Compares the only match of a pattern in a file with the generated text. */
  private void assertCurrent(String name, String pattern, String generated) throws IOException {
    Path file = root.resolve(name);
    Pattern part = Pattern.compile(pattern);
    if (Boolean.getBoolean("assay.record")) {
      String replacement = Matcher.quoteReplacement(generated);
      Files.writeString(file, part.matcher(Files.readString(file)).replaceFirst(replacement));
    }
    assertThat(part.matcher(Files.readString(file)).results().map(found -> found.group()))
        .as("%s is stale; rewrite it with: %s", name, RECORD)
        .isEqualTo(List.of(generated));
  }
}
