package dev.assay.ring.router;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client has the same rights through a router as on one ensemble. */
final class RightsIT {
  private static final int STEPS = Integer.getInteger("assay.steps", 600);
  private static final String LONG_SESSIONS = "maxSessionTimeout=60000";
  private static final String ROOT_CHANGED = "4 /";
  private static final String SUPER = "root:secret";

  /** The last one is the superuser. Client N has the address 127.0.0.N, from 1. */
  private static final List<String> USERS = List.of("", "ann:a", "", "ben:b", SUPER);

  private final long seed = Long.getLong("assay.seed", new Random().nextLong());
  private final Random random = new Random(seed);
  private final List<RawClient> opened = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();

  /** The clients with a one-shot watch on the root's children, and those that lost it unseen. */
  private final Set<Integer> watching = new HashSet<>();

  private final Set<Integer> dropped = new HashSet<>();

  @TempDir private Path folder = Path.of("");

  private record Step(int client, int operation, Record request) {}

  /** The result of a step, and the events that each client gets for it. */
  private record Outcome(String result, List<List<String>> events) {}

  @AfterEach
  void disconnect() throws IOException {
    for (RawClient each : opened) {
      each.close();
    }
  }

  @Test
  @Tag("slow")
  void randomOperationsHaveTheSameResultsAndEventsAsOnOneEnsemble() throws Exception {
    System.out.println("RightsIT: -Dassay.seed=" + seed);
    List<String> settings =
        List.of(
            LONG_SESSIONS,
            "ring.trustedRouters=127.0.0.1",
            "DigestAuthenticationProvider.superDigest=" + digest(SUPER).getId());
    try (RunningRing ring = new RunningRing(folder, settings, "a", "b", "c")) {
      List.of("a", "b", "c").forEach(name -> keys.add(ring.key(name)));
      String alone = ring.ensemble("alone").servers().getFirst();
      List<RawClient> direct = clients(Integer.parseInt(alone.replaceAll(".*:", "")));
      List<RawClient> routed = clients(ring.router().port());
      List<String> all = new ArrayList<>();
      for (int index = 0; index < STEPS; index++) {
        Step step = step();
        Outcome expected = outcome(step, direct);
        Outcome actual = outcome(step, routed);
        followRootWatches(step, expected, actual);
        assertThat(actual).as("seed %d, step %d: %s", seed, index, step).isEqualTo(expected);
        all.add(expected.result);
      }
      assertThat(all).anyMatch(each -> each.startsWith("0 "));
      assertThat(all).anyMatch(each -> each.startsWith("-102 "));
    }
  }

  /**
   * An ensemble drops a one-shot watch without an event if its client may not read the znode. In a
   * ring, that watch on the root lives on in the other ensembles. Removes the one event that it may
   * then have, at a later change of the root's children.
   */
  private void followRootWatches(Step step, Outcome alone, Outcome routed) {
    if (step.request instanceof GetChildrenRequest read
        && read.getPath().equals("/")
        && read.getWatch()
        && alone.result.startsWith("0 ")) {
      watching.add(step.client);
      dropped.remove(step.client);
    }
    if (alone.events.getLast().contains(ROOT_CHANGED)) {
      dropped.removeIf(client -> routed.events.get(client).remove(ROOT_CHANGED));
      watching.removeIf(client -> alone.events.get(client).contains(ROOT_CHANGED));
      dropped.addAll(watching);
      watching.clear();
    }
  }

  @Test
  void withoutTrustAnIpAclGrantsNothing() throws Exception {
    try (RunningRing ring = new RunningRing(folder, List.of(LONG_SESSIONS), "a", "b");
        RawClient client = new RawClient("127.0.0.1", ring.router().port())) {
      List<ACL> acl = new ArrayList<>();
      List.of("127.0.0.1", "0.0.0.0/0").forEach(id -> acl.add(new ACL(31, new Id("ip", id))));
      for (String key : List.of(ring.key("a"), ring.key("b"))) {
        assertThat(client.ask(OpCode.create, new CreateRequest(key, null, acl, 0)).error())
            .isZero();
        assertThat(client.ask(OpCode.getData, new GetDataRequest(key, false)).error())
            .isEqualTo(KeeperException.Code.NOAUTH.intValue());
      }
    }
  }

