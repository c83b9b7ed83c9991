package dev.assay.report.results;

import dev.assay.report.text.Templates;
import java.util.SequencedMap;

/** The listing of a served folder, with the links to its entries by their names. */
public record FolderPage(String path, SequencedMap<String, String> links) {
  public String text() {
    return Templates.REPORT.render("results/folder.jte", this) + "\n";
  }
}
