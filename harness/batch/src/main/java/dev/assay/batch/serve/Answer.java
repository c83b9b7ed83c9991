package dev.assay.batch.serve;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import dev.assay.report.results.FolderPage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An HTTP response. Only pages that Assay wrote are sent as HTML, so a file of a system under test
 * never runs as a page. A page may run only the script whose hash is in its head, which precedes
 * all text from a system under test. {@code connects} allows the page to send requests to this
 * server; {@code location} is a redirect's target, or empty.
 */
record Answer(int status, String type, boolean connects, String location, long length, Body body) {
  private static final String HTML = "text/html; charset=utf-8";
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String JSON = "application/json";
  private static final Set<String> PAGES =
      Set.of("report.html", "suite.html", "explore.html", "merged.html", "hunt.html", "index.html");
  private static final int MOST_LISTED = 2_000;

  /** The Content-Security-Policy of an Assay page ends within this many bytes. */
  private static final int HEAD_BYTES = 1_024;

  private static final Pattern POLICY =
      Pattern.compile(
          "\\A<!DOCTYPE html>\\s<html lang=\"en\">\\s<head>\\s<meta charset=\"utf-8\">\\s"
              + "<meta http-equiv=\"Content-Security-Policy\" content=\"[^\"]*"
              + "script-src ('sha256-[A-Za-z0-9+/]{43}=');");

  interface Body {
    InputStream open() throws IOException;
  }

  private static Answer of(int status, String type, boolean connects, String to, String text) {
    byte[] all = text.getBytes(StandardCharsets.UTF_8);
    return new Answer(status, type, connects, to, all.length, () -> new ByteArrayInputStream(all));
  }

  static Answer page(String html, boolean connects) {
    return of(200, HTML, connects, "", html);
  }

  static Answer json(String json) {
    return of(200, JSON, false, "", json);
  }

  static Answer refusal(int status, String why) {
    return of(status, TEXT, false, "", why + "\n");
  }

  static Answer moved(String path) {
    return of(302, TEXT, false, encoded(path), "Moved to " + path + "\n");
  }

  static Answer file(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    boolean inNodes = file.toString().contains("/nodes/");
    boolean compared = String.valueOf(file.getParent()).endsWith("compare");
    boolean page = !inNodes && (PAGES.contains(name) || (compared && name.endsWith(".html")));
    String type = page ? HTML : name.endsWith(".json") ? JSON : TEXT;
    return new Answer(200, type, false, "", Files.size(file), () -> Files.newInputStream(file));
  }

  /** A folder's entries as links. */
  static Answer listing(Path folder, String path) throws IOException {
    SequencedMap<String, String> links = new LinkedHashMap<>();
    try (Stream<Path> all = Files.list(folder)) {
      for (Path child : all.sorted().limit(MOST_LISTED).toList()) {
        String name = child.getFileName() + (Files.isDirectory(child) ? "/" : "");
        links.put(name, "." + encoded("/" + name));
      }
    }
    return page(new FolderPage(path, links).text(), false);
  }

  private static String encoded(String absolute) {
    try {
      return new URI(null, null, absolute, null).toASCIIString();
    } catch (URISyntaxException noPath) {
      throw new IllegalArgumentException(absolute, noPath);
    }
  }

  void send(HttpExchange exchange) throws IOException {
    Headers headers = exchange.getResponseHeaders();
    headers.set("Content-Type", type);
    headers.set(
        "Content-Security-Policy",
        "default-src 'none'; script-src %s; style-src 'unsafe-inline';".formatted(script())
            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
            + (connects ? "; connect-src 'self'" : ""));
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("Referrer-Policy", "no-referrer");
    headers.set("Cross-Origin-Resource-Policy", "same-origin");
    headers.set("Cache-Control", "no-store");
    if (!location.isEmpty()) {
      headers.set("Location", location);
    }
    if (exchange.getRequestMethod().equals("HEAD") || length == 0) {
      headers.set("Content-Length", Long.toString(length));
      exchange.sendResponseHeaders(status, -1);
      return;
    }
    exchange.sendResponseHeaders(status, length);
    try (InputStream in = body.open();
        OutputStream out = exchange.getResponseBody()) {
      // Only the announced bytes, since a log may grow while it is sent.
      for (long left = length; left > 0; left -= 1 << 16) {
        out.write(in.readNBytes((int) Math.min(left, 1 << 16)));
      }
    }
  }

  /** The script that may run. Pages of other versions of Assay have other scripts. */
  private String script() throws IOException {
    try (InputStream in = type.equals(HTML) ? body.open() : InputStream.nullInputStream()) {
      String start = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
      Matcher policy = POLICY.matcher(start);
      return policy.find() ? policy.group(1) : "'none'";
    }
  }
}
