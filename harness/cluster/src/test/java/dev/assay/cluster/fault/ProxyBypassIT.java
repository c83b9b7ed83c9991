package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.Ports;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes that talk to each other, to themselves or not at all, past the proxy. */
@Timeout(60)
final class ProxyBypassIT {
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final Link USED = new Link("n2", "n1");
  private static final Link IDLE = new Link("n3", "n1");

  private final Map<String, List<Long>> pids = new ConcurrentSkipListMap<>();
  private final List<Process> processes = new ArrayList<>();
  private Ports ports;
  private int port;

  @BeforeEach
  void choosePort() throws IOException {
    ports = Ports.anywhere();
    assumeTrue(Program.isThere("python3"), "needs python3");
    port = ports.take();
    ports.release(port);
  }

  @AfterEach
  void stopNodes() {
    processes.forEach(Process::destroyForcibly);
    ports.close();
  }

  private void start(String node, String role, String protocol, int to, String style)
      throws IOException {
    if (protocol.equals("udp")) {
      // The reservation is itself a UDP socket.
      ports.close();
    }
    String script = "src/test/resources/talker.py";
    Process process =
        new ProcessBuilder("python3", script, role, protocol, Integer.toString(to), style)
            .redirectErrorStream(true)
            .start();
    processes.add(process);
    Stream<String> lines = process.inputReader(StandardCharsets.UTF_8).lines();
    assertThat(lines.takeWhile(line -> !line.equals("ready"))).as("errors of " + node).isEmpty();
    assertThat(process.isAlive()).isTrue();
    pids.put(node, List.of(process.pid()));
  }

  private ProxyBypass detector(List<Integer> assigned, Consumer<String> status) throws IOException {
    return new ProxyBypass(() -> pids, assigned, status);
  }

  private ProxyBypass detector() throws IOException {
    return detector(List.of(), _ -> pause());
  }

  private static void pause() {
    Pause.millis(10);
  }

  @ParameterizedTest
  @CsvSource({
    "tcp, lasting, n2 reaches n1 on TCP port %d",
    "tcp, short, n2 reaches n1 on TCP port %d",
    "tcp, once, 'another node probably makes short-lived connections to n1 on TCP port %d'",
    "udp, lasting, n2 reaches n1 on UDP port %d",
    "udp, once, datagrams reach n1 on UDP port %d",
    "unix, lasting, n2 reaches n1 on the Unix socket @talker-%d",
    "unix, short, n2 reaches n1 on the Unix socket @talker-%d",
    "unix-datagram, once, datagrams reach n1 on the Unix socket @talker-%d"
  })
  @Tag("runs")
  void aPathBetweenTwoNodesIsNamed(String protocol, String style, String path) throws Exception {
    ProxyBypass bypass = detector();
    start("n1", "serve", protocol, port, "lasting");
    start("n2", "call", protocol, port, style);
    assertThat(bypass.find()).contains(path.formatted(port));
  }

  @ParameterizedTest
  @CsvSource({
    "both, tcp, lasting",
    "both, tcp, short",
    "both, unix, short",
    "both, udp, lasting",
    "idle, tcp, lasting",
    "idle, udp, lasting",
    "idle, unix, lasting",
    "idle, unix-datagram, autobound"
  })
  @Tag("slow")
  void aNodeThatTalksToItselfOrOnlyListensIsFine(String role, String protocol, String style)
      throws Exception {
    ProxyBypass bypass = detector();
    start("n1", role, protocol, port, style);
    assertThat(bypass.find()).isEmpty();
  }

