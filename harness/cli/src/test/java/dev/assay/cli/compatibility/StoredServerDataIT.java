package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cli.LocalServer;
import dev.assay.cluster.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server starts on the logs and the snapshots of earlier versions. */
final class StoredServerDataIT {
  private static final int ATTEMPTS = 300;

  @TempDir private Path folder;

  /** The data held 117 nodes up to position 0x96 of epoch 1; the snapshot is of position 0x78. */
  @Test
  void nothingOfAnEarlierVersionIsLost() throws IOException, InterruptedException {
    copyData("server");
    int port = freePort();
    Files.writeString(
        folder.resolve("zoo.cfg"),
        """
        myid=1
        dataDir=%s
        clientPortAddress=127.0.0.1
        clientPort=%d
        server.1=127.0.0.1:%d:%d
        """
            .formatted(folder.resolve("data"), port, freePort(), freePort()));
    Process server = start();
    try {
      assertThat(stateWhenServing(server, port)).contains("Epoch: 2\n", "Node count: 117\n");
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"zab", "paxos"})
  void valuesAndAclsOfFeatureLevelThreeAreKept(String broadcast) throws Exception {
    copyData("server-" + broadcast);
    requireStoredTree(broadcast, "");
  }

  @ParameterizedTest
  @CsvSource({"zab, 845c9b8c70d5a9a6", "paxos, 7efe3e8b423923be"})
  void theIdentityOfFeatureLevelFourIsKept(String broadcast, String identity) throws Exception {
    copyData("1e6fade6/server-" + broadcast);
    requireStoredTree(broadcast, identity);
  }

  @Test
  void aBackupOfAnEarlierVersionIsRestored() throws Exception {
    String backup = Stored.FOLDER.resolve("1e6fade6/backup").toString();
    assertThat(AssayCall.of("restore", backup, folder.resolve("data").toString()).exitCode())
        .isZero();
    requireStoredTree("zab", "845c9b8c70d5a9a6");
  }

  /**
   * The ensemble grew to three voters and shrank to one. The file names a second voter that never
   * starts, so only the stored members give a quorum.
   */
  @ParameterizedTest
  @CsvSource({"zab, 393297387157c765, 100000035", "paxos, 40ca007cd8c7cc71, 38"})
  void theStoredMembersOverrideTheFile(String broadcast, String identity, String version)
      throws Exception {
    copyData("71ee1c8d/server-" + broadcast);
    String[] settings = {
      "myid=1",
      "reconfigEnabled=true",
      "standaloneEnabled=false",
      "quorumListen=127.0.0.1:" + freePort(),
      "electionListen=127.0.0.1:" + freePort(),
      "server.1=127.0.0.1:%d:%d".formatted(freePort(), freePort()),
      "server.2=127.0.0.1:%d:%d".formatted(freePort(), freePort())
    };
    requireStoredTree(broadcast, identity, settings);
    try (LocalServer server = local(broadcast, settings)) {
      assertThat(server.client().getConfig(false, null))
          .asString()
          .isEqualTo("server.1=127.0.0.1:2881:3881:participant\nversion=" + version);
    }
  }

  private LocalServer local(String broadcast, String... more)
      throws IOException, InterruptedException {
    return new LocalServer(
        folder.resolve("data"),
        "broadcast=" + broadcast,
        "4lw.commands.whitelist=envi",
        String.join("\n", more));
  }

  /** The second start reads the old files together with what this version has added. */
  private void requireStoredTree(String broadcast, String identityPrefix, String... settings)
      throws Exception {
    for (int start = 0; start < 2; start++) {
      try (LocalServer server = local(broadcast, settings)) {
        ZooKeeper client = server.client();
        assertThat(client.getChildren("/open", false)).hasSize(30);
        for (int i = 0; i < 30; i++) {
          assertThat(client.getData("/open/" + i, false, null)).asString().isEqualTo("value " + i);
        }
        for (String path : List.of("/early", "/late")) {
          assertThatThrownBy(() -> client.getData(path, false, null))
              .isInstanceOf(KeeperException.NoAuthException.class);
        }
        client.addAuthInfo("digest", "alice:secret".getBytes(StandardCharsets.UTF_8));
        assertThat(client.getData("/early", false, null)).asString().isEqualTo("in the snapshot");
        assertThat(client.getData("/late", false, null)).asString().isEqualTo("in the log");
        assertThat(
                FourLetterWordMain.send4LetterWord(
                    "127.0.0.1", server.port(), "envi", false, 60_000))
            .contains("assay.ensembleIdentity=" + identityPrefix);
      }
    }
  }

  private void copyData(String stored) throws IOException {
    Path state = Files.createDirectories(folder.resolve("data/state"));
    try (Stream<Path> files = Files.list(Stored.FOLDER.resolve(stored).resolve("state"))) {
      for (Path file : files.toList()) {
        Files.copy(file, state.resolve(file.getFileName()));
      }
    }
  }

  private Process start() throws IOException {
    Path jars = Path.of("../../target/dist/server").toAbsolutePath();
    assertThat(jars).as("run by mvn verify").isDirectory();
    List<String> words =
        List.of(
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "-cp",
            jars + "/*",
            "dev.assay.server.runtime.Main",
            "zoo.cfg");
    return new ProcessBuilder(words)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("server.log").toFile())
        .start();
  }

  private String stateWhenServing(Process server, int port)
      throws IOException, InterruptedException {
    String state = "";
    for (int attempt = 0; attempt < ATTEMPTS && !state.contains("Mode: standalone"); attempt++) {
      if (server.waitFor(100, TimeUnit.MILLISECONDS)) {
        break;
      }
      state = state(port);
    }
    assertThat(state)
        .as("%s", Files.readString(folder.resolve("server.log")))
        .contains("Mode: standalone");
    return state;
  }

  private static String state(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 1_000);
      socket.setSoTimeout(1_000);
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException notYet) {
      return "";
    }
  }

  private static int freePort() throws IOException {
    try (Ports free = Ports.anywhere()) {
      return free.take();
    }
  }
}
