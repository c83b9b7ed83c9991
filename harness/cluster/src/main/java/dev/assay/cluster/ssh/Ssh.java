package dev.assay.cluster.ssh;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.linux.Program;
import dev.assay.core.proc.ProcessTree;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One {@code ssh} process. It exits when the harness does, because its input ends. */
final class Ssh implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Ssh.class);
  private static final int MOST_BANNER_BYTES = 1 << 20;
  private static final int KEPT_CHARACTERS = 2_000;
  private static final String NOISE =
      "channel \\d+: .*|Warning: Perm.*|mux_client_request_session: .*";
  private static final Duration EXIT_LIMIT = Duration.ofSeconds(1);

  private final Host host;
  private final Process process;
  private final Thread reader;
  private volatile String errors = "";

  /** {@code wrapper} is a command that runs its arguments, or empty. */
  Ssh(Host host, List<String> wrapper, List<String> arguments) throws IOException {
    this.host = host;
    // In a session of its own, so that it outlasts Ctrl-C until the faults are healed.
    this.process =
        new ProcessBuilder(
                Stream.of(List.of("setsid"), wrapper, List.of("ssh"), arguments)
                    .flatMap(List::stream)
                    .toList())
            .start();
    this.reader = Thread.ofPlatform().daemon().start(this::readErrors);
  }

  static void requireProgram() throws EnvironmentException {
    EnvironmentException.refuse(
        !Program.isThere("ssh"), "--hosts needs the program ssh (package openssh-client)");
  }

  static String quoted(String word) {
    return "'" + word.replace("'", "'\"'\"'") + "'";
  }

  Process process() {
    return process;
  }

  /** Reads its output through an ASCII marker; empty if the output ends first or is too long. */
  Optional<String> readThrough(String marker) {
    StringBuilder read = new StringBuilder();
    try {
      while (read.indexOf(marker, read.length() - marker.length()) < 0) {
        int next = process.getInputStream().read();
        if (next < 0 || read.length() > MOST_BANNER_BYTES) {
          return Optional.empty();
        }
        read.append((char) next);
      }
    } catch (IOException killed) {
      return Optional.empty();
    }
    byte[] bytes = read.toString().getBytes(StandardCharsets.ISO_8859_1);
    return Optional.of(new String(bytes, StandardCharsets.UTF_8));
  }

  private void readErrors() {
    try (Reader in = process.errorReader(StandardCharsets.UTF_8)) {
      char[] read = new char[KEPT_CHARACTERS];
      for (int count = in.read(read); count >= 0; count = in.read(read)) {
        String all = errors + new String(read, 0, count);
        errors = all.substring(Math.max(0, all.length() - KEPT_CHARACTERS));
      }
    } catch (IOException e) {
      LOG.debug("stopped reading the stderr of ssh to {}: {}", host.name(), e.toString());
    }
  }

  /** The end of its error output so far. */
  String errors() {
    return errors;
  }

  /** Why it has ended, as one line: its last error, or else {@code otherwise}. */
  String failure(String otherwise) throws InterruptedException {
    var _ = reader.join(EXIT_LIMIT);
    List<String> lines =
        errors.lines().filter(line -> !line.isBlank() && !line.matches(NOISE)).toList();
    // A jump host's error comes before the one about the closed connection.
    return lines.stream()
        .filter(line -> line.startsWith("ssh: ") || line.contains("Permission denied"))
        .findFirst()
        .orElse(lines.isEmpty() ? otherwise : lines.getLast())
        .replaceAll("\\p{Cntrl}", " ")
        .strip();
  }

  /**
   * Kills it at the deadline, which ends any blocked read or write. Complete the result to cancel.
   */
  CompletableFuture<Boolean> killAfter(Duration limit) {
    CompletableFuture<Boolean> late = new CompletableFuture<>();
    var _ =
        late.completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS)
            .thenAccept(expired -> {
              if (expired) {
                close();
              }
            });
    return late;
  }

  @Override
  public void close() {
    // A proxy command may hold the output open.
    ProcessTree.kill(process);
    Thread.startVirtualThread(process::destroyForcibly);
  }
}
