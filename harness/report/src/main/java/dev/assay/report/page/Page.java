package dev.assay.report.page;

import dev.assay.report.text.Html;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/** Writes a page of one file from a template and its parts. */
public final class Page {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private Page() {}

  /**
   * Writes the page; the file appears whole or not at all.
   *
   * @param shell the name of the shell's resource
   * @param parts what stands in place of each name between double braces; finished HTML
   */
  public static void write(String shell, Map<String, Supplier<String>> parts, Path file)
      throws IOException {
    // Several processes may write the same page at once: each writes a file of its own.
    Path unfinished =
        file.resolveSibling(file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
    try {
      Files.writeString(unfinished, text(shell, parts));
      Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  public static String text(String shell, Map<String, Supplier<String>> parts) {
    // The shell's own text and the names of parts alternate.
    String[] pieces = resource(shell).split("[{]{2}|[}]{2}", -1);
    for (int i = 1; i < pieces.length; i += 2) {
      pieces[i] = Objects.requireNonNull(parts.get(pieces[i]), "no such part: " + pieces[i]).get();
    }
    return String.join("", pieces);
  }

  /** What a page has that needs no script. */
  public static Map<String, Supplier<String>> parts(
      String title, List<String> styles, Supplier<String> body) {
    Map<String, Supplier<String>> parts = new TreeMap<>();
    parts.put("title", () -> new Html().text(title).finished());
    parts.put("style", () -> joined(styles, "css/", ".css"));
    parts.put("body", body);
    return parts;
  }

  /**
   * The one script of a page, and the hash by which its policy knows it: whatever else finds its
   * way into the page is not run.
   */
  public static void script(List<String> names, Map<String, Supplier<String>> parts) {
    String script = "\n(function () {\n\"use strict\";\n" + joined(names, "js/", ".js") + "})();\n";
    parts.put("script", () -> script);
    parts.put("script-hash", () -> "sha256-" + hash(script));
  }

  private static String hash(String text) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      return Base64.getEncoder()
          .encodeToString(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  private static String joined(List<String> names, String prefix, String suffix) {
    StringBuilder text = new StringBuilder();
    for (String name : names) {
      text.append(resource(prefix + name + suffix)).append('\n');
    }
    return text.toString();
  }

  private static String resource(String name) {
    try (InputStream in = Page.class.getResourceAsStream("/dev/assay/report/" + name)) {
      Objects.requireNonNull(in, "the resource " + name + " is not in the class path");
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the resource " + name, e);
    }
  }

  /** JSON for a script element, so that nothing in it can end the element. */
  public static String json(Object data) {
    return JSON.writeValueAsString(data)
        .replace("<", "\\u003c")
        .replace(">", "\\u003e")
        .replace("&", "\\u0026")
        .replace("\u2028", "\\u2028")
        .replace("\u2029", "\\u2029");
  }

  /** A relative path as a link: characters that would end the path are percent-encoded. */
  public static String link(String path) {
    return path.replace("%", "%25").replace("#", "%23").replace("?", "%3F");
  }
}
