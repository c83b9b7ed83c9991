package dev.assay.report.suite;

import dev.assay.report.page.Page;
import dev.assay.report.text.Templates;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Stands in for the page of a suite or a search, to which its runs link from the start. */
public record WaitingPage(String what, String command, Path file) {

  /** Keeps an existing page. */
  public void write() throws IOException {
    if (Files.notExists(file)) {
      String body = Templates.REPORT.render("suite/waiting.jte", this);
      new Page(Wording.capitalized(what), List.of("base", "sections"), body)
          .script(Page.COPYING)
          .write(file);
    }
  }
}
