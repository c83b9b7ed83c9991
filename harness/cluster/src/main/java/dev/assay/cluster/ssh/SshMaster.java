package dev.assay.cluster.ssh;

import dev.assay.cluster.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The one SSH connection to a host, which carries all commands and tunnels, since firewalls limit
 * the rate of new connections. It is private: one of the user's would keep the tunnels after a
 * crash, and might never notice a silent host.
 */
final class SshMaster implements AutoCloseable {
  private static final Duration CONTROL_LIMIT = Duration.ofSeconds(15);

  /** Runs {@code ssh} until the input ends, as when the harness is killed, and then cleans up. */
  private static final String SUPERVISE =
      """
      exec 3<&0
      "$@" & ssh=$!
      (read _ <&3; kill $ssh) >/dev/null 2>&1 &
      wait $ssh
      { kill $!; rm -f "$0/s"; rmdir "$0"; } 2>/dev/null
      """;

  final Host host;

  /** The process that holds the connection. */
  final Ssh ssh;

  private final Path socket;

  /** Begins to connect. It stays connected until it is closed or the harness exits. */
  SshMaster(Host host) throws IOException {
    Ssh.requireProgram();
    this.host = host;
    // The path of a socket is limited to about 100 bytes, and ssh expands some characters in it.
    String temporary = System.getProperty("java.io.tmpdir");
    Path parent = Path.of(temporary.matches("/[\\w./-]{1,45}") ? temporary : "/tmp");
    Path folder = Files.createTempDirectory(parent, "assay-ssh-");
    this.socket = folder.resolve("s");
    List<String> wrapper = List.of("sh", "-c", SUPERVISE, folder.toString());
    this.ssh = new Ssh(host, wrapper, arguments("-oControlMaster=yes", "-N", "--", host.name()));
  }

  /** Waits until it has logged in or failed, and returns whether it has logged in. */
  boolean connects(Deadline deadline) throws IOException, InterruptedException {
    return deadline.poll(() -> Files.exists(socket) || !ssh.process().isAlive())
        && ssh.process().isAlive();
  }

  /**
   * Runs a script of one line with {@code sh}, whatever the user's login shell is. If the server
   * allows no further session, {@code ssh} opens another connection.
   */
  Ssh run(String script) throws IOException {
    requireOpen();
    String command = "sh -c " + Ssh.quoted(script);
    return new Ssh(host, List.of(), arguments("-oControlMaster=no", "--", host.name(), command));
  }

  /** No prompt, terminal or forwarding; all else comes from the user's configuration. */
  private List<String> arguments(String... last) {
    Stream<String> common =
        Stream.of(
            "-T",
            "-oBatchMode=yes",
            "-oControlPath=" + socket,
            "-oControlPersist=no",
            "-oClearAllForwardings=yes",
            "-oRemoteCommand=none",
            "-oLogLevel=INFO",
            "-oConnectTimeout=10",
            "-oServerAliveInterval=3",
            "-oServerAliveCountMax=5");
    return Stream.concat(common, Stream.of(last)).toList();
  }

  /** Sends {@code forward} or {@code cancel} for a tunnel; returns why that failed, or empty. */
  String control(String command, String tunnel) throws IOException, InterruptedException {
    requireOpen();
    // Without the user's configuration, whose forwardings would be requested too.
    List<String> words =
        List.of("-F/dev/null", "-S" + socket, "-O" + command, "-L" + tunnel, "--", host.name());
    try (Ssh control = new Ssh(host, List.of(), words)) {
      boolean done = control.process().waitFor(CONTROL_LIMIT) && control.process().exitValue() == 0;
      return done ? "" : control.failure("no answer");
    }
  }

  private void requireOpen() throws IOException {
    if (!ssh.process().isAlive()) {
      throw host.problem("the SSH connection is lost");
    }
  }

  @Override
  public void close() {
    ssh.close();
    var _ = socket.toFile().delete();
    var _ = socket.resolveSibling("").toFile().delete();
  }
}
