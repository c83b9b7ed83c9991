package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators and their programs are told of a real server. */
class OperatorsIT {
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  @TempDir private Path folder = Path.of("");
  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  @Test
  void fourLetterWordsReportClientActivity() throws Exception {
    try (ServerProcess process = start("4lw.commands.whitelist=*")) {
      assertThat(process.awaitServing(DEADLINE)).isPresent();
      try (OfficialClient client = OfficialClient.connect(process.clientPort(), new Watching())) {
        client.create("/e", new byte[3], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        client.getData("/e", true, null);
        client.getChildren("/", true);
        String session = "0x" + Long.toHexString(client.getSessionId());

        assertThat(word(process, "stat"))
            .containsPattern("Clients:\n /127.0.0.1:\\d+\\[1]\\(queued=0,recved=4,sent=4\\)\n")
            .contains("Mode: standalone\nNode count: 5\n");
        assertThat(word(process, "cons"))
            .containsPattern(
                ",sent=\\d+,sid="
                    + session
                    + ",lop=(GETC|PING),est=\\d{13},to=\\d+,lcxid=0x3,lzxid=0x\\w+,lresp=\\d+,"
                    + "llat=\\d+,minlat=\\d+,avglat=\\d+,maxlat=\\d+\\)\n");
        assertThat(word(process, "dump")).contains("(1):\n" + session + ":\n\t/e\n");
        assertThat(word(process, "wchs"))
            .isEqualTo("1 connections watching 2 paths\nTotal watches:2\n");
        assertThat(word(process, "wchc")).isEqualTo(session + "\n\t/\n\t/e\n\n");
        assertThat(word(process, "wchp")).startsWith("/\n\t" + session + "\n/e\n");
        assertThat(word(process, "mntr").lines())
            .contains("zk_server_state\tstandalone", "zk_ephemerals_count\t1", "zk_watch_count\t2");
      }
    }
  }

  @Test
  void monitorsFindTheirPatterns() throws Exception {
    try (ServerProcess process = start("4lw.commands.whitelist=*")) {
      assertThat(process.awaitServing(DEADLINE)).isPresent();

      assertThat(word(process, "srvr"))
          .containsPattern(
              "^Zookeeper version: [A-Za-z0-9.-]+, built on \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d"
                  + " UTC\n"
                  + "Latency min/avg/max: \\d+/[0-9.]+/\\d+\n"
                  + "Received: \\d+\n"
                  + "Sent: \\d+\n");
      assertThat(word(process, "mntr")).containsPattern("zk_max_file_descriptor_count\t\\d+\n");
      assertThat(word(process, "conf")).contains("\nmaxClientCnxns=0\n");
      String empty = word(process, "hash");
      assertThat(empty).matches("[0-9a-f]+: -?\\d+\n");
      try (OfficialClient client = OfficialClient.connect(process.clientPort(), new Watching())) {
        client.create("/a", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        assertThat(word(process, "hash")).doesNotEndWith(empty.substring(empty.indexOf(':')));
      }
    }
  }

  @Test
  void adminCommandsAreServedOverHttp() throws Exception {
    try (ServerProcess process = start("admin.serverPort=0")) {
      assertThat(process.awaitServing(DEADLINE)).isPresent();
      int port = process.adminPorts().getFirst();

      assertThat(get(port, "/ready").statusCode()).isEqualTo(200);
      assertThat(get(port, "/health").body()).endsWith(" serving as standalone, epoch 1\n");
      assertThat(get(port, "/metrics").body())
          .contains("# TYPE znode_count gauge\nznode_count 4\n", "\noutstanding_requests 0\n");
      assertThat(get(port, "/other").statusCode()).isEqualTo(404);
    }
  }

  @Test
  @Tag("simulation")
  void anIsolatedServerReportsItsMissingPeers() throws Exception {
    List<Integer> ports = FreePorts.some(4);
    try (ServerProcess process =
        start(
            "admin.serverPort=0",
            "myid=1",
            "server.1=127.0.0.1:%d:%d".formatted(ports.get(0), ports.get(1)),
            "server.2=127.0.0.1:%d:%d".formatted(ports.get(2), ports.get(3)))) {
      assertThat(lines.poll(30, TimeUnit.SECONDS)).contains(" not serving: looking for a leader");
      assertThat(lines.poll(30, TimeUnit.SECONDS))
          .contains("unreachable: server 2 (Connection refused")
          .contains(":" + ports.get(3));
      int port = process.adminPorts().getFirst();
      assertThat(get(port, "/health").statusCode()).isEqualTo(200);
      assertThat(get(port, "/ready").statusCode()).isEqualTo(503);
      assertThat(get(port, "/ready").body()).contains("unreachable: server 2");
    }
  }

  @Test
  void connectionsPerHostAreLimited() throws Exception {
    try (ServerProcess process = start("maxClientCnxns=1")) {
      assertThat(process.awaitServing(DEADLINE)).isPresent();
      try (OfficialClient client = OfficialClient.connect(process.clientPort(), new Watching());
          Socket second = new Socket(InetAddress.getLoopbackAddress(), process.clientPort())) {
        second.setSoTimeout((int) DEADLINE.toMillis());
        second.getOutputStream().write(new byte[] {0, 0, 0, 44});
        second.getOutputStream().write(new byte[44]);
        assertThat(second.getInputStream().read()).isEqualTo(-1);
        assertThat(client.exists("/", false)).isNotNull();
        assertThat(word(process, "ruok")).isEqualTo("imok");
      }
    }
  }

  private ServerProcess start(String... settings) {
    List<String> options = new ArrayList<>(List.of("--data", folder.toString(), "--port", "0"));
    List.of(settings).forEach(each -> options.addAll(List.of("--set", each)));
    return ServerProcess.start(Options.parse(options), lines::add);
  }

  private static HttpResponse<String> get(int port, String path)
      throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  /** As {@code nc} does: the client sends no more, and then reads. */
  static String word(ServerProcess process, String word) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), process.clientPort())) {
      socket.setSoTimeout((int) DEADLINE.toMillis());
      socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
