package dev.assay.report.page;

import dev.assay.core.run.RunFiles;
import dev.assay.report.history.LineCursor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/** Finds the pages that list a page. The links are relative, so a results folder can be moved. */
public final class Breadcrumbs {
  /** A run of a search is in {@code explore-…/runs/KIND/RUN}. */
  private static final int DEPTH = 4;

  private Breadcrumbs() {}

  /** The links by their titles, from the index down. Only existing pages are linked. */
  public static Map<String, String> above(Path page) {
    Path folder = page.toAbsolutePath().normalize().resolveSibling("");
    if (isIndex(folder.resolve("index.html"))) {
      return Map.of("All results", "index.html");
    }
    SequencedMap<String, String> links = new LinkedHashMap<>();
    String suite = suite(folder);
    if (!suite.isEmpty()) {
      links.put("Suite", "../../" + suite + "/suite.html");
    }
    Path parent = folder.getParent();
    for (int depth = 1; depth <= DEPTH && parent != null; depth++, parent = parent.getParent()) {
      String up = "../".repeat(depth);
      if (isSearch(parent)) {
        links.putFirst("Search", up + "explore.html");
      } else if (Files.isRegularFile(new RunFiles(parent).run())) {
        links.putFirst("Invalid run", up + "report.html");
      } else if (isIndex(parent.resolve("index.html"))) {
        // Only a search or a run puts a page more than two levels below its index.
        if (depth <= 2 || !links.isEmpty()) {
          links.putFirst("All results", up + "index.html");
        }
        break;
      }
    }
    return Collections.unmodifiableMap(links);
  }

  /** A search writes its page only after its first trial. */
  private static boolean isSearch(Path folder) {
    return Files.exists(folder.resolve("trials.jsonl"))
        || Files.exists(folder.resolve("explore.html"));
  }

  /** Whether the file is the index of any release, and not a page of an unrelated web site. */
  public static boolean isIndex(Path file) {
    try (LineCursor lines = new LineCursor(file)) {
      for (int at = 0; at < 12; at++) {
        String line = lines.next();
        if (line != null && line.startsWith("<title>Assay · all ")) {
          return true;
        }
      }
      return false;
    }
  }

  private static String suite(Path run) {
    try (LineCursor lines = new LineCursor(new RunFiles(run).suite())) {
      String name = lines.next();
      return name != null
              && name.matches("suite-[\\w-]+")
              && Files.isDirectory(run.resolve("../..").resolve(name))
          ? name
          : "";
    }
  }
}
