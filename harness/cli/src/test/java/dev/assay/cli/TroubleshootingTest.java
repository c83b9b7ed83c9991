package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Users search docs/guides/troubleshooting.md for a message, so its quotations must stay current.
 */
final class TroubleshootingTest {
  private static final SourceTree TREE = SourceTree.ofProject();

  /** The seam between two string literals that are concatenated. */
  private static final Pattern SEAM = Pattern.compile("\"\\s*\\+\\s*\"");

  @Test
  void everyQuotedMessageIsInTheSources() {
    String sources =
        TREE.files().stream()
            .filter(file -> file.toString().matches("assay|harness/.*/src/main/.*\\.java"))
            .map(file -> SEAM.matcher(String.join("\n", TREE.lines(file))).replaceAll(""))
            .collect(Collectors.joining("\n"));
    List<String> fixedParts =
        TREE.lines(Path.of("docs/guides/troubleshooting.md")).stream()
            .filter(line -> line.startsWith("> "))
            .flatMap(line -> Stream.of(line.substring(2).split("…")))
            .map(String::strip)
            .toList();
    assertThat(fixedParts).hasSizeGreaterThan(50);
    assertThat(fixedParts.stream().filter(part -> !sources.contains(part))).isEmpty();
  }
}
