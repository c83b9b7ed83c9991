package dev.assay.simulator;

import dev.assay.core.fault.FaultAction;
import dev.assay.ring.admin.TestedRing;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.replication.ReplicationSettings;
import dev.assay.server.tree.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An operator who sends random reconfigurations to random nodes, whatever faults are active.
 * Requests may overlap, and may replace all voters at once.
 */
public final class MemberChanges {
  /** The event that counts the requests. */
  public static final String ASKED = "change-requested";

  private static final long MILLI = 1_000_000;
  private static final int SESSION_MILLIS = 2_000;

  private final Ensemble ensemble;
  private final World world;
  private final RandomGenerator random;
  private final long endNanos;
  private final long meanMillis;

  private MemberChanges(Ensemble ensemble, long endNanos) {
    this.ensemble = ensemble;
    this.world = ensemble.world();
    this.random = ensemble.seed().fork("members").random();
    this.endNanos = endNanos;
    this.meanMillis = List.of(100, 500, 2_000).get(random.nextInt(3));
  }

  /** Changes the members until this simulated time. */
  public static void start(Ensemble ensemble, long endNanos) {
    new MemberChanges(ensemble, endNanos).later();
  }

  static Configuration configuration(List<Integer> voters, List<Integer> observers) {
    SortedMap<Integer, String> lines = new TreeMap<>();
    voters.forEach(node -> lines.put(node, line(node, true)));
    observers.forEach(node -> lines.put(node, line(node, false)));
    return new Configuration(0, 0, lines);
  }

  /**
   * The members in a node's file. Observers with an even number become new servers instead, which
   * only their own file lists, as a voter.
   */
  static Configuration file(ReplicationSettings node) {
    Stream<Integer> joining =
        node.observers().stream().filter(each -> each % 2 == 0 && each == node.self());
    return configuration(
        Stream.concat(node.voters().stream(), joining).toList(),
        node.observers().stream().filter(each -> each % 2 == 1).toList());
  }

  private static String line(int node, boolean votes) {
    return Ensemble.name(node) + ":1:2:" + (votes ? "participant" : "observer");
  }

  private void later() {
    world.after(
        random.nextLong(2 * meanMillis * MILLI),
        () -> {
          if (world.now() < endNanos) {
            new Call(anyNode(), draw()).connect();
            later();
          }
        });
  }

  private int anyNode() {
    return 1 + random.nextInt(ensemble.size());
  }

  private String server(int node) {
    return "server." + node + "=" + line(node, random.nextInt(4) > 0);
  }

  private Request draw() {
    List<String> some =
        IntStream.rangeClosed(1, ensemble.size())
            .filter(_ -> random.nextInt(4) > 0)
            .mapToObj(this::server)
            .toList();
    return switch (random.nextInt(5)) {
      case 0 -> new Request.Reconfig("", "", String.join(",", some), -1);
      case 1 -> new Request.Reconfig(String.join(",", some), "" + anyNode(), "", -1);
      case 2 -> new Request.Reconfig("", "" + anyNode(), "", -1);
      default -> new Request.Reconfig(server(anyNode()), "", "", -1);
    };
  }

  /** One request in a session of its own. */
  private final class Call implements Network.Receiver {
    private final int node;
    private final Request request;
    private final Connection link;

    Call(int node, Request request) {
      this.node = node;
      this.request = request;
      this.link = ensemble.network().connect(FaultAction.CLIENTS, Ensemble.name(node), this);
    }

    void connect() {
      link.establish(this::accepted, () -> {});
    }

    private boolean accepted() {
      boolean accepted = ensemble.accept(node, link);
      if (accepted) {
        link.sendForth(new ClientRequest.Connect(0, SESSION_MILLIS, 0, new byte[16]));
        world.after(SESSION_MILLIS * MILLI, () -> link.closeBy(FaultAction.CLIENTS));
      }
      return accepted;
    }

    @Override
    public void received(Object message) {
      if (message instanceof ClientReply.Connected) {
        ensemble.traced(Ensemble.name(node), ASKED, 0);
        link.sendForth(
            new ClientRequest.Authenticate(
                "digest", TestedRing.SUPER_LOGIN.getBytes(StandardCharsets.UTF_8)));
        link.sendForth(new ClientRequest.Write(1, request));
        link.sendForth(new ClientRequest.Close(2));
      }
    }

    @Override
    public void closed() {}
  }
}
