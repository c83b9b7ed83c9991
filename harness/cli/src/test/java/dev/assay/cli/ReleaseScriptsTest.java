package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The version, the commit and the tag of a release. */
final class ReleaseScriptsTest {
  private static final SourceTree TREE = SourceTree.ofProject();
  private static final Pattern VERSION =
      Pattern.compile(
          "(?:<artifactId>assay[a-z-]*</artifactId>\\s*<version>|<assay\\.version>|\\bassay[-:])"
              + "(\\d+\\.\\d+\\.\\d+(?:-SNAPSHOT)?)");

  @TempDir private Path folder;

  private static List<String> versions(Path file) {
    String text = String.join("\n", TREE.lines(file));
    return VERSION.matcher(text).results().map(found -> found.group(1)).toList();
  }

  private Checkout.Said type(String commands) throws Exception {
    return Checkout.type(folder, commands, Map.of("ROOT", TREE.root().toString()));
  }

  @Test
  void everyPomAndPageNamesTheVersionOfTheProject() {
    String version = versions(Path.of("pom.xml")).getFirst();
    assertThat(versions(Path.of("docs/install.md"))).isNotEmpty();
    for (Path file : TREE.ending("pom.xml", "lint.xml", ".md")) {
      if (!file.endsWith("CHANGELOG.md")) {
        assertThat(versions(file)).as("%s", file).allMatch(version::equals);
      }
    }
  }

  @Test
  void theCommitIsKnownInACloneAndInAnExportButNotInACopy() throws Exception {
    Checkout.Said said =
        type(
            """
            mkdir -p .build && cp "$ROOT/.build/commit" .build && cp "$ROOT/.gitattributes" .
            echo '*.log' > .gitignore && git init -q . 2>/dev/null && git add .
            git -c user.name=a -c user.email=a -c commit.gpgsign=false commit -qm a
            git rev-parse HEAD | cut -c1-12
            .build/commit
            mkdir export copy && git archive HEAD | tar -xC export && cp -R .build copy
            for tree in . export copy; do $tree/.build/commit; done
            """);
    String commit = said.text().substring(0, 12);
    assertThat(said.text().lines())
        .containsExactly(commit, commit, commit + "-modified", commit, "unknown");
  }

  @Test
  void aTagThatDoesNotMatchTheVersionIsRefused() throws Exception {
    Checkout.Said said =
        type(
            """
            mkdir .build && cp "$ROOT/.build/release" .build && cp "$ROOT/pom.xml" .
            .build/release --tag v0.0.1
            """);
    assertThat(said.exitCode()).isEqualTo(64);
    assertThat(said.text()).contains("name the tag v" + versions(Path.of("pom.xml")).getFirst());
  }
}
