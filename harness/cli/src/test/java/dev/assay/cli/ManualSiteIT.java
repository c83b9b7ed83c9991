package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual as a site. Serving builds other pages than {@code mkdocs build} does. */
@Tag("runs")
final class ManualSiteIT {
  private static final int DEADLINE_SECONDS = 120;

  @Test
  void mkdocsServeShowsTheManual(@TempDir Path folder) throws Exception {
    assumeTrue(
        Stream.of(Objects.toString(System.getenv("PATH"), "").split(":", -1))
            .anyMatch(each -> Files.isExecutable(Path.of(each, "mkdocs"))),
        "mkdocs is not installed");
    String address = "127.0.0.1:" + freePort();
    Path log = folder.resolve("mkdocs.log");
    ProcessBuilder command = new ProcessBuilder("mkdocs", "serve", "--dev-addr", address);
    command.environment().put("TMPDIR", folder.toString());
    command.directory(SourceTree.ofProject().root().toFile());
    Process mkdocs = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      for (int tenths = 0; tenths < 10 * DEADLINE_SECONDS; tenths++) {
        if (mkdocs.waitFor(100, TimeUnit.MILLISECONDS)
            || Files.readString(log).contains("Serving on")) {
          break;
        }
      }
      assertThat(Files.readString(log)).contains("Serving on");
      assertThat(page("http://" + address + "/guides/report.html")).contains("Read a report");
    } finally {
      mkdocs.destroyForcibly().waitFor(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      return free.getLocalPort();
    }
  }

  private static String page(String url) throws IOException {
    URLConnection connection = URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(1_000 * DEADLINE_SECONDS);
    connection.setReadTimeout(1_000 * DEADLINE_SECONDS);
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
