package dev.assay.cli;

import dev.assay.batch.Shard;
import dev.assay.cli.Commands.WrongUsage;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The arguments of an {@code assay} command in shell text. They are parsed, and never executed. */
record TypedCommand(List<String> words) {
  /** The program's name before a command or an option; "assay run: …" is an error message. */
  private static final Pattern START =
      Pattern.compile("(?<![\\w.=:-])assay(?= +(?!assay )[a-z-]+(?![\\w:.-]))");

  /** One shell word. A comment, an operator, a redirection or a closing quote ends the command. */
  private static final Pattern WORD =
      Pattern.compile("\\G +(?!#|\\d>)((?:'[^']*'|\"[^\"]*\"|[^\\s'\"|&;<>()`])+)");

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{\\{.*?}}|\\$\\{\\w+}|\\$\\w+");

  private static final Map<String, String> CI_JOB =
      Map.of("CI_NODE_INDEX", "1", "CI_NODE_TOTAL", "2");

  /** All commands in the text, with 1 for the value of each variable. */
  static List<TypedCommand> in(String shell) {
    String text =
        VARIABLE.matcher(shell.replace("\\\n", " ")).replaceAll("1").replace("\"$@\"", "");
    List<TypedCommand> commands = new ArrayList<>();
    for (String line : text.lines().filter(each -> !each.strip().startsWith("#")).toList()) {
      Matcher start = START.matcher(line);
      while (start.find()) {
        if (line.substring(0, start.start()).matches(".*=\\S*")) {
          continue; // The value of a variable, as in ASSAY_HOME=../assay.
        }
        Matcher words = WORD.matcher(line.substring(start.end()));
        commands.add(
            new TypedCommand(
                words.results().map(word -> word.group(1).replaceAll("['\"]", "")).toList()));
      }
    }
    return commands;
  }

  /** A parser as {@code assay} has it in a CI job, where {@code --shard auto} works. */
  static CommandLine parser() {
    return WrongUsage.withConverters(new CommandLine(new Commands()))
        .registerConverter(Shard.class, text -> Shard.of(text, CI_JOB));
  }

  /** The text of {@code assay server --help}, which picocli does not print. */
  static String serverHelp() {
    try {
      Field help = Class.forName("dev.assay.server.runtime.Options").getDeclaredField("HELP");
      help.setAccessible(true);
      return String.valueOf(help.get(null));
    } catch (ReflectiveOperationException moved) {
      throw new LinkageError("the server's help has moved", moved);
    }
  }

  /** Why the parser refuses the command, if it does. */
  Optional<String> problem(CommandLine parser) {
    if (words.getFirst().equals("server")) {
      // The server parses its own options, so compare them with its help.
      String help = serverHelp();
      return words.stream()
          .filter(word -> word.startsWith("--") && !help.contains(" " + word + " "))
          .map(word -> words + ": the server's help has no " + word)
          .findFirst();
    }
    try {
      parser.parseArgs(words.toArray(String[]::new));
      return Optional.empty();
    } catch (ParameterException wrong) {
      return Optional.of(words + ": " + wrong.getMessage());
    }
  }
}
