package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.NetworkNamespace;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.packet.NetworkFaults;
import dev.assay.cluster.packet.NetworkedNode;
import dev.assay.cluster.packet.NodeNetworks;
import dev.assay.cluster.packet.PacketRules;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two new network namespaces, joined only to each other. */
@SuppressWarnings("NullAway.Init")
final class PacketHoldsIT extends HoldScenarios {
  private Node a;
  private Node b;
  private NodeNetworks network;
  private final Map<String, Node> nodes = new HashMap<>();

  private record Node(String name, String address, long pid) implements NetworkedNode {
    @Override
    public OptionalLong namespace() {
      return OptionalLong.of(pid);
    }

    @Override
    public boolean runs() {
      return true;
    }

    void ip(String commands) throws Exception {
      var _ =
          Program.run(
              commands,
              List.of("nsenter", "-t", "" + pid, "-n", Program.path("ip"), "-batch", "-"));
    }
  }

  @BeforeAll
  static void needsPacketQueues() {
    assumeTrue(
        Program.isThere("ip")
            && Program.isThere("iptables-restore")
            && PacketRules.capabilities(List.of("unshare", "-n"), "")
                .actions()
                .contains(ActionKind.DELAY),
        "needs root, ip, iptables and NFQUEUE");
  }

  private Node node(String name, String address) throws Exception {
    Process holder = new ProcessBuilder("unshare", "-n", "sh", "-c", "echo; exec cat").start();
    this.<AutoCloseable>closing(holder::destroyForcibly);
    assertThat(holder.getInputStream().read()).isPositive();
    return new Node(name, address, holder.pid());
  }

  @Override
  FaultFamily open() throws Exception {
    a = node("a", "10.77.0.11");
    joinB();
    network = closing(new NodeNetworks(nodes));
    network.applyAll();
    return new NetworkFaults(network, closing(LinkProxy.open(List.of())), LinkFaults.KINDS, true);
  }

  private void joinB() throws Exception {
    b = node("b", "10.77.0.12");
    nodes.putAll(Map.of("a", a, "b", b));
    a.ip("link add eth0 type veth peer eth0 netns " + b.pid() + "\n");
    for (Node node : List.of(a, b)) {
      node.ip("link set lo up\naddress add " + node.address() + "/24 dev eth0\nlink set eth0 up\n");
    }
    listener = closing(NetworkNamespace.call(b.pid(), () -> new ServerSocket(0)));
  }

  private InetSocketAddress atB(int port) {
    return new InetSocketAddress(InetAddress.ofLiteral(b.address()), port);
  }

  @Override
  SocketChannel dial() throws Exception {
    SocketChannel channel = NetworkNamespace.call(a.pid(), SocketChannel::open);
    channel.configureBlocking(false);
    channel.connect(atB(listener.getLocalPort()));
    return channel;
  }

  /** Sends numbered datagrams, and returns their receiver once all have entered the link. */
  private DatagramSocket datagrams(int count) throws Exception {
    DatagramSocket from = closing(NetworkNamespace.call(a.pid(), DatagramSocket::new));
    DatagramSocket to = closing(NetworkNamespace.call(b.pid(), DatagramSocket::new));
    to.setSoTimeout((int) LIMIT.toMillis());
    for (int i = 1; i <= count; i++) {
      from.send(new DatagramPacket(new byte[] {(byte) i}, 1, atB(to.getLocalPort())));
      if (i % 100 == 0) {
        heal(inject(action(99, false, BA, AB)));
      }
    }
    assertThat(Deadline.in(LIMIT).poll(() -> traffic.sent(AB) > count)).isTrue();
    return to;
  }

  @Test
  void overtakenDatagramsAreReorderedAndDuplicated() throws Exception {
    connect();
    FaultAction hold = inject(action(1, true, AB));
    DatagramSocket to = datagrams(60);
    long copies = (Long) Objects.requireNonNull(heal(hold).get("duplicated"));
    List<Byte> seen = new ArrayList<>();
    DatagramPacket packet = new DatagramPacket(new byte[1], 1);
    while (seen.size() < 60 + copies) {
      to.receive(packet);
      seen.add(packet.getData()[0]);
    }
    assertThat(copies).isPositive();
    assertThat(seen.stream().distinct().toList())
        .hasSize(60)
        .isNotEqualTo(List.copyOf(new TreeSet<>(seen)));
  }

  private static FaultAction lateDatagrams(long waitMillis) {
    return new FaultAction(
        1,
        ActionKind.DATAGRAMS,
        List.of(),
        List.of(AB),
        Map.of(FaultAction.WAIT_MILLIS, waitMillis));
  }

  @Test
  void theFaultDatagramsSparesConnectionsAndDoesNotApplyWithoutADatagram() throws Exception {
    Ends ends = connect();
    assertThat(faults.inject(lateDatagrams(100)).wasInapplicable()).isTrue();
    send(ends.a(), 7);
    assertThat(ends.b().getInputStream().read()).isEqualTo(7);
    assertThat(heal(lateDatagrams(100))).containsEntry("held", 0L);
  }

  @Test
  void aFullGateDropsTheExcess() throws Exception {
    connect();
    FaultAction hold = inject(action(1, false, AB));
    datagrams(2_200);
    assertThat(traffic.delivered(AB)).isEqualTo(1);
    assertThat((Long) heal(hold).get("dropped")).isBetween(152L, 400L);
  }

  @Test
  void aHoldIsUnprovenIfPacketsAvoidTheGate() throws Exception {
    connect();
    var _ =
        Program.run(
            "",
            List.of("nsenter", "-t", "" + b.pid(), "-n", Program.path("iptables"), "-F", "ASSAY"));
    assertThat(faults.inject(action(1, false, AB)))
        .matches(evidence -> !evidence.proven() && evidence.proof().contains("1 arrived"));
  }

  /** As when a container restarts. */
  @Test
  void aHoldOutlastsItsReceiversNamespace() throws Exception {
    connect();
    FaultAction hold = inject(action(1, false, AB));
    FaultAction brief = inject(action(2, false, AB));
    a.ip("link delete eth0\n");
    nodes.put("b", new Node("b", b.address(), 0));
    network.apply("b");
    heal(brief);
    joinB();
    network.apply("b");
    Ends ends = accept(dial());
    send(ends.a(), 1);
    assertSilent(ends.b());
    heal(hold);
    assertThat(read(ends.b())).isEqualTo(1);
  }

  private Evidence attempt(ActionKind kind) throws Exception {
    return faults.inject(new FaultAction(7, kind, List.of("a"), List.of(AB, BA), Map.of()));
  }

  @Test
  @Tag("runs")
  void aResetDoesNotApplyToNodesThatUseOnlyUdp() throws Exception {
    assertThat(attempt(ActionKind.RESET).details())
        .containsEntry(Events.INAPPLICABLE, Events.INAPPLICABLE_NOW);
    for (Node node : List.of(a, b)) {
      closing(NetworkNamespace.call(node.pid(), () -> new DatagramSocket(7001)));
    }
    assertThat(attempt(ActionKind.RESET).details())
        .containsEntry(Events.INAPPLICABLE, Events.INAPPLICABLE_ALWAYS);
    var _ = connect();
    assertThat(attempt(ActionKind.RESET).wasInapplicable()).isFalse();
  }

  @Test
  @Tag("runs")
  void aDelayBetweenNodesThatNeverTalkProvesNothing() throws Exception {
    Evidence seen = attempt(ActionKind.DELAY);
    assertThat(seen.proof()).startsWith("Assay never saw traffic between nodes");
    assertThat(seen.proven()).isFalse();
  }
}
