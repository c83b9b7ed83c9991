package dev.assay.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A process that has nothing to do with a run, with an open connection and an open file. It exits
 * on every signal, also on the one that ends a pause. Start it after Assay, which ignores older
 * processes anyway.
 */
record LocalBystander(Process process, Socket connection, Path file) implements AutoCloseable {
  private static final int LIMIT_MILLIS = 60_000;
  private static final String SCRIPT =
      """
      trap exit CONT
      exec 3<>"/dev/tcp/127.0.0.1/$0" 4>>"$1"
      while read -r line <&3; do printf %s "$line" >&4 && printf %s "$line" >&3; done
      """;

  static LocalBystander start() throws IOException {
    Path file = Files.writeString(Files.createTempFile("bystander", ".txt"), "mine");
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      listener.setSoTimeout(LIMIT_MILLIS);
      ProcessBuilder builder =
          new ProcessBuilder(
              "setsid", "bash", "-c", SCRIPT, "" + listener.getLocalPort(), file.toString());
      // It resembles a node of another run.
      builder.environment().put("ASSAY_NODE", "n1");
      return new LocalBystander(builder.start(), listener.accept(), file);
    }
  }

  void assertUnharmed() throws IOException {
    String before = Files.readString(file);
    connection.setSoTimeout(LIMIT_MILLIS);
    connection.getOutputStream().write("+\n".getBytes(UTF_8));
    assertThat(connection.getInputStream().read()).as("the bystander's answer").isEqualTo('+');
    assertThat(file).content().matches("mine\\++").isEqualTo(before + "+");
    assertThat(Files.readAllLines(Path.of("/proc/" + process.pid() + "/cgroup")))
        .isEqualTo(Files.readAllLines(Path.of("/proc/self/cgroup")));
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly();
    connection.close();
    Files.deleteIfExists(file);
  }
}
