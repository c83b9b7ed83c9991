package dev.assay.report.results;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Disables the links to absent files in the pages that outlive runs, which may have been pruned or
 * left out of a cache. These pages cannot be generated again without their runs, so they are
 * edited. A link comes back with its file.
 */
public final class DeadLinks {
  private static final String GONE = "data-gone";

  /** Another program's page of the same name lacks this. */
  private static final String OWN = "Content-Security-Policy\" content=\"default-src 'none'";

  private static final List<String> PAGES =
      List.of("suite.html", "explore.html", "hunt.html", "merged.html");

  /** A script must keep its hash. A link has its attribute, a relative path, and what ends it. */
  private static final Pattern SCRIPT_OR_LINK =
      Pattern.compile(
          "(?s)<script\\b.*?</script>|(<a\\b[^<>]*? )(?:href|" + GONE + ")=\"([^\"#?:]+)([\"#?])");

  private DeadLinks() {}

  /** Updates the pages of a results folder, except those that a {@code running} command writes. */
  public static void update(Path results, Predicate<Path> running) throws IOException {
    List<Path> pages = new ArrayList<>();
    for (Path folder : Stream.concat(Stream.of(results), entries(results).stream()).toList()) {
      if (!running.test(folder) && (folder.equals(results) || !Files.isSymbolicLink(folder))) {
        PAGES.forEach(name -> pages.add(folder.resolve(name)));
      }
    }
    entries(results.resolve("compare")).stream()
        .filter(file -> file.toString().endsWith(".html"))
        .forEach(pages::add);
    for (Path page : pages) {
      if (Files.isRegularFile(page, NOFOLLOW_LINKS) && Files.isWritable(page)) {
        update(page);
      }
    }
  }

  private static List<Path> entries(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.toList();
    }
  }

  private static void update(Path page) throws IOException {
    String before = new String(Files.readAllBytes(page), UTF_8);
    if (!before.contains(OWN)) {
      return;
    }
    String after =
        SCRIPT_OR_LINK
            .matcher(before)
            .replaceAll(found -> Matcher.quoteReplacement(updated(page, found)));
    if (!after.equals(before)) {
      Path next = Path.of(page + "." + ProcessHandle.current().pid() + ".part");
      try {
        Files.move(Files.writeString(next, after), page, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(next);
      }
    }
  }

  private static String updated(Path page, MatchResult found) {
    String link = found.group(2);
    if (link == null) {
      return found.group();
    }
    try {
      String path = URLDecoder.decode(link.replace("&amp;", "&").replace("+", "%2B"), UTF_8);
      String attribute = Files.notExists(page.resolveSibling(path)) ? GONE : "href";
      return found.group(1) + attribute + "=\"" + link + found.group(3);
    } catch (IllegalArgumentException _) {
      return found.group();
    }
  }
}
