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
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Writes a single-file page from a template and its parts. */
public final class Page {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private Page() {}

  /**
   * Writes the page atomically from the template resource {@code shell}. Each name in double braces
   * is replaced by the finished HTML of that part.
   */
  public static void write(String shell, Map<String, Supplier<String>> parts, Path file)
      throws IOException {
    // Several processes may write the same page at once, so each uses its own temporary file.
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
    // Template text and part names alternate.
    String[] pieces = resource(shell).split("[{]{2}|[}]{2}", -1);
    for (int i = 1; i < pieces.length; i += 2) {
      pieces[i] = Objects.requireNonNull(parts.get(pieces[i]), "no such part: " + pieces[i]).get();
    }
    return String.join("", pieces);
  }

  /** The parts of a page without a script. */
  public static Map<String, Supplier<String>> parts(
      String title, List<String> styles, Supplier<String> body) {
    Map<String, Supplier<String>> parts = new TreeMap<>();
    parts.put("title", () -> new Html().text(title).finished());
    parts.put("style", () -> joined(styles, "css/", ".css"));
    parts.put("body", body);
    return parts;
  }

  /** Adds the page's only script and its hash, so that the CSP blocks any injected script. */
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
    return names.stream()
        .map(name -> resource(prefix + name + suffix) + "\n")
        .collect(Collectors.joining());
  }

  private static String resource(String name) {
    try (InputStream in = Page.class.getResourceAsStream("/dev/assay/report/" + name)) {
      Objects.requireNonNull(in, "the resource " + name + " is not in the class path");
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the resource " + name, e);
    }
  }

  /** JSON escaped so that it cannot end the script element that holds it. */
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
