package dev.assay.report.page;

import dev.assay.report.text.Templates;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** A self-contained HTML page whose Content-Security-Policy allows only its own script. */
public final class Page {
  /** The scripts of a page that needs only its Copy buttons. */
  public static final List<String> COPYING = List.of("copy", "ready");

  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** The content of a script element that is not executed. */
  record Data(String type, String id, String text) {}

  final String title;
  final String body;
  final List<Data> data = new ArrayList<>();
  String script = "";
  private final List<String> styles;
  private boolean connects;

  /** {@code styles} names files in {@code css/}; {@code body} is a rendered template. */
  public Page(String title, List<String> styles, String body) {
    this.title = title;
    this.styles = styles;
    this.body = body;
  }

  /** Lets the script send requests to the page's server. */
  public Page connecting() {
    connects = true;
    return this;
  }

  /** Adds data for the script. It must be base64 or come from {@link #json}. */
  public Page data(String type, String id, String text) {
    data.add(new Data(type, id, text));
    return this;
  }

  /** Sets the page's only script, which is made of these files in {@code js/}. */
  public Page script(List<String> names) {
    script = "\n(function () {\n\"use strict\";\n" + joined(names, "js/", ".js") + "})();\n";
    return this;
  }

  /** It has the script's hash, so that the browser blocks any injected script. */
  String policy() {
    return "default-src 'none'"
        + (connects ? "; connect-src 'self'" : "")
        + (script.isEmpty() ? "" : "; script-src 'sha256-" + hash(script) + "'")
        + "; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";
  }

  String css() {
    return joined(styles, "css/", ".css");
  }

  public String text() {
    return Templates.REPORT.renderLines("page/document.jte", this);
  }

  /** Writes the page atomically. */
  public void write(Path file) throws IOException {
    // Several processes may write the same page at once, so each uses its own temporary file.
    Path unfinished =
        file.resolveSibling(file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
    try {
      Files.writeString(unfinished, text());
      Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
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

  /** The id of a guarantee's violation in a run's report. */
  public static String anchor(String guarantee) {
    return "violation-" + guarantee.replaceAll("[^\\w-]", "-");
  }
}
