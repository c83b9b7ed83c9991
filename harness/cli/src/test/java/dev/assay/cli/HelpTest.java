package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.Commands.WrongUsage;
import dev.assay.cli.compatibility.AssayCall;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** The help of every command, and the messages for mistyped words. */
final class HelpTest {
  private final CommandLine assay = TypedCommand.parser();
  private final List<CommandSpec> all =
      withAllBelow(assay).map(CommandLine::getCommandSpec).toList();

  private static Stream<CommandLine> withAllBelow(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().flatMap(HelpTest::withAllBelow));
  }

  @Test
  void everyCommandOptionAndArgumentIsExplainedInWholeSentences() {
    assertThat(all).hasSizeGreaterThan(15);
    for (CommandSpec command : all) {
      String name = command.qualifiedName();
      // Lists of commands show only the first line.
      assertThat(command.usageMessage().description()[0].split("\n", 2)[0]).as(name).endsWith(".");
      // A word that was broken at the end of a line would come back with a space in it.
      String help = CommandHelp.text(command, true).replaceAll("\\s+", " ");
      for (ArgSpec argument : command.args()) {
        boolean rejected =
            argument instanceof OptionSpec option
                && CommandHelp.rejected(command).contains(option.longestName().substring(2));
        if (!argument.hidden() && !rejected) {
          String description = String.join(" ", argument.description());
          assertThat(description).as(name + " " + argument).matches("[A-Z].*[.)…]");
          assertThat(help).as(name).contains(description).doesNotContain("${", "%n");
        }
      }
      for (OptionSpec option : command.options()) {
        assertThat(help).as(name).contains(option.names());
      }
    }
  }

  @Test
  void exploreNamesBothKindsOfBugAndOnlyListsTheOptionsThatItRejects() {
    String help = whole("explore");
    assertThat(help)
        .contains("crash bugs and protocol bugs", "--fault-command,")
        .doesNotContain("--fault-command=");
  }

  private String whole(String name) {
    return CommandHelp.text(
        Objects.requireNonNull(assay.getSubcommands().get(name)).getCommandSpec(), true);
  }

  @Test
  void everyHelpFitsOnAScreenAndLeadsToTheRest() throws ReflectiveOperationException {
    for (CommandSpec command : all) {
      String help = command.commandLine().getUsageMessage();
      assertThat(help.lines())
          .as(command.qualifiedName())
          .hasSizeLessThanOrEqualTo(CommandHelp.SCREEN);
      if (!help.equals(CommandHelp.text(command, true)) && command.subcommands().isEmpty()) {
        assertThat(help).contains("Common options:", command.qualifiedName() + " --help-all");
      }
    }
    assertThat(AssayCall.of("run", "--help").out())
        .contains("--seed=N")
        .doesNotContain("--stop-at");
    assertThat(AssayCall.of("run", "--help-all").out()).isEqualTo(whole("run"));
    assertThat(AssayCall.of("check", "--help-all").out()).isEqualTo(whole("check"));
  }

  @Test
  void onlyExamplesAreWiderThanATerminal() {
    for (CommandSpec command : all) {
      assertThat(CommandHelp.text(command, true).lines())
          .filteredOn(line -> !line.startsWith("  assay "))
          .allMatch(line -> line.length() <= CommandHelp.WIDTH);
    }
  }

  @Test
  void theCommandsThatFewUsersNeedTakeOneLinePerGroup() {
    assertThat(assay.getUsageMessage().lines())
        .contains(
            "Operate the reference server: server, backup, restore, ring",
            "Develop Assay: simulate, bugs, bench");
  }

  @Test
  void theHelpLeadsWithTheCommandsAndOptionsThatMostUsersNeed() {
    assertThat(CommandHelp.groups(assay.getCommandSpec()).values())
        .first()
        .isEqualTo(List.of("run", "explore", "check"));
    for (String name : List.of("run", "explore", "check", "suite")) {
      CommandSpec command =
          Objects.requireNonNull(assay.getSubcommands().get(name)).getCommandSpec();
      var first = CommandHelp.groups(command).entrySet().iterator().next();
      assertThat(first.getKey()).as(name).isEqualTo("Common options");
      assertThat(first.getValue()).as(name).hasSizeLessThan(8);
    }
  }

  @Test
  void groupsListEverySubcommandOrOptionOnce() {
    for (CommandSpec command : all) {
      List<String> grouped =
          Stream.concat(
                  CommandHelp.groups(command).values().stream().flatMap(List::stream),
                  CommandHelp.rejected(command).stream())
              .toList();
      if (!command.subcommands().isEmpty()) {
        assertThat(grouped).containsExactlyInAnyOrderElementsOf(command.subcommands().keySet());
      } else if (!grouped.isEmpty() || command.options().size() > 11) {
        assertThat(
                Stream.concat(grouped.stream(), Stream.of("help", "help-all", "version"))
                    .map("--"::concat))
            .as(command.qualifiedName())
            .containsExactlyInAnyOrderElementsOf(
                command.options().stream().map(OptionSpec::longestName).toList());
      }
    }
  }

  @Test
  void everyCommandHasTwoOrThreeExamplesThatParse() {
    for (CommandSpec command : all) {
      boolean server = command.qualifiedName().equals("assay server");
      String help = server ? TypedCommand.serverHelp() : command.commandLine().getUsageMessage();
      List<String> lines = help.split("\nExamples:\n", 2)[1].lines().map(String::strip).toList();
      List<TypedCommand> examples = TypedCommand.in(String.join("\n", lines));
      assertThat(examples).as(command.qualifiedName()).hasSizeBetween(2, 3);
      assertThat(lines).filteredOn(line -> line.startsWith("# ")).hasSameSizeAs(examples);
      assertThat(examples).allSatisfy(example -> assertThat(example.problem(assay)).isEmpty());
    }
  }

  @Test
  void theValueOfEveryOptionHasALabel() {
    assertThat(all.stream().flatMap(each -> each.options().stream()))
        .filteredOn(option -> option.arity().max() > 0)
        .allSatisfy(option -> assertThat(option.paramLabel()).matches("[A-Z].*"));
    assertThat(whole("suite"))
        .contains(
            "--seeds=N", "--time-limit=TIME", "--waivers=FILE", "--set=KEY=VALUE", "--out=DIR");
  }

  @Test
  void subcommandsPrintTheVersionToo() throws ReflectiveOperationException {
    String version = AssayCall.of("--version").out();
    assertThat(version).matches("assay \\S+ \\(commit \\S+\\)\n");
    assertThat(AssayCall.of("bugs", "list", "-V").out()).isEqualTo(version);
    assertThat(AssayCall.of("check", "-V").out()).isEqualTo(version);
  }

  @Test
  void aMistypedWordGetsASuggestion() {
    assertThat(error("rnu"))
        .startsWith("unknown command rnu (did you mean run?); expected one of: run, ");
    assertThat(error("bugs", "hnt")).startsWith("unknown command hnt (did you mean hunt?)");
    assertThat(error("run", "--wrkload=set")).endsWith(" (did you mean --workload?)");
    assertThat(error("run", "--nonsense")).contains("--nonsense").doesNotContain("did you mean");
  }

  @Test
  void aWrongNumberGetsTheDescriptionOfItsOption() {
    assertThat(error("run", "--seed", "abc"))
        .isEqualTo(
            "Invalid value for option '--seed': 'abc' is not an integer. --seed: The integer from"
                + " which all random choices are derived. On real servers, timing still varies:"
                + " use --replay to repeat a run's faults. Default: random.");
    assertThat(error("run", "--seed", "99999999999999999999")).contains("is too large");
    assertThat(error("run", "--nodes", "3.5"))
        .contains("'3.5' is not an integer", "The number of nodes");
    assertThat(error("run", "--rate", "fast")).contains("'fast' is not a number");
    assertThat(error("run", "--seed")).contains("The integer from which all random choices");
  }

  private String error(String... words) {
    try {
      assay.parseArgs(words);
    } catch (ParameterException wrong) {
      return WrongUsage.text(wrong);
    }
    throw new AssertionError("accepted: " + List.of(words));
  }

  @Test
  void helpPrintsWhatTheOptionPrints() throws ReflectiveOperationException {
    assertThat(AssayCall.of("help").out()).isEqualTo(AssayCall.of("--help").out());
    assertThat(AssayCall.of("help", "run").out()).isEqualTo(AssayCall.of("run", "--help").out());
    assertThat(AssayCall.of("help", "bugs", "published").out())
        .startsWith("Usage: assay bugs published");
    assertThat(refusal("help", "rnu")).contains("(did you mean run?)");
    assertThat(refusal("help", "run", "fast")).contains("has no subcommand fast");
  }

  @Test
  void aDescriptionMayBeTheArgument(@TempDir Path folder) throws Exception {
    String file = Files.writeString(folder.resolve("a.yaml"), "nme: a\n").toString();
    for (String command : List.of("run", "suite", "explore", "try")) {
      assertThat(refusal(command, file))
          .contains("nme")
          .isEqualTo(refusal(command, "--file", file));
      assertThat(refusal(command, file, "--file", file))
          .contains(command.equals("suite") ? "nme" : "two descriptions");
      assertThat(error(command, "pause"))
          .isEqualTo("'pause' is neither an option nor a description file");
    }
    assertThat(refusal("try")).contains("no description was given");
  }

  /** What a command that must exit with 64 prints on stderr. */
  private static String refusal(String... words) {
    PrintStream before = System.err;
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    try {
      assertThat(Main.execute(words)).isEqualTo(64);
      return err.toString(StandardCharsets.UTF_8);
    } finally {
      System.setErr(before);
    }
  }
}
