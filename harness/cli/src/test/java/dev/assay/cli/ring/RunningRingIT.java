package dev.assay.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.Main;
import dev.assay.output.ExitCode;
import dev.assay.server.runtime.ServerConfig;
import dev.assay.server.runtime.ServerProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on ensembles that run. */
@Tag("runs")
@Tag("slow")
final class RunningRingIT {
  @TempDir private Path folder = Path.of("");

  private ServerProcess server(String name) throws IOException {
    Path file = folder.resolve(name + ".cfg");
    Files.writeString(file, "dataDir=%s%nclientPort=0%n".formatted(folder.resolve(name)));
    ServerProcess server = ServerProcess.start(ServerConfig.load(file));
    assertThat(server.awaitServing(Duration.ofSeconds(30))).isPresent();
    return server;
  }

  @Test
  void aRingIsCreatedFromAViewAndReportsIt() throws IOException {
    try (ServerProcess east = server("east");
        ServerProcess west = server("west")) {
      String first = "127.0.0.1:" + east.clientPort();
      Path view = folder.resolve("view");
      Files.writeString(
          view,
          """
          ring 1
          version 1
          virtual-nodes 1024
          ensemble east weight 1 at %s
          ensemble west weight 1 at 127.0.0.1:%d
          """
              .formatted(first, west.clientPort()));
      assertThat(Main.execute("ring", "--at", first)).isEqualTo(ExitCode.ENVIRONMENT);
      assertThat(Main.execute("ring", "create", view.toString())).isEqualTo(ExitCode.VALID);
      assertThat(Main.execute("ring", "create", view.toString())).isEqualTo(ExitCode.ENVIRONMENT);
      assertThat(said("ring", "--at", first, "--path", "/a,/b"))
          .isEqualTo(said("ring", "--view", view.toString(), "--path", "/a,/b"));
      try (ServerProcess north = server("north")) {
        String[] join = {"ring", "join", "--at", first, "north", "127.0.0.1:" + north.clientPort()};
        assertThat(Main.execute(join)).isEqualTo(ExitCode.VALID);
        assertThat(Main.execute(join)).isEqualTo(ExitCode.USAGE);
        assertThat(said("ring", "--at", first)).contains("configuration version 3;", "  north ");
        assertThat(said("ring", "resume", "--at", first))
            .isEqualTo("nothing to resume: the ring has no unfinished join or leave\n");
        assertThat(said("ring", "abort", "--at", first)).isEqualTo("there was nothing to abort\n");
        assertThat(said("ring", "leave", "--at", first, "north"))
            .isEqualTo("the ensemble north has left the ring\n");
        assertThat(Main.execute("ring", "leave", "--at", first, "east")).isEqualTo(ExitCode.USAGE);
      }
      String taken = String.valueOf(west.clientPort());
      assertThat(Main.execute("ring", "route", "--at", first, "--port", taken))
          .isEqualTo(ExitCode.ENVIRONMENT);
    }
  }

  private static String said(String... words) {
    PrintStream before = System.out;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    try {
      assertThat(Main.execute(words)).isEqualTo(ExitCode.VALID);
      return out.toString(StandardCharsets.UTF_8);
    } finally {
      System.setOut(before);
    }
  }
}