  @Test
  @Tag("runs")
  void theHarnessMayAskForTheStatusOnAnyPort() throws Exception {
    Consumer<String> status =
        _ -> {
          try (Socket socket = new Socket(LOOPBACK, port)) {
            socket.getOutputStream().write(1);
            var _ = socket.getInputStream().read();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    ProxyBypass bypass = detector(List.of(), status);
    start("n1", "serve", "tcp", port, "lasting");
    status.accept("n1");
    assertThat(bypass.find()).isEmpty();
  }

  @Test
  void connectionsOfThePortsPreviousServerAreNotABypass() throws Exception {
    try (ServerSocket previous = new ServerSocket(port, 1, LOOPBACK);
        Socket client = new Socket(LOOPBACK, port)) {
      previous.accept().close();
      assertThat(client.getInputStream().read()).isNegative();
    }
    ProxyBypass bypass = detector();
    start("n1", "serve", "tcp", port, "lasting");
    assertThat(bypass.find()).isEmpty();
  }

  private static FaultAction fault(int id, ActionKind kind, Link link) {
    return new FaultAction(id, kind, List.of(link.from()), List.of(link), Map.of());
  }

  @Test
  void aCutIsProvenOnlyIfItsLinksWereUsedAndNothingBypassesThem() throws Exception {
    List<Route> routes = List.of(new Route(USED, "peer", port), new Route(IDLE, "peer", port));
    try (LinkProxy proxy = LinkProxy.open(routes)) {
      LinkFaults faults =
          new LinkFaults(new ProxyLinks(proxy, detector(List.of(port), _ -> pause())));
      start("n1", "serve", "tcp", port, "lasting");
      assertThat(unproven(faults, fault(0, ActionKind.CUT, USED)))
          .containsEntry(Events.IDLE, Events.IDLE_ALL);

      start("n2", "call", "tcp", proxy.port(USED, "peer"), "lasting");
      assertThat(unproven(faults, fault(1, ActionKind.CUT, IDLE)))
          .containsEntry(Events.IDLE, Events.IDLE_CUT);
      FaultAction cut = fault(2, ActionKind.CUT, USED);
      assertThat(faults.inject(cut).proven()).isTrue();

      start("n3", "call", "tcp", port, "lasting");
      String path = "n3 reaches n1 on TCP port " + port;
      assertThat(faults.heal(cut).details()).containsEntry(Events.BYPASS, path);
      assertThat(unproven(faults, fault(3, ActionKind.DELAY, USED)))
          .containsEntry(Events.BYPASS, path);
    }
  }

  @ParameterizedTest
  @CsvSource({"DELAY", "LOSS", "BANDWIDTH"})
  @Tag("slow")
  void aWorseLinkThatTheSystemNeverUsedProvesNothing(ActionKind kind) throws Exception {
    try (LinkProxy proxy = LinkProxy.open(List.of(new Route(IDLE, "peer", port)))) {
      assertThat(unproven(new LinkFaults(new ProxyLinks(proxy)), fault(0, kind, IDLE)))
          .containsEntry(Events.IDLE, Events.IDLE_ALL);
    }
  }

  @Test
  void aBypassThatBeginsLaterMakesHoldsUnproven() throws Exception {
    try (LinkProxy proxy = LinkProxy.open(List.of(new Route(USED, "peer", port)))) {
      LinkFaults faults =
          new LinkFaults(new ProxyLinks(proxy, detector(List.of(port), _ -> pause())));
      FaultAction hold = HoldScenarios.action(1, false, USED);
      start("n1", "serve", "tcp", port, "lasting");
      assertThat(unproven(faults, hold)).doesNotContainKey(Events.BYPASS);
      start("n2", "call", "tcp", port, "lasting");
      assertThat(
              Deadline.in(HoldScenarios.LIMIT)
                  .poll(() -> unproven(faults, hold).containsKey(Events.BYPASS)))
          .isTrue();
    }
  }

  private static Map<String, Object> unproven(LinkFaults faults, FaultAction action)
      throws IOException, InterruptedException {
    Evidence evidence = faults.inject(action);
    assertThat(evidence.proven()).as(evidence.proof()).isFalse();
    assertThat(faults.heal(action).proven()).isTrue();
    return evidence.details();
  }
}
