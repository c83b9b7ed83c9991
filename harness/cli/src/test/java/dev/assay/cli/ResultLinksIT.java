package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.Deadline;
import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows every link of a results folder. */
@Tag("runs")
final class ResultLinksIT {
  private static final String SUITE =
      "suite --cluster sim --workload set,register --faults kill --time-limit 3s --parallel 1"
          + " --seed 2";
  private static final Pattern LINK = Pattern.compile("<a\\b[^<>]*? href=\"([^\"#?:]+)");

  @TempDir private Path folder;

  private void assay(String words) throws IOException, InterruptedException {
    AssayProcess ended = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(ended.exitCode()).as(ended.err()).isLessThanOrEqualTo(1);
  }

  private List<Path> files(String name) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(it -> it.toString().endsWith(name)).toList();
    }
  }

  private boolean hasTwoRuns() {
    try {
      return files("report.html").size() >= 2;
    } catch (IOException | UncheckedIOException _) {
      // A temporary file has vanished.
      return false;
    }
  }

  private void assertNoLinkIsDead() throws IOException {
    List<Path> targets = new ArrayList<>();
    for (Path page : files(".html")) {
      String text = Files.readString(page).replaceAll("(?s)<script\\b.*?</script>", "");
      LINK.matcher(text)
          .results()
          .map(it -> URI.create(it.group(1).replace("&amp;", "&")).getPath())
          .forEach(it -> targets.add(page.resolveSibling(it).normalize()));
    }
    assertThat(targets).hasSizeGreaterThan(3).allSatisfy(it -> assertThat(it).exists());
  }

  @Test
  void duringASuiteAndAfterItWasKilled() throws Exception {
    Process suite = AssayProcess.begin(folder, (SUITE + " --seeds 500").split(" ", -1));
    try {
      assertThat(Deadline.in(Duration.ofMinutes(2)).poll(this::hasTwoRuns)).isTrue();
    } finally {
      suite.destroyForcibly().waitFor();
    }
    assertNoLinkIsDead();
  }

  @Test
  @Tag("slow")
  void afterPruningAndAfterOnlyTheSuitesWereRestored() throws Exception {
    assay(SUITE + " --seeds 2 --bug reply-before-commit");
    assay(SUITE + " --seeds 2 --keep-runs 3");
    List<Path> suites = files("suite.html");
    assay("compare " + suites.get(0) + " " + suites.get(1));
    assertNoLinkIsDead();

    for (Path run : files("/run.json")) {
      RunFiles.delete(run.resolveSibling(""));
    }
    Files.delete(folder.resolve("results/index.html"));
    assay(SUITE + " --seeds 1");
    assertNoLinkIsDead();
  }
}
