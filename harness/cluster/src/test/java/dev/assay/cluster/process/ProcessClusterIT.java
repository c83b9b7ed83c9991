package dev.assay.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.client.ClientFaults;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.spi.CleanEnvironment;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Claims;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemAdapter;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("runs")
final class ProcessClusterIT {
  @TempDir Path folder;
  private final BlockingQueue<NodeEvent> events = new LinkedBlockingQueue<>();
  private ProcessCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster =
        ProcessCluster.open(
            Topology.of(new SystemAdapter(new FakeSystem()), 3, Map.of()),
            folder,
            Set.of(),
            OptionalInt.empty());
    cluster.listen(events::add);
    assertThat(ProcessClusterIT.<String>await(cluster::start)).isEmpty();
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(folder.resolve("run.pid")).doesNotExist();
  }

  private static <T> T await(Consumer<Consumer<T>> call) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    call.accept(answer::complete);
    return answer.orTimeout(60, TimeUnit.SECONDS).join();
  }

  private Evidence inject(FaultAction action) {
    Evidence evidence = await(done -> cluster.inject(action, done));
    System.out.println(action.kind() + ": " + evidence.proof());
    return evidence;
  }

  private Evidence heal(FaultAction action) {
    Evidence evidence = await(done -> cluster.heal(action, done));
    System.out.println(action.kind() + " healed: " + evidence.proof());
    return evidence;
  }

  private NodeStatus status(String node) {
    return await(done -> cluster.status(node, done));
  }

  private static FaultAction nodes(int id, String kind, String... names) {
    return new FaultAction(
        id, ActionKind.of(kind).orElseThrow(), List.of(names), List.of(), Map.of());
  }

  private static FaultAction links(int id, String kind, Link... links) {
    Map<String, Object> parameters = Map.of("delayMillis", 40L, "jitterMillis", 10L);
    return new FaultAction(
        id, ActionKind.of(kind).orElseThrow(), List.of(), List.of(links), parameters);
  }

  private NodeEvent event(String kind) throws InterruptedException {
    NodeEvent event = events.poll(20, TimeUnit.SECONDS);
    while (event != null && !event.kind().equals(kind)) {
      event = events.poll(20, TimeUnit.SECONDS);
    }
    assertThat(event).as("an event " + kind).isNotNull();
    return event;
  }

  private long pid(String node) throws IOException {
    return Files.readAllLines(folder.resolve("run.pid")).stream()
        .filter(line -> line.startsWith(node + " "))
        .mapToLong(line -> Long.parseLong(line.split(" ", -1)[1]))
        .reduce((first, last) -> last)
        .orElseThrow();
  }

  @Test
  void everyNodeRunsInASessionOfItsOwnAndAnswers() throws IOException {
    for (String node : cluster.nodes()) {
      assertThat(status(node).leads()).isTrue();
      long pid = pid(node);
      assertThat(ProcessTable.find(pid).orElseThrow().session()).isEqualTo(pid);
      assertThat(ProcessTable.command(pid).getFirst()).endsWith("java");
      assertThat(folder.resolve("nodes").resolve(node).resolve("server.log"))
          .content()
          .contains("listening on");
    }
  }

  private Set<String> variables(String node) throws IOException {
    return ProcessTable.environment(pid(node)).stream()
        .map(entry -> entry.substring(0, entry.indexOf('=')))
        .collect(Collectors.toSet());
  }

  @Test
  @Tag("slow")
  void theUsersEnvironmentReachesTheServersThatAskForItAndNoOthers() throws Exception {
    assertThat(variables("n1")).containsAll(System.getenv().keySet());
    cluster.close();
    SystemAdapter fake = new SystemAdapter(new FakeSystem());
    Launcher clean =
        new Launcher() {
          @Override
          public NodePorts ports() {
            return fake.ports();
          }

          @Override
          public Command command(NodePlan plan) {
            return fake.command(plan);
          }
        };
    var server = new ServerDefinition("clean", clean, fake, new Claims(20_000, 0));
    Topology topology = new SystemDefinition(server, fake).topology(1, Map.of());
    cluster = ProcessCluster.open(topology, folder, Set.of(), OptionalInt.empty());
    assertThat(ProcessClusterIT.<String>await(cluster::start)).isEmpty();
    Map<String, String> left = new HashMap<>(System.getenv());
    CleanEnvironment.clean(left);
    left.put(RunRecord.MARK_VARIABLE, "");
    left.put(NodeProcess.NODE_VARIABLE, "");
    left.put("ANTITHESIS_SDK_LOCAL_OUTPUT", "");
    assertThat(variables("n1")).isEqualTo(left.keySet()).doesNotContain("ETCD_CONFIG_FILE");
  }

  @Test
  void killIsProvenByTheExitStatusAndHealedByARestart() throws Exception {
    long before = pid("n1");
    FaultAction kill = nodes(0, "kill", "n1", "n2");
    Evidence killed = inject(kill);
    assertThat(killed.proven()).as(killed.proof()).isTrue();
    assertThat(killed.details()).containsEntry("n1", 137L).containsEntry("n2", 137L);
    assertThat(event("died").provoked()).isTrue();
    assertThat(status("n1").reachable()).isFalse();
    Evidence healed = heal(kill);
    assertThat(healed.proven()).as(healed.proof()).isTrue();
    assertThat(pid("n1")).isNotEqualTo(before);
    assertThat(status("n1").serves()).isTrue();
  }

  @Test
  @Tag("slow")
  void aNodeKilledTwiceComesBackWhenBothFaultsAreHealed() {
    FaultAction first = nodes(0, "kill", "n1");
    FaultAction second = nodes(1, "kill", "n1", "n2", "n3");
    assertThat(inject(first).proven()).isTrue();
    assertThat(inject(second).proven()).isTrue();
    assertThat(heal(first).proof()).contains("stays down");
    assertThat(status("n1").reachable()).isFalse();
    assertThat(heal(second).proven()).isTrue();
    assertThat(status("n1").serves()).isTrue();
  }

  @Test
  void pauseIsProvenByTheStateOfEveryThread() throws IOException {
    FaultAction pause = nodes(0, "pause", "n3");
    Evidence paused = inject(pause);
    assertThat(paused.proven()).as(paused.proof()).isTrue();
    assertThat(ProcessTable.threads(pid("n3"))).isNotEmpty().allMatch(t -> t.state() == 'T');
    assertThat(status("n3").reachable()).isFalse();
    Evidence healed = heal(pause);
    assertThat(healed.proven()).as(healed.proof()).isTrue();
    assertThat(status("n3").serves()).isTrue();
  }

  @Test
  @Tag("slow")
  void aPausedNodeCanBeKilledAndComesBackRunning() {
    FaultAction pause = nodes(0, "pause", "n1");
    FaultAction kill = nodes(1, "kill", "n1");
    assertThat(inject(pause).proven()).isTrue();
    assertThat(inject(kill).proven()).isTrue();
    assertThat(heal(pause).proven()).isTrue();
    assertThat(heal(kill).proven()).isTrue();
    assertThat(status("n1").serves()).isTrue();
  }

  @Test
  void anUnexpectedExitIsAnEvent() throws Exception {
    String[] address = cluster.address("n2").split(":", -1);
    try (Socket socket =
        new Socket(InetAddress.ofLiteral(address[0]), Integer.parseInt(address[1]))) {
      socket.getOutputStream().write("exit".getBytes(StandardCharsets.US_ASCII));
      NodeEvent died = event("died");
      assertThat(died.node()).isEqualTo("n2");
      assertThat(died.provoked()).isFalse();
      assertThat(died.detail()).contains("exit status 3");
    }
    assertThat(inject(nodes(0, "kill", "n2")).proven()).isFalse();
  }

  @Test
  void aTwoWayCutIsProvenWhileOtherLinksWork() {
    FaultAction cut =
        links(
            0,
            "cut",
            new Link("n1", "n2"),
            new Link("n2", "n1"),
            new Link("n1", "n3"),
            new Link("n3", "n1"));
    Evidence evidence = inject(cut);
    assertThat(evidence.proven()).as(evidence.proof()).isTrue();
    assertThat(evidence.proof())
        .startsWith(
            "no bytes passed on the cut links (n1 to n2, n3; n2 to n1; n3 to n1) for 300 ms");
    assertThat(evidence.details()).containsEntry("n1->n2 peer", "nothing");
    assertThat(evidence.details().get("n2->n3 peer")).isInstanceOf(Double.class);
    Evidence healed = heal(cut);
    assertThat(healed.proven()).as(healed.proof()).isTrue();
  }

  @Test
  @Tag("slow")
  void aOneWayCutIsProvenForItsDirectionOnly() {
    FaultAction cut = links(0, "cut", new Link("n1", "n2"));
    Evidence evidence = inject(cut);
    assertThat(evidence.proven()).as(evidence.proof()).isTrue();
    assertThat(evidence.details()).containsEntry("n1->n2 peer", "nothing");
    assertThat(evidence.details().get("n2->n1 peer")).isInstanceOf(Double.class);
    assertThat(heal(cut).proven()).isTrue();
  }

  @Test
  @Tag("slow")
  void clientsAreCutOffAndComeBack() throws IOException {
    String[] address = cluster.address("n1").split(":", 2);
    try (Socket client =
        new Socket(InetAddress.ofLiteral(address[0]), Integer.parseInt(address[1]))) {
      client.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      assertThat(client.getInputStream().read()).isPositive();
    }
    FaultAction cut =
        links(0, "cut", new Link(FaultAction.CLIENTS, "n1"), new Link("n1", FaultAction.CLIENTS));
    Evidence evidence = inject(cut);
    assertThat(evidence.proven()).as(evidence.proof()).isTrue();
    assertThat(status("n1").serves()).isTrue();
    assertThat(heal(cut).proven()).isTrue();
  }

  @Test
  void aDelayIsMeasured() {
    FaultAction delay = links(0, "delay", new Link("n1", "n2"), new Link("n2", "n1"));
    Evidence evidence = inject(delay);
    assertThat(evidence.proven()).as(evidence.proof()).isTrue();
    Evidence healed = heal(delay);
    assertThat(healed.proven()).as(healed.proof()).isTrue();
  }

  @Test
  @Tag("slow")
  void lossAndBandwidthAreMeasuredOnEveryLinkAndGoneAfterwards() {
    List<Link> links =
        List.of(
            new Link("n1", "n2"),
            new Link("n2", "n1"),
            new Link(FaultAction.CLIENTS, "n1"),
            new Link("n1", FaultAction.CLIENTS));
    Map<String, Object> figures =
        Map.of("lossPercent", 5L, "lifeMillis", 300L, "bytesPerSecond", 4_000L);
    for (String kind : List.of("loss", "bandwidth")) {
      FaultAction action =
          new FaultAction(0, ActionKind.of(kind).orElseThrow(), List.of("n1"), links, figures);
      Evidence evidence = inject(action);
      System.out.println(evidence.proof());
      assertThat(evidence.proven()).as(evidence.proof()).isTrue();
      Evidence healed = heal(action);
      System.out.println(healed.proof());
      assertThat(healed.proven()).as(healed.proof()).isTrue();
    }
  }

  @Test
  @Tag("slow")
  void aFaultThatIsHealedAtOnceIsGoneInTheEnd() {
    for (String kind : List.of("cut", "delay", "loss", "bandwidth", "kill", "pause")) {
      List<Link> links = List.of(new Link("n1", "n2"), new Link("n2", "n1"));
      FaultAction action =
          new FaultAction(
              0,
              ActionKind.of(kind).orElseThrow(),
              List.of("n1"),
              links,
              Map.of("delayMillis", 500L));
      CompletableFuture<Evidence> injected = new CompletableFuture<>();
      cluster.inject(action, injected::complete);
      assertThat(heal(action).proven()).as(kind).isTrue();
      assertThat(injected).as(kind).isCompletedWithValueMatching(Evidence::proven);
      assertThat(status("n1").serves()).as(kind).isTrue();
    }
  }

  @Test
  void aResetIsSeenInTheKernelsTable() {
    FaultAction reset = links(0, "reset", new Link("n1", "n2"), new Link("n2", "n1"));
    Evidence evidence = inject(reset);
    assertThat(evidence.proven()).as(evidence.proof()).isTrue();
    assertThat(heal(reset).proven()).isTrue();
  }

  @Test
  @Tag("slow")
  void aResetThatFindsNoConnectionDoesNotApply() {
    Evidence evidence = inject(links(0, "reset", new Link(FaultAction.CLIENTS, "n1")));
    assertThat(evidence.wasInapplicable()).as(evidence.proof()).isTrue();
  }

  @Test
  void closingEndsPausedNodesToo() throws IOException {
    long pid = pid("n1");
    assertThat(inject(nodes(0, "pause", "n1")).proven()).isTrue();
    cluster.close();
    assertThat(ProcessTable.group(pid)).isEmpty();
  }

  @Test
  void aPortThatIsTakenIsNamed(@TempDir Path other) throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      OptionalInt first = OptionalInt.of(taken.getLocalPort());
      assertThatThrownBy(() ->
              ProcessCluster.open(
                      Topology.of(new SystemAdapter(new FakeSystem()), 3, Map.of()),
                      other,
                      Set.of(),
                      first)
                  .close())
          .isInstanceOf(EnvironmentException.class)
          .hasMessageContaining("port " + taken.getLocalPort() + " of 127.0.0.1 is taken");
    }
  }

  @Test
  @Tag("slow")
  void aServerThatDoesNotStartIsReportedWithItsLastOutput(@TempDir Path other) throws IOException {
    SystemUnderTest broken =
        new FakeSystem() {
          @Override
          public Command command(NodePlan plan) {
            return new Command(List.of("sh", "-c", "echo no disk; exit 7"), Map.of());
          }
        };
    try (ProcessCluster dead =
        ProcessCluster.open(
            Topology.of(new SystemAdapter(broken), 1, Map.of()),
            other,
            Set.of(),
            OptionalInt.empty())) {
      assertThat(ProcessClusterIT.<String>await(dead::start))
          .startsWith("n1 exited with status 7")
          .endsWith("no disk");
    }
  }

  @Test
  void aProgramThatIsNotThereIsNamed(@TempDir Path other) throws IOException {
    SystemUnderTest absent =
        new FakeSystem() {
          @Override
          public Command command(NodePlan plan) {
            return new Command(List.of("/nowhere/server"), Map.of());
          }
        };
    try (ProcessCluster dead =
        ProcessCluster.open(
            Topology.of(new SystemAdapter(absent), 1, Map.of()),
            other,
            Set.of(),
            OptionalInt.empty())) {
      assertThat(ProcessClusterIT.<String>await(dead::start)).contains("/nowhere/server");
    }
  }

  @Test
  @Tag("slow")
  void callsAfterCloseStillComplete() {
    cluster.close();
    assertThat(status("n1").reachable()).isFalse();
    assertThat(inject(nodes(0, "kill", "n1")).proven()).isFalse();
    assertThat(heal(nodes(0, "kill", "n1")).proven()).isFalse();
  }

  @Test
  void listsItsSupportedFaults() {
    assertThat(cluster.supportedActions())
        .containsAll(ClientFaults.KINDS)
        .filteredOn(kind -> !ClientFaults.KINDS.contains(kind))
        .containsExactlyInAnyOrder(
            ActionKind.CUT,
            ActionKind.DELAY,
            ActionKind.LOSS,
            ActionKind.BANDWIDTH,
            ActionKind.RESET,
            ActionKind.DEAD_CONNECTION,
            ActionKind.KILL,
            ActionKind.STOP,
            ActionKind.PAUSE);
  }
}
