package dev.assay.report.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.report.page.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeadLinksTest {
  @TempDir private Path results;

  @Test
  void aLinkIsDisabledWhileItsFileIsAbsent() throws IOException {
    Path page = Files.createDirectory(results.resolve("suite-1")).resolve("suite.html");
    String link = "=\"../set-a+b/1/report.html#logs\">";
    new Page("Suite", List.of(), "<a href" + link + "report</a><a href=\"#runs\">Runs</a>")
        .write(page);
    String written = Files.readString(page);

    DeadLinks.update(results, _ -> true);
    assertThat(page).hasContent(written);
    DeadLinks.update(results, _ -> false);
    assertThat(page).hasContent(written.replace("href" + link, "data-gone" + link));

    Files.createFile(Files.createDirectories(results.resolve("set-a+b/1")).resolve("report.html"));
    DeadLinks.update(results, _ -> false);
    assertThat(page).hasContent(written);
  }
}
