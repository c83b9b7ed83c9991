package dev.assay.ring.router;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A router with little memory, and clients that move large nodes. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RouterMemoryIT {
  private static final byte[] LARGE = new byte[1_000_000];

  private final List<RawClient> opened = new ArrayList<>();

  @TempDir private Path folder = Path.of("");
  private RunningRing ring;
  private String key;

  @BeforeEach
  void start() throws IOException {
    ring = new RunningRing(folder, List.of("maxSessionTimeout=600000"), "a", "b");
    key = ring.key("b");
  }

  @AfterEach
  void stop() throws IOException {
    for (RawClient each : opened) {
      each.close();
    }
    ring.close();
  }

  private Router router(long bytes) throws IOException {
    Router router = ring.router(new RouterSettings("127.0.0.1", 0, ring.firstServers(), 99, bytes));
    CreateRequest create = new CreateRequest(key, LARGE, Ids.OPEN_ACL_UNSAFE, 0);
    assertThat(client(router).ask(OpCode.create, create).error()).isZero();
    return router;
  }

  private RawClient client(Router router) throws IOException {
    opened.add(new RawClient("127.0.0.1", router.port()));
    return opened.getLast();
  }

  @Test
  @Tag("runs")
  void clientsThatStopReadingOrWritingStayWithinTheBoundAndStarveNoOthers() throws Exception {
    long bound = 8 << 20;
    Router router = router(bound);
    for (int count = 0; count < 6; count++) {
      RawClient reader = client(router);
      for (int read = 0; read < 40; read++) {
        reader.send(OpCode.getData, new GetDataRequest(key, false));
      }
      client(router).write(ByteBuffer.allocate(8).putInt(LARGE.length).array());
    }
    RawClient healthy = opened.getFirst();
    long most = 0;
    // Ends once the stalled clients have filled most of the memory; the timeout is the deadline.
    while (most < bound * 3 / 4) {
      assertThat(healthy.ask(OpCode.exists, new ExistsRequest(key, false)).error()).isZero();
      most = Math.max(most, router.pooledBytes());
    }
    for (int round = 0; round < 5; round++) {
      healthy.send(OpCode.getData, new GetDataRequest(key, false));
      assertThat(healthy.receive().error()).isZero();
      assertThat(healthy.ask(OpCode.setData, new SetDataRequest(key, LARGE, -1)).error()).isZero();
      most = Math.max(most, router.pooledBytes());
    }
    assertThat(most).isLessThanOrEqualTo(bound + (1 << 20));
    for (RawClient each : opened) {
      each.close();
    }
    RawClient last = client(router);
    while (router.pooledBytes() > 0) {
      assertThat(last.ask(OpCode.exists, new ExistsRequest(key, false)).error()).isZero();
    }
  }

  @Test
  void aClientMaySendLargeReadsAndLargeWritesBeforeItReadsAnything() throws Exception {
    RawClient client = client(router(256 << 20));
    int count = 30;
    for (int read = 0; read < count; read++) {
      client.send(OpCode.getData, new GetDataRequest(key, false));
    }
    for (int version = 0; version < count; version++) {
      client.send(OpCode.setData, new SetDataRequest(key, LARGE, version));
    }
    for (int reply = 0; reply < 2 * count; reply++) {
      assertThat(client.receive().error()).isZero();
    }
  }
}
