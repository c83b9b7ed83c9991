package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Links between pages, and the pages that messages and comments name. */
final class ManualLinksTest {
  private static final SourceTree TREE = SourceTree.ofProject();
  private static final Pattern LINK = Pattern.compile("]\\(([^):\\s]+)\\)");
  private static final Pattern NAMED =
      Pattern.compile("(?<![\\w/-])(?:reference-server/)?docs/[\\w/-]+\\.md(?:#[\\w-]+)?");

  @Test
  void everyLinkLeadsToAFileAndItsHeading() {
    assertThat(broken(TREE.ending(".md"), LINK, true)).isEmpty();
  }

  @Test
  void everyPageThatAMessageOrACommentNamesExists() {
    List<Path> files =
        TREE
            .ending(
                ".java",
                ".properties",
                ".yaml",
                ".yml",
                ".py",
                ".go",
                ".sh",
                ".md",
                "waivers.txt",
                "description.json",
                "assay")
            .stream()
            .filter(file -> !file.toString().contains("compatibility/stored"))
            .toList();
    assertThat(broken(files, NAMED, false)).isEmpty();
  }

  @Test
  void aMissingFileOrHeadingIsNoticed() {
    assertThat(exists(TREE.root(), "README.md#requirements")).isTrue();
    assertThat(exists(TREE.root(), "README.md#requirement")).isFalse();
    assertThat(exists(TREE.root(), "READ.md")).isFalse();
  }

  @Test
  void theSiteListsEveryPageButTheBugReports() {
    assertThat(TREE.lines(Path.of("mkdocs.yml")).stream().map(line -> line.replaceAll(".* ", "")))
        .containsAll(
            TREE.ending(".md").stream()
                .filter(page -> page.startsWith("docs") && !page.startsWith("docs/schedules"))
                .map(page -> Path.of("docs").relativize(page).toString())
                .toList());
  }

  private static List<String> broken(List<Path> files, Pattern pattern, boolean relative) {
    List<String> problems = new ArrayList<>();
    int count = 0;
    for (Path file : files) {
      Path folder = relative ? TREE.root().resolve(file).resolveSibling("") : TREE.root();
      String text = String.join("\n", TREE.lines(file));
      for (String target :
          pattern.matcher(text).results().map(it -> it.group(it.groupCount())).toList()) {
        count++;
        if (!exists(folder, target.startsWith("#") ? file.getFileName() + target : target)) {
          problems.add(file + ": " + target);
        }
      }
    }
    assertThat(count).isGreaterThan(100);
    return problems;
  }

  private static boolean exists(Path folder, String target) {
    String[] parts = target.split("#", 2);
    Path file = folder.resolve(parts[0]);
    return Files.exists(file)
        && (parts.length == 1
            || TREE.lines(file).stream()
                .filter(line -> line.startsWith("#"))
                .anyMatch(line -> anchor(line).equals(parts[1])));
  }

  private static String anchor(String heading) {
    String words = heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "");
    return words.strip().replace(' ', '-');
  }
}