  /** Clients with an even index watch the whole tree; the others set one-shot watches. */
  private List<RawClient> clients(int port) throws IOException {
    List<RawClient> clients = new ArrayList<>();
    for (int index = 0; index < USERS.size(); index++) {
      RawClient client = new RawClient("127.0.0." + (index + 1), port);
      opened.add(client);
      clients.add(client);
      byte[] proof = USERS.get(index).getBytes(StandardCharsets.UTF_8);
      if (proof.length > 0) {
        assertThat(client.ask(OpCode.auth, new AuthPacket(0, "digest", proof)).error()).isZero();
      }
      if (index % 2 == 0) {
        assertThat(client.ask(OpCode.addWatch, new AddWatchRequest("/", index / 2 % 2)).error())
            .isZero();
      }
    }
    return clients;
  }

  private static Id digest(String user) throws Exception {
    return new Id("digest", DigestAuthenticationProvider.generateDigest(user));
  }

  private List<ACL> acl() throws Exception {
    List<Id> ids =
        List.of(
            Ids.ANYONE_ID_UNSAFE,
            Ids.AUTH_IDS,
            digest("ann:a"),
            digest("ben:b"),
            new Id("ip", "127.0.0." + (1 + random.nextInt(4))),
            new Id("ip", "127.0.0.2/31"));
    List<ACL> acl = new ArrayList<>();
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      int permissions = random.nextInt(32);
      acl.add(new ACL(permissions | random.nextInt(32), any(ids)));
    }
    return acl;
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String below(String key) {
    return random.nextInt(3) == 0 ? key + "/child" : key;
  }

  private Step step() throws Exception {
    int client = random.nextInt(USERS.size());
    String key = any(keys);
    String path = below(key);
    String orRoot = random.nextBoolean() ? "/" : path;
    return switch (random.nextInt(12)) {
      case 0, 1 -> new Step(client, OpCode.create, new CreateRequest(path, null, acl(), 0));
      case 2, 3 -> new Step(client, OpCode.delete, new DeleteRequest(path, -1));
      case 4 -> new Step(client, OpCode.setData, new SetDataRequest(orRoot, null, -1));
      case 5, 6 -> new Step(client, OpCode.setACL, new SetACLRequest(orRoot, acl(), -1));
      case 7 -> new Step(client, OpCode.getData, new GetDataRequest(orRoot, false));
      case 8 -> new Step(client, OpCode.getACL, new GetACLRequest(orRoot));
      case 9 ->
          new Step(client, OpCode.getChildren, new GetChildrenRequest(orRoot, client % 2 == 1));
      default -> new Step(client, OpCode.multi, multi(key));
    };
  }

  private MultiOperationRecord multi(String key) throws Exception {
    List<Op> parts = new ArrayList<>();
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      String path = below(key);
      parts.add(
          any(
              List.of(
                  Op.create(path, new byte[3], acl(), CreateMode.PERSISTENT),
                  Op.delete(path, -1),
                  Op.setData(path, null, -1),
                  Op.check(path, -1))));
    }
    return new MultiOperationRecord(parts);
  }

  private static Outcome outcome(Step step, List<RawClient> clients) throws IOException {
    RawClient.Reply reply = clients.get(step.client).ask(step.operation, step.request);
    String text = reply.error() + " " + (reply.error() == 0 ? body(step, reply) : "");
    List<List<String>> events = new ArrayList<>();
    for (RawClient each : clients) {
      // All ensembles answer this, after their events.
      var _ = each.ask(OpCode.getChildren, new GetChildrenRequest("/", false));
      events.add(new ArrayList<>(each.takeEvents()));
    }
    return new Outcome(text, events);
  }

  private static Object body(Step step, RawClient.Reply reply) throws IOException {
    return switch (step.operation) {
      case OpCode.getChildren -> {
        GetChildrenResponse children = new GetChildrenResponse();
        children.deserialize(reply.body(), "");
        yield children.getChildren();
      }
      case OpCode.getACL -> {
        GetACLResponse acl = new GetACLResponse();
        acl.deserialize(reply.body(), "");
        yield acl.getAcl();
      }
      case OpCode.multi -> {
        MultiResponse results = new MultiResponse();
        results.deserialize(reply.body(), "");
        yield results.getResultList().stream()
            .map(each -> each instanceof OpResult.ErrorResult error ? error.getErr() : 1)
            .toList();
      }
      default -> "";
    };
  }
}
