package dev.assay.cluster.ssh;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One {@code ssh} process. It exits when the harness does, because its input ends. */
final class Ssh implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Ssh.class);
  private static final int KEPT_CHARACTERS = 2_000;
  private static final Duration EXIT_LIMIT = Duration.ofSeconds(1);

  /** No prompt, terminal or shared connection; all else comes from the user's configuration. */
  private static final List<String> OPTIONS =
      List.of(
          "-T",
          "-oBatchMode=yes",
          "-oControlPath=none",
          "-oRemoteCommand=none",
          "-oLogLevel=INFO",
          "-oConnectTimeout=10",
          "-oServerAliveInterval=3",
          "-oServerAliveCountMax=5");

  private final Host host;
  private final Process process;
  private final Thread reader;
  private volatile String errors = "";

  private Ssh(Host host, List<String> options, String script) throws IOException {
    if (!Program.isThere("ssh")) {
      throw new EnvironmentException("--hosts needs the program ssh (package openssh-client)");
    }
    this.host = host;
    // In a session of its own, so that it outlasts Ctrl-C until the faults are healed.
    this.process =
        new ProcessBuilder(
                Stream.of(
                        List.of("setsid", "ssh"),
                        OPTIONS,
                        options,
                        List.of("--", host.name(), "sh -c " + quoted(script)))
                    .flatMap(List::stream)
                    .toList())
            .start();
    this.reader = Thread.ofPlatform().daemon().start(this::readErrors);
  }

  /** Runs a script of one line with {@code sh}, whatever the user's login shell is. */
  static Ssh run(Host host, String script) throws IOException {
    return new Ssh(host, List.of("-oClearAllForwardings=yes"), script);
  }

  /**
   * Forwards a port of 127.0.0.1 to {@code target}, an address and a port as the host sees them,
   * until the harness exits or the process {@code agent} on the host does.
   */
  static Ssh tunnel(Host host, int port, String target, long agent) throws IOException {
    List<String> options =
        List.of(
            "-oClearAllForwardings=no",
            "-oExitOnForwardFailure=yes",
            "-L127.0.0.1:" + port + ":" + target);
    String script =
        "exec 3<&0; (read _ <&3; kill 0) & while kill -0 %d; do sleep 1; done 2>/dev/null; kill 0"
            .formatted(agent);
    return new Ssh(host, options, script);
  }

  static String quoted(String word) {
    return "'" + word.replace("'", "'\"'\"'") + "'";
  }

  Process process() {
    return process;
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
        errors
            .lines()
            .filter(line -> !line.isBlank() && !line.matches("channel \\d+: .*|Warning: Perm.*"))
            .toList();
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
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.toHandle().destroyForcibly();
    Thread.startVirtualThread(process::destroyForcibly);
  }
}
