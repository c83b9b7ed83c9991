package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.Ports;
import dev.assay.core.run.JvmFlags;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Assay as its users start it: a process of its own, from the distribution of this build. */
record AssayProcess(int exitCode, String out, String err) {
  private static final long LIMIT_SECONDS = 600;
  private static final String OUT = "stdout";
  private static final String ERR = "stderr";

  /** What the build has put together, which is there once all modules are packaged. */
  static Path distribution() {
    Path folder = SourceTree.ofProject().root().resolve("target/dist");
    assertThat(folder.resolve("lib")).as("run by mvn verify").isDirectory();
    return folder;
  }

  static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** Begins a command, with results below a folder; what it says is in files there. */
  static Process begin(Path folder, String... arguments) throws IOException {
    return beginBehind(List.of(), folder, arguments);
  }

  /** The same behind a command such as {@code nsenter}, which must exec its arguments. */
  static Process beginBehind(List<String> prefix, Path folder, String... arguments)
      throws IOException {
    return start(prefix, folder, options(), arguments);
  }

  /** The usual JVM options, with the launcher's AOT cache if no jar is newer. */
  static List<String> options() throws IOException {
    List<String> options = new ArrayList<>(List.of("-Xmx1g", "-XX:TieredStopAtLevel=1"));
    // Whether a short search finishes its first trial must not depend on the machine's speed.
    options.add("-Dassay.toleranceSeconds=300");
    File cache = distribution().resolve("assay.aot").toFile();
    try (Stream<Path> jars = Files.list(distribution().resolve("lib"))) {
      if (jars.allMatch(jar -> jar.toFile().lastModified() < cache.lastModified())) {
        options.addAll(List.of("-XX:AOTCache=" + cache, "-Xlog:disable"));
        options.addAll(JvmFlags.of("portable"));
      }
    }
    return options;
  }

  /** The same with these options of Java for the heap. */
  static Process begin(Path folder, List<String> heap, String... arguments) throws IOException {
    return start(List.of(), folder, heap, arguments);
  }

  private static Process start(
      List<String> prefix, Path folder, List<String> heap, String... arguments) throws IOException {
    Path dist = distribution();
    List<String> words = new ArrayList<>(prefix);
    words.add(java());
    words.addAll(heap);
    words.addAll(
        List.of(
            "-XX:+UseSerialGC",
            "--enable-native-access=ALL-UNNAMED",
            "-Dassay.home=" + SourceTree.ofProject().root(),
            "-Dassay.dist=" + dist,
            "-cp",
            dist.resolve("lib") + "/*",
            "dev.assay.cli.Main"));
    words.addAll(List.of(arguments));
    if (String.join(" ", arguments).matches("(?!.*--start-date).* --cluster virtual\\b.*")) {
      // A seed must give the same run on every day. With "--cluster=virtual", the default applies.
      words.addAll(List.of("--start-date", "2026-01-01"));
    }
    return new ProcessBuilder(words)
        .directory(folder.toFile())
        .redirectOutput(folder.resolve(OUT).toFile())
        .redirectError(folder.resolve(ERR).toFile())
        .start();
  }

  /** Runs a command to its end, with results below a folder. */
  static AssayProcess run(Path folder, String... arguments)
      throws IOException, InterruptedException {
    return await(folder, begin(folder, arguments));
  }

  /** Waits for the end of a command that has begun in this folder. */
  static AssayProcess await(Path folder, Process process) throws IOException, InterruptedException {
    try {
      assertThat(process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS))
          .as(
              "ended in time: %s",
              process.info().commandLine().orElse("").replaceFirst(".*cli.Main ", ""))
          .isTrue();
    } finally {
      process.destroyForcibly();
    }
    return new AssayProcess(
        process.exitValue(),
        Files.readString(folder.resolve(OUT)),
        Files.readString(folder.resolve(ERR)));
  }

  /** A port that was free a moment ago. */
  static int freePort() throws IOException {
    try (Ports free = Ports.anywhere()) {
      return free.take();
    }
  }

  /** Starts a server that listens on a port of 127.0.0.1, and waits until it does. */
  static Process server(Path folder, int port, List<String> words)
      throws IOException, InterruptedException {
    Process server =
        new ProcessBuilder(words)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("server.log").toFile())
            .start();
    for (int attempt = 0; attempt < 600; attempt++) {
      try (Socket socket = new Socket()) {
        socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 1_000);
        return server;
      } catch (IOException _) {
        if (server.waitFor(100, TimeUnit.MILLISECONDS)) {
          break;
        }
      }
    }
    server.destroyForcibly();
    throw new IOException(
        "the server did not start: " + Files.readString(folder.resolve("server.log")));
  }
}
