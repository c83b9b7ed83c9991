package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.output.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that runs already: a reference server that this test starts by itself. */
class EndpointsIT {
  @TempDir private Path folder;

  @Test
  @Tag("runs")
  @Tag("slow")
  void checksAnExternallyStartedServerRepeatedly() throws IOException, InterruptedException {
    int port = AssayProcess.freePort();
    Process server = AssayProcess.server(folder, port, reference(port));
    try {
      for (int run = 0; run < 2; run++) {
        AssayProcess assay = run("--endpoints", "127.0.0.1:" + port, "--time-limit", "12s");
        assertThat(assay.exitCode()).as(assay.err()).isZero();
        assertThat(assay.out())
            .contains("\"verdict\":\"valid\"", "[\"bandwidth\",\"delay\",\"isolate-clients\"")
            .contains("judging only by its responses")
            .doesNotContain("survives");
      }
      assertThat(folder.resolve("results/latest/run.json"))
          .content()
          .contains("127.0.0.1:" + port, "\"cluster\" : \"endpoints\"");
      AssayProcess set =
          run(
              "--replay",
              "results/latest",
              "--workload",
              "set",
              "--faults",
              "none",
              "--time-limit",
              "3s");
      assertThat(set.exitCode()).as(set.err()).isZero();
      assertThat(server.isAlive()).isTrue();
    } finally {
      server.destroyForcibly();
    }
  }

  private AssayProcess run(String... more) throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("run", "--json", "--seed", "7"));
    arguments.addAll(List.of(more));
    return AssayProcess.run(folder, arguments.toArray(String[]::new));
  }

  private List<String> reference(int port) {
    return List.of(
        AssayProcess.java(),
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=allow",
        "-cp",
        AssayProcess.distribution().resolve("server") + "/*",
        "dev.assay.server.runtime.Main",
        "--port",
        Integer.toString(port),
        "--data",
        folder.resolve("data").toString());
  }

  @Test
  @Tag("slow")
  void aSecuritySettingThatCannotBeHonouredStopsTheStart() throws Exception {
    Files.writeString(folder.resolve("text"), "no certificate");
    try (ServerSocket node = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
      Map<String, String> refusals =
          Map.of(
              "tls=true", "supports no TLS or credentials",
              "ca=text", "certificates in PEM format",
              "password-file=missing", "must name a readable text file");
      for (var each : refusals.entrySet()) {
        AssayProcess assay =
            run("--endpoints", "127.0.0.1:" + node.getLocalPort(), "--connect", each.getKey());
        assertThat(assay.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(assay.err()).contains(each.getValue());
      }
    }
    assertThat(folder.resolve("results")).doesNotExist();
  }

  @Test
  void anEndpointWithoutAListenerIsReportedInOneLine() throws IOException, InterruptedException {
    int port = AssayProcess.freePort();
    AssayProcess assay = AssayProcess.run(folder, "run", "--endpoints", "127.0.0.1:" + port);
    assertThat(assay.exitCode()).isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(assay.err().lines())
        .containsExactly(
            "assay run: the endpoint 127.0.0.1:%d cannot be reached: Connection refused"
                .formatted(port));
    assertThat(Files.exists(folder.resolve("results"))).isFalse();
  }
}
