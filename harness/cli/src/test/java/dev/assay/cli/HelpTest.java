package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.Commands.WrongUsage;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;

/** What the command line says of itself, and to somebody who mistypes a word. */
final class HelpTest {
  @Test
  void whatTheListsOfCommandsAndOptionsSayEndsWithItsSentence() {
    List<CommandLine> all = withAllBelow(new CommandLine(new Commands())).toList();
    assertThat(all).hasSizeGreaterThan(15);
    for (CommandLine command : all) {
      String name = command.getCommandSpec().qualifiedName();
      // Lists show this line, and none of those that follow.
      assertThat(command.getCommandSpec().usageMessage().description()[0]).as(name).endsWith(".");
      for (ArgSpec argument : command.getCommandSpec().args()) {
        if (!argument.hidden()) {
          assertThat(String.join(" ", argument.description()))
              .as(name + " " + argument)
              .matches(".*[.)…]");
        }
      }
    }
  }

  @Test
  void theValueOfEveryOptionHasALabel() {
    CommandLine assay = new CommandLine(new Commands());
    assertThat(withAllBelow(assay).flatMap(each -> each.getCommandSpec().options().stream()))
        .filteredOn(option -> option.arity().max() > 0)
        .allSatisfy(option -> assertThat(option.paramLabel()).matches("[A-Z].*"));
    assertThat(Objects.requireNonNull(assay.getSubcommands().get("suite")).getUsageMessage())
        .contains(
            "--seeds=N", "--time-limit=TIME", "--waivers=FILE", "--set=KEY=VALUE", "--out=DIR");
  }

  private static Stream<CommandLine> withAllBelow(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().flatMap(HelpTest::withAllBelow));
  }

  @Test
  void whoMistypesIsToldWhatIsLikeIt() {
    assertThat(told("rnu")).startsWith("unknown command rnu (did you mean run?); known are run, ");
    assertThat(told("bugs", "hnt")).startsWith("unknown command hnt (did you mean hunt?)");
    assertThat(told("run", "--wrkload=set")).endsWith(" (did you mean --workload?)");
    assertThat(told("run", "--nonsense")).contains("--nonsense").doesNotContain("did you mean");
  }

  @Test
  void whoGivesNoNumberIsToldWhatTheOptionIs() {
    assertThat(told("run", "--seed", "abc"))
        .isEqualTo(
            "Invalid value for option '--seed': 'abc' is no whole number. --seed: A whole number"
                + " that all randomness comes from; the same one repeats a run.");
    assertThat(told("run", "--seed", "99999999999999999999")).contains("is too large");
    assertThat(told("run", "--nodes", "3.5")).contains("'3.5' is no whole number", "How many");
    assertThat(told("run", "--rate", "fast")).contains("'fast' is no number");
    assertThat(told("run", "--seed")).contains("A whole number that all randomness comes from");
  }

  private static String told(String... words) {
    CommandLine command = WrongUsage.withConverters(new CommandLine(new Commands()));
    try {
      command.parseArgs(words);
    } catch (ParameterException wrong) {
      return WrongUsage.text(wrong);
    }
    throw new AssertionError("taken: " + List.of(words));
  }
}
