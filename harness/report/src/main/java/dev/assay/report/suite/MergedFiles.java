package dev.assay.report.suite;

import dev.assay.report.page.Page;
import dev.assay.report.text.Templates;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the page and the {@code junit.xml} of a sharded command. */
public record MergedFiles(MergedParts merged, Path page) {
  public static final String PAGE = "merged.html";
  private static final List<String> STYLES = List.of("base", "sections", "suite", "print");

  public static void write(MergedParts merged, Path folder) throws IOException {
    MergedFiles files = new MergedFiles(merged, folder.resolve(PAGE));
    String title = "Merged parts · " + Wording.title(merged.verdict());
    String body = Templates.REPORT.render("suite/merged.jte", files);
    new Page(title, STYLES, body).script(Page.COPYING).write(files.page());
    merged.list().writeJUnit(folder.resolve("junit.xml"));
  }
}
