package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.assay.server.bytes.ByteWriter;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that ask for more than a server's heap of 96 MB holds. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SmallHeapIT {
  private static final byte[] LARGE = new byte[1_000_000];
  private static final int GET_DATA = 4;
  private static final int SET_DATA = 5;

  private final List<Socket> sockets = new ArrayList<>();
  private Process server;
  private ZooKeeper client;
  private int port;

  @BeforeEach
  void start(@TempDir Path data) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> call = new ArrayList<>(List.of(java, "-Xmx96m", "-XX:TieredStopAtLevel=1"));
    call.addAll(List.of("-cp", System.getProperty("java.class.path", ""), Main.class.getName()));
    call.addAll(
        List.of("--port", "0", "--data", data.toString(), "--set", "4lw.commands.whitelist=*"));
    server = new ProcessBuilder(call).redirectErrorStream(true).start();
    BufferedReader output = server.inputReader(StandardCharsets.UTF_8);
    String line =
        output.lines().filter(each -> each.contains("listens for clients on")).findFirst().get();
    port = Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
    Watching watching = new Watching();
    client = new ZooKeeper("127.0.0.1:" + port, 40_000, watching);
    watching.await(KeeperState.SyncConnected);
    create("/large");
  }

  @AfterEach
  void stop() throws Exception {
    boolean alive = server.isAlive();
    client.close();
    server.destroyForcibly().waitFor();
    for (Socket socket : sockets) {
      socket.close();
    }
    assertThat(alive).isTrue();
  }

  private void create(String path) throws KeeperException, InterruptedException {
    client.create(path, LARGE, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(8 << 10);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    return socket;
  }

  private Socket session() throws IOException {
    Socket socket = connect();
    send(socket, new ByteWriter().int32(0).int64(0).int32(40_000).int64(0).bytes(new byte[16]));
    var _ = receive(socket);
    return socket;
  }

  private static void send(Socket socket, ByteWriter frame) throws IOException {
    socket.getOutputStream().write(new ByteWriter().bytes(frame.toBytes()).toBytes());
  }

  private static int receive(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int length = in.readInt();
    in.skipNBytes(length);
    return length;
  }

  private static ByteWriter request(int xid, int operation) {
    return new ByteWriter().int32(xid).int32(operation).string("/large");
  }

  @Test
  @Tag("slow")
  void clientsThatReadNothingDoNotStopOneThatDoes() throws Exception {
    for (int paused = 0; paused < 30; paused++) {
      Socket socket = session();
      for (int xid = 1; xid <= 60; xid++) {
        send(socket, request(xid, GET_DATA).int8(0));
      }
    }
    assertThat(client.getData("/large", false, null)).isEqualTo(LARGE);
  }

  @Test
  @Tag("slow")
  void aClientMayWriteAllItsRequestsBeforeItReadsAResponse() throws Exception {
    Socket socket = session();
    for (int xid = 1; xid <= 300; xid++) {
      send(socket, request(xid, GET_DATA).int8(0));
    }
    for (int xid = 301; xid <= 330; xid++) {
      send(socket, request(xid, SET_DATA).bytes(LARGE).int32(-1));
    }
    for (int xid = 1; xid <= 330; xid++) {
      assertThat(receive(socket) > LARGE.length).isEqualTo(xid <= 300);
    }
    assertThat(client.exists("/large", false).getVersion()).isEqualTo(30);
  }

  @Test
  @Tag("slow")
  void requestsThatNeverArriveWholeDoNotStopSmallOnes() throws Exception {
    byte[] most = new ByteWriter().int32(LARGE.length + 100).bytes(LARGE).toBytes();
    for (int stuck = 0; stuck < 110; stuck++) {
      Socket socket = session();
      Thread.startVirtualThread(() -> {
        var _ = catchThrowable(() -> socket.getOutputStream().write(most));
      });
    }
    assertThat(client.setData("/large", new byte[10], -1).getVersion()).isOne();
  }

  @Test
  @Tag("slow")
  void longAnswersToFourLetterWordsThatAreNotReadAreBounded() throws Exception {
    for (int node = 0; node < 12; node++) {
      String path = "/" + node + "n".repeat(500_000);
      client.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }
    List<Integer> firstLetters = new ArrayList<>();
    for (int asker = 0; asker < 30; asker++) {
      Socket socket = connect();
      socket.getOutputStream().write("dump".getBytes(StandardCharsets.US_ASCII));
      firstLetters.add(socket.getInputStream().read());
    }
    assertThat(firstLetters).doesNotContain(-1).contains((int) 'T').first().isNotEqualTo((int) 'T');
    assertThat(client.getData("/large", false, null)).isEqualTo(LARGE);
  }

  @Test
  @Tag("slow")
  void aFullTreeRefusesGrowthAndServesReadsAndDeletes() throws Exception {
    int created = 0;
    Throwable refusal = null;
    while (refusal == null && created < 100) {
      String path = "/n" + created++;
      refusal = catchThrowable(() -> create(path));
    }
    assertThat(refusal).isInstanceOf(KeeperException.BadArgumentsException.class);
    assertThat(created).isBetween(30, 40);
    assertThat(client.getData("/n0", false, null)).isEqualTo(LARGE);
    client.delete("/n0", -1);
    create("/again");
  }
}
