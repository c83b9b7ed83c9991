package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The commands and the vocabulary of the texts that users read. */
final class ManualTest {
  private static final SourceTree TREE = SourceTree.ofProject();
  private static final Pattern BLOCK = Pattern.compile("(?sm)^ *```\\w*\n(.*?)^ *```$");

  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final Pattern DIALECT =
      Pattern.compile("(?i)\\b(mend|mends|mended|mending|told|whoever|somebody)\\b");

  /** A released JSON field of {@code bugs published}, and an error in generated histories. */
  private static final Set<String> KEPT = Set.of("mends", "somebody else is the first");

  @Test
  void everyCommandInACodeBlockParses() {
    CommandLine parser = TypedCommand.parser();
    List<String> problems = new ArrayList<>();
    int commands = 0;
    for (Path page : TREE.ending(".md")) {
      String text = String.join("\n", TREE.lines(page));
      for (String block : BLOCK.matcher(text).results().map(found -> found.group(1)).toList()) {
        for (TypedCommand command : TypedCommand.in(block)) {
          commands++;
          command.problem(parser).ifPresent(problem -> problems.add(page + ": " + problem));
        }
      }
    }
    assertThat(problems).isEmpty();
    assertThat(commands).isGreaterThan(100);
  }

  @Test
  void theManualStaysShort() {
    long words =
        TREE.ending(".md").stream()
            .filter(page -> page.startsWith("docs"))
            .flatMap(page -> TREE.lines(page).stream())
            .mapToLong(line -> WORD.matcher(line).results().count())
            .sum();
    assertThat(words).isBetween(1L, 50_000L);
  }

  @Test
  void commandsAreFoundInShellTextAndWrongOnesAreRefused() {
    List<TypedCommand> commands =
        TypedCommand.in(
            """
            # assay runs in a comment
            $ ../assay run --client 'exec a b' \\
              --seed $SEED > log && assay run --sead 1   # wrong
            assay run: an error message
            sbatch --wrap 'assay server --prot 1' || true
            """);
    assertThat(commands)
        .extracting(TypedCommand::words)
        .containsExactly(
            List.of("run", "--client", "exec a b", "--seed", "1"),
            List.of("run", "--sead", "1"),
            List.of("server", "--prot", "1"));
    CommandLine parser = TypedCommand.parser();
    assertThat(commands)
        .extracting(command -> command.problem(parser).isPresent())
        .containsExactly(false, true, true);
  }

  @Test
  void pagesHelpAndResourcesAvoidTheDialect() {
    List<String> found = new ArrayList<>();
    for (Path file : TREE.files().stream().filter(ManualTest::isReadByUsers).toList()) {
      TREE.lines(file).stream()
          .filter(DIALECT.asPredicate())
          .forEach(line -> found.add(file + ": " + line));
    }
    assertThat(found).isEmpty();
  }

  private static boolean isReadByUsers(Path file) {
    String name = file.toString();
    return name.endsWith(".md")
        || name.equals("assay")
        || name.startsWith("docs/schema/")
        || name.contains("src/main/resources/")
        || (name.startsWith("examples/") && name.matches(".*\\.(yaml|py|go|sh|schedule)"));
  }

  @Test
  void messagesAvoidTheDialect() {
    List<Path> product =
        TREE.ending(".java").stream()
            .filter(file -> file.toString().matches(".*src/(main|bug)/.*"))
            .filter(file -> TREE.lines(file).stream().anyMatch(DIALECT.asPredicate()))
            .toList();
    List<String> found = new ArrayList<>();
    for (JavaSource source : JavaSource.parse(new SourceTree(TREE.root(), product))) {
      source.strings().stream()
          .map(JavaSource.Named::name)
          .filter(DIALECT.asPredicate())
          .forEach(found::add);
    }
    assertThat(found).containsExactlyInAnyOrderElementsOf(KEPT);
  }
}
