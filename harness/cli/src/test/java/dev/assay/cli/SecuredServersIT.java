package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.core.system.SecureSetting;
import dev.assay.core.tls.Identity;
import dev.assay.core.tls.TestAuthority;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS and logins on clusters that Assay starts. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class SecuredServersIT {
  @TempDir private Path folder;

  @BeforeAll
  static void needsVirtualTime() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
  }

  private AssayProcess assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess ended = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(ended.exitCode()).as(ended.out() + ended.err()).isEqualTo(code);
    return ended;
  }

  private void requireNoSecrets() throws IOException {
    try (Stream<Path> tree = Files.walk(folder.resolve("results"))) {
      for (Path file : tree.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
            .as(file.toString())
            .doesNotContain("PRIVATE KEY", SecureSetting.PASSWORD);
      }
    }
  }

  private void runsAndReplays(String system, int nodes) throws IOException, InterruptedException {
    assay(
        0,
        "run --system %s --nodes %d --set secure=true --cluster virtual --workload set"
                .formatted(system, nodes)
            + " --faults kill --time-limit 1s --rate 20 --concurrency 3 --seed 1");
    assertThat(assay(0, "run --replay results/latest").err()).contains("equal to the replayed");
    requireNoSecrets();
  }

  @Test
  @Tag("slow")
  void etcdWithMutualTlsAndALoginReplaysExactly() throws Exception {
    runsAndReplays("etcd", 1);
    assertThat(folder.resolve("results/latest/nodes/n1/server.log"))
        .content()
        .contains("enabled authentication", "client-cert-auth = true");
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(strings = {"zookeeper", "reference"})
  void soDoesAServerOfZooKeepersProtocol(String system) throws Exception {
    runsAndReplays(system, 1);
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(strings = {"etcd", "zookeeper", "reference"})
  void aSecuredClusterFailsOverOnRealTime(String system) throws Exception {
    assay(
        0,
        "run --system "
            + system
            + " --set secure=true --workload set --faults kill-leader --time-limit 8s --seed 1");
    requireNoSecrets();
  }

  @Test
  @Tag("slow")
  void aSeededBugShowsThroughTls() throws Exception {
    assay(1, "run --bug reply-before-commit --set secure=true --cluster process --seed 7");
    requireNoSecrets();
  }

  private void describeRedis(String options) throws IOException {
    assumeTrue(Program.isThere("redis-server"), "redis-server is not installed");
    Files.writeString(folder.resolve("ca.pem"), TestAuthority.own().certificates());
    Identity both = TestAuthority.issued("both", List.of("elsewhere"));
    Files.writeString(folder.resolve("both.pem"), both.key() + both.certificates());
    Files.writeString(folder.resolve("password"), SecureSetting.PASSWORD);
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: secured
        port: 6379
        command: >
          exec redis-server --port 0 --tls-port {{port}} --tls-cert-file both.pem
          --tls-key-file both.pem
          --tls-ca-cert-file ca.pem --requirepass "$(cat password)" --save ''
        client: {protocol: redis, options: {%s}}
        claims: {failover: none, recovery: 2s}
        defaults: {nodes: 1, concurrency: 2, time-limit: 1s, faults: [none]}
        """
            .formatted(options));
  }

  @Test
  void aDescriptionAndTheCommandLineGiveTheCredentialsTogether() throws Exception {
    describeRedis("ca: ca.pem, cert: both.pem, key: both.pem");
    assay(0, "run --file assay.yaml --cluster virtual --connect password-file=password");
    requireNoSecrets();
  }

  @Test
  @Tag("slow")
  void aServerWithAnotherAuthorityIsNotTrusted() throws Exception {
    describeRedis("tls: 'true', cert: both.pem, key: both.pem, password-file: password");
    assertThat(assay(75, "run --file assay.yaml --cluster virtual").err())
        .contains("TLS handshake failed");
  }
}
