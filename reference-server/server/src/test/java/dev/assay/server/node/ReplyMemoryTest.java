package dev.assay.server.node;

import static dev.assay.server.node.NodeFixture.plain;
import static dev.assay.server.node.NodeFixture.words;
import static dev.assay.server.node.NodeFixture.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.client.ReadRequest;
import dev.assay.server.env.Event;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Clients that read their responses late or never, with a budget of ten nodes. */
class ReplyMemoryTest {
  private static final int NODE_BYTES = 100_000;
  private static final long BUDGET = 10 * NODE_BYTES;
  private static final int NODES = 40;
  private static final long WRITER = 999;

  private final NodeFixture fixture =
      new NodeFixture(
          ServerSettings.of(1000)
              .withLimits(new ClientLimits(1_000, 1_000, 1 << 20, BUDGET, Long.MAX_VALUE)));
  private int xid;

  ReplyMemoryTest() {
    connect(WRITER);
    for (int node = 0; node < NODES; node++) {
      byte[] data = new byte[NODE_BYTES];
      fixture.send(
          WRITER,
          write(++xid, new Request.Create("/n" + node, data, CreateMode.PERSISTENT, false)));
    }
    fixture.broadcast.deliverAll();
    var _ = fixture.take(WRITER);
  }

  private void connect(long id) {
    fixture.send(id, new ClientRequest.Connect(0, 20_000, 0, new byte[16]));
    fixture.broadcast.deliverAll();
    var _ = fixture.take(id);
  }

  private void slowClient(long id, String... paths) {
    connect(id);
    fixture.env.unsent.put(id, 0L);
    for (String path : paths) {
      fixture.send(id, plain(++xid, path));
    }
  }

  private List<ClientReply> readAll(long id) {
    List<ClientReply> replies = fixture.take(id);
    fixture.env.unsent.put(id, 0L);
    fixture.node.on(new Event.ClientRead(id));
    return replies;
  }

  private static String[] distinct(int count) {
    return IntStream.range(0, count).mapToObj(node -> "/n" + node).toArray(String[]::new);
  }

  private long unsent() {
    return fixture.env.unsent.entrySet().stream()
        .filter(each -> !fixture.env.closed.contains(each.getKey()))
        .mapToLong(each -> each.getValue())
        .sum();
  }

  @Test
  void manyClientsWaitForOneNodeAtTheCostOfOne() {
    for (long id = 1; id <= 200; id++) {
      slowClient(id, "/n0", "/n0");
      assertThat(fixture.take(id)).hasSize(2);
    }
    assertThat(fixture.env.closed).isEmpty();
  }

  @Test
  void oneSlowClientTakesHalfOfTheBudgetAndItsPingsAreAnswered() {
    slowClient(1, distinct(NODES));
    assertThat(fixture.take(1)).hasSize(5);
    fixture.send(1, new ClientRequest.Ping());
    assertThat(words(fixture.take(1))).containsExactly("pong");
    slowClient(2, "/n39");
    assertThat(fixture.take(2)).hasSize(1);
  }

  @Test
  void aClientThatReadsNothingMayStillWrite() {
    slowClient(1, distinct(5));
    fixture.send(1, NodeFixture.set(++xid, "/n39", "written"));
    fixture.broadcast.deliverAll();
    assertThat(fixture.version("/n39")).isEqualTo(1);
  }

  @Test
  void aReadThatWaitsDoesNotSeeTheWriteBehindIt() {
    slowClient(1, distinct(6));
    fixture.send(1, NodeFixture.set(++xid, "/n5", "later"));
    fixture.broadcast.deliverAll();
    assertThat(readAll(1)).hasSize(5);
    assertThat(((ClientReply.Answer) fixture.take(1).getFirst()).result())
        .isInstanceOfSatisfying(
            Result.Data.class, read -> assertThat(read.data()).hasSize(NODE_BYTES));
  }

  @Test
  void stalledClientsMakeRoomForOneThatWaitsAndSmallReadsNeverWait() {
    for (int id = 1; id <= 10; id++) {
      slowClient(id, "/n" + id);
    }
    slowClient(11, "/", "/n11");
    assertThat(fixture.take(11)).hasSize(1);
    fixture.pass(2_500);
    assertThat(fixture.env.closed).isEmpty();
    var _ = readAll(11);
    fixture.pass(1_000);
    assertThat(fixture.env.closed).hasSize(10).doesNotContain(11L);
    assertThat(fixture.take(11)).hasSize(1);
  }

  @Test
  void aStalledClientIsLeftAloneUntilItWaitsForTheServerToo() {
    slowClient(1, "/n0");
    fixture.pass(12_000);
    assertThat(fixture.env.closed).isEmpty();
    slowClient(2, distinct(NODES));
    fixture.pass(10_500);
    assertThat(fixture.env.closed).containsExactly(2L);
  }

  @Test
  void notificationsThatAreNotReadEndTheConnection() {
    slowClient(1);
    fixture.send(1, new ClientRequest.AddWatch(++xid, "/n0", false));
    for (int change = 0; change < 10_000; change++) {
      fixture.send(WRITER, NodeFixture.set(++xid, "/n0", "x"));
      fixture.broadcast.deliverAll();
    }
    assertThat(fixture.env.closed).containsExactly(1L);
    assertThat(fixture.node.inconsistencies()).isEmpty();
  }

  @Test
  void aMultiReadBeyondTheBudgetIsRefused() {
    ReadRequest.OfNode one = new ReadRequest.GetData("/n0", false);
    fixture.send(
        WRITER, new ClientRequest.Read(1, new ReadRequest.Several(Collections.nCopies(11, one))));
    assertThat(words(fixture.take(WRITER))).containsExactly("1 BAD_ARGUMENTS");
  }

  @Test
  void identitiesAreBounded() {
    for (int user = 0; user < 100 && fixture.env.closed.isEmpty(); user++) {
      byte[] proof = NodeFixture.data("u".repeat(1_000) + user + ":secret");
      fixture.send(WRITER, new ClientRequest.Authenticate("digest", proof));
    }
    assertThat(words(fixture.take(WRITER))).hasSize(16).endsWith("proven", "not proven");
  }

  @Test
  void clientsThatReadInTheEndGetAllAnswersInOrderAndStayConnected() {
    long seed = Long.getLong("assay.seed", 1);
    Random random = new Random(seed);
    List<List<Integer>> asked = new ArrayList<>();
    List<List<Integer>> answered = new ArrayList<>();
    for (int id = 0; id < 30; id++) {
      slowClient(id);
      asked.add(new ArrayList<>());
      answered.add(new ArrayList<>());
    }
    for (int step = 0; step < 20_000; step++) {
      int id = random.nextInt(asked.size());
      String path = "/n" + random.nextInt(NODES);
      int choice = random.nextInt(step < 4_000 ? 6 : 3);
      if (choice == 0) {
        fixture.broadcast.deliverSome(3);
      } else if (choice < 3) {
        readAll(id).forEach(reply -> answered.get(id).add(((ClientReply.Answer) reply).xid()));
      } else {
        asked.get(id).add(++xid);
        Request set = new Request.SetData(path, new byte[NODE_BYTES], -1);
        fixture.send(id, choice == 3 ? write(xid, set) : plain(xid, path));
      }
      assertThat(fixture.env.closed).as("seed %d", seed).isEmpty();
    }
    assertThat(answered).as("seed %d", seed).isEqualTo(asked);
    assertThat(unsent()).isZero();
  }
}
