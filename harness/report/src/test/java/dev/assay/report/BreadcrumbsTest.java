package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.assay.report.page.Breadcrumbs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BreadcrumbsTest {
  private static final String INDEX = "<title>Assay · all results</title>\n";

  @TempDir Path results;

  private void write(String file, String text) throws IOException {
    Path path = results.resolve(file);
    Files.createDirectories(path.resolveSibling(""));
    Files.writeString(path, text);
  }

  @Test
  void aPageBesideTheIndexLinksToIt() throws IOException {
    write("index.html", INDEX);
    assertThat(Breadcrumbs.above(results.resolve("merged.html")))
        .containsExactly(entry("All results", "index.html"));
  }

  @Test
  void aTrialLinksToTheIndexAndThenToItsSearch() throws IOException {
    write("index.html", INDEX);
    write("explore-1/trials.jsonl", "");
    assertThat(Breadcrumbs.above(results.resolve("explore-1/runs/kind/run/report.html")))
        .containsExactly(
            entry("All results", "../../../../index.html"),
            entry("Search", "../../../explore.html"));
  }

  @Test
  void anotherSitesIndexIsNotLinked() throws IOException {
    write("index.html", "<title>My site</title>\n");
    assertThat(Breadcrumbs.above(results.resolve("merged.html"))).isEmpty();
    assertThat(Breadcrumbs.above(results.resolve("kind/run/report.html"))).isEmpty();
  }
}
