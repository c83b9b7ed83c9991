package dev.assay.cluster.client;

import static dev.assay.core.fault.ActionKind.CLIENT_CLOCK_JUMP;
import static dev.assay.core.fault.ActionKind.CLIENT_CUT;
import static dev.assay.core.fault.ActionKind.CLIENT_DELAY;
import static dev.assay.core.fault.ActionKind.CLIENT_KILL;
import static dev.assay.core.fault.ActionKind.CLIENT_LOST_REPLY;
import static dev.assay.core.fault.ActionKind.CLIENT_PAUSE;
import static dev.assay.core.fault.ActionKind.CLIENT_RESET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.clock.ProgramClock;
import dev.assay.cluster.fault.FaultDispatcher;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.proxy.EchoServer;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.proc.ProcessTree;
import dev.assay.core.run.HelperMark;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client sees of each fault, and of its heal. */
@Tag("runs")
@Timeout(120)
@SuppressWarnings("NullAway.Init")
final class ClientFaultsIT {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final long DELAY_MILLIS = 200;
  private static final long HOUR_MILLIS = 3_600_000;

  private final List<Process> processes = new ArrayList<>();
  private final AtomicInteger ids = new AtomicInteger();
  private EchoServer server;
  private ClientFaults faults;
  private FaultDispatcher dispatcher;

  /** How clients reach the server. */
  enum Dialing {
    GIVEN_ADDRESS,
    IN_PRIVATE_NETWORK,
    PAST_THE_PROXY
  }

  /** A program behind a shell, so that it is a tree of processes. */
  private final class Resident {
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final Process process;

    Resident(int client) throws Exception {
      ClientSite site = faults.site(client);
      String address = site.address("n1", usual(), true);
      Path script = Path.of(ClientFaultsIT.class.getResource("/resident.py").toURI());
      var builder = new ProcessBuilder("sh", "-c", "python3 \"$0\"; exit", script.toString());
      builder.environment().put("ASSAY_ADDRESS", address);
      process = site.launch(HelperMark.ofClient(address).on(builder));
      processes.add(process);
      Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(lines::add));
      connect();
    }

    void connect() throws Exception {
      send("connect");
      assertThat(ask("hello")).isEqualTo("hello");
    }

    void send(String line) throws IOException {
      process.outputWriter().append(line + "\n").flush();
    }

    String next() throws InterruptedException {
      return String.valueOf(lines.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
    }

    String ask(String line) throws Exception {
      send(line);
      return next();
    }

    void assertSilent() throws InterruptedException {
      assertThat(lines.poll(150, TimeUnit.MILLISECONDS)).isNull();
    }

    /** In whole hours. */
    long clockOffset() throws Exception {
      return Math.round(
          (Long.parseLong(ask("time")) - MonotonicClock.wallMillis()) / (double) HOUR_MILLIS);
    }
  }

  private final class LoopbackNetworks implements PrivateNetworks {
    @Override
    public long create() throws IOException {
      String script = Program.path("ip") + " link set lo up && echo && exec cat";
      Process holder = new ProcessBuilder("unshare", "-n", "sh", "-c", script).start();
      processes.add(holder);
      assumeTrue(holder.getInputStream().read() > 0, "needs root and ip");
      return holder.pid();
    }

    @Override
    public Set<InetSocketAddress> targets() {
      return Set.of(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), server.port()));
    }
  }

  private String usual() {
    return "127.0.0.1:" + server.port();
  }

  private Resident start(Dialing dialing) throws Exception {
    assumeTrue(Program.isThere("python3"), "needs python3");
    server = new EchoServer();
    Optional<PrivateNetworks> networks =
        dialing == Dialing.IN_PRIVATE_NETWORK
            ? Optional.of(new LoopbackNetworks())
            : Optional.empty();
    faults =
        new ClientFaults(
            new ClientFaults.Hosting(dialing != Dialing.GIVEN_ADDRESS, networks, Optional.empty()),
            Optional.empty());
    dispatcher = new FaultDispatcher(List.of(faults));
    return new Resident(0);
  }

  @AfterEach
  void stop() throws IOException {
    processes.forEach(ProcessTree::kill);
    if (dispatcher != null) {
      dispatcher.close();
      faults.close();
      server.close();
    }
  }

  private FaultAction action(ActionKind kind, long waitMillis, Long... clients) {
    Map<String, Object> parameters =
        Map.of(
            "clients", List.of(clients),
            "delayMillis", DELAY_MILLIS,
            "offsetMillis", HOUR_MILLIS,
            "waitMillis", waitMillis);
    return new FaultAction(ids.incrementAndGet(), kind, List.of(), List.of(), parameters);
  }

  private CompletableFuture<Evidence> begin(FaultAction action) {
    CompletableFuture<Evidence> done = new CompletableFuture<>();
    dispatcher.inject(action, done::complete);
    return done;
  }

  private static void assertProven(CompletableFuture<Evidence> evidence) {
    System.out.println(evidence.join().proof());
    assertThat(evidence.join().proven()).as(evidence.join().proof()).isTrue();
  }

  private FaultAction inject(ActionKind kind) {
    FaultAction action = action(kind, LIMIT.toMillis(), 0L);
    assertProven(begin(action));
    return action;
  }

  private void heal(FaultAction action) {
    CompletableFuture<Evidence> done = new CompletableFuture<>();
    dispatcher.heal(action, done::complete);
    assertProven(done);
  }

  @Test
  void aPauseStopsTheWholeProgramAndNoOtherUntilItsLastHeal() throws Exception {
    Resident client = start(Dialing.GIVEN_ADDRESS);
    Resident other = new Resident(1);
    FaultAction first = inject(CLIENT_PAUSE);
    FaultAction second = inject(CLIENT_PAUSE);
    client.send("late");
    assertThat(other.ask("awake")).isEqualTo("awake");
    heal(first);
    client.assertSilent();
    heal(second);
    assertThat(client.next()).isEqualTo("late");
  }

  @Test
  void closingResumesAPausedProgram() throws Exception {
    Resident client = start(Dialing.PAST_THE_PROXY);
    var _ = inject(CLIENT_PAUSE);
    faults.close();
    assertThat(client.ask("awake")).isEqualTo("awake");
  }

  @Test
  void aKillEndsAPausedProgramAndItsSuccessorUsesTheSameSite() throws Exception {
    Resident client = start(Dialing.GIVEN_ADDRESS);
    long child = Long.parseLong(client.ask("pid"));
    FaultAction pause = inject(CLIENT_PAUSE);
    heal(inject(CLIENT_KILL));
    assertThat(client.process.exitValue()).isEqualTo(137);
    assertThat(ProcessTable.find(child).filter(it -> !it.dead())).isEmpty();
    assertThat(begin(action(CLIENT_KILL, 0, 0L)).join().wasInapplicable()).isTrue();
    heal(pause);
    Resident successor = new Resident(0);
    heal(inject(CLIENT_RESET));
    assertThat(successor.next()).isEqualTo("reset");
  }

  @ParameterizedTest
  @EnumSource(names = {"GIVEN_ADDRESS", "IN_PRIVATE_NETWORK"})
  void aCutHoldsBothDirectionsOfOneClientUntilTheHeal(Dialing dialing) throws Exception {
    Resident client = start(dialing);
    Resident other = new Resident(1);
    FaultAction delay = inject(CLIENT_DELAY);
    FaultAction cut = inject(CLIENT_CUT);
    long received = server.received();
    client.send("held");
    heal(delay);
    client.assertSilent();
    assertThat(server.received()).isEqualTo(received);
    assertThat(other.ask("free")).isEqualTo("free");
    heal(cut);
    assertThat(client.next()).isEqualTo("held");

    cut = inject(CLIENT_CUT);
    assertThat(client.ask("dial")).isEqualTo("timeout");
    assertThat(server.connections()).isEqualTo(2);
    heal(cut);
    assertThat(client.ask("dial")).isEqualTo("connected");
  }

  @ParameterizedTest
  @ValueSource(strings = {"detach", "detach-bare"})
  void aPauseAndAKillReachAProcessThatHasLeftItsParentAndSession(String how) throws Exception {
    Resident client = start(Dialing.GIVEN_ADDRESS);
    long orphan = Long.parseLong(client.ask(how));
    long other = Long.parseLong(new Resident(1).ask(how));
    FaultAction pause = inject(CLIENT_PAUSE);
    assertThat(ProcessTable.find(orphan).orElseThrow().stopped()).isTrue();
    assertThat(ProcessTable.find(other).orElseThrow().stopped()).isFalse();
    heal(pause);
    assertThat(ProcessTable.find(orphan).orElseThrow().stopped()).isFalse();
    heal(inject(CLIENT_KILL));
    assertThat(lives(orphan)).isFalse();
    assertThat(lives(other)).isTrue();
    processes.forEach(ProcessTree::kill);
    assertThat(Deadline.in(LIMIT).poll(() -> !lives(other))).as("ends with its program").isTrue();
  }

  private static boolean lives(long pid) {
    return ProcessTable.find(pid).filter(it -> !it.dead()).isPresent();
  }

  @Test
  void aCutHoldsAReplyThatIsOnItsWay() throws Exception {
    Resident client = start(Dialing.GIVEN_ADDRESS);
    ClientLink link = ((RealSite) faults.site(0)).link();
    assertThat(link.delay(-1, Duration.ofSeconds(1), LIMIT).proven()).isTrue();
    long received = server.received();
    client.send("reply");
    assertThat(Deadline.in(LIMIT).poll(() -> server.received() > received)).isTrue();
    FaultAction cut = inject(CLIENT_CUT);
    assertThat(client.lines.poll(1_200, TimeUnit.MILLISECONDS)).isNull();
    heal(cut);
    assertThat(client.next()).isEqualTo("reply");
  }

  @ParameterizedTest
  @EnumSource(names = {"GIVEN_ADDRESS", "IN_PRIVATE_NETWORK"})
  void aResetNeedsAConnectionAndEndsIt(Dialing dialing) throws Exception {
    Resident client = start(dialing);
    heal(inject(CLIENT_RESET));
    assertThat(client.next()).isEqualTo("reset");
    assertThat(begin(action(CLIENT_RESET, 20, 0L)).join().wasInapplicable()).isTrue();
    client.connect();
  }

  @Test
  void aFaultOfSeveralClientsIsProvenByThoseThatItHits() throws Exception {
    Resident client = start(Dialing.GIVEN_ADDRESS);
    var _ = faults.site(1);
    assertProven(begin(action(CLIENT_RESET, 20, 0L, 1L, 2L)));
    assertThat(client.next()).isEqualTo("reset");
    assertThat(begin(action(CLIENT_CUT, 20, 1L)).join().wasInapplicable()).isTrue();
    assertThat(begin(action(CLIENT_PAUSE, 20, 2L)).join().wasInapplicable()).isTrue();
  }

  @Test
  void delayedRepliesKeepTheirOrderAcrossTheHeal() throws Exception {
    Resident client = start(Dialing.GIVEN_ADDRESS);
    FaultAction delay = inject(CLIENT_DELAY);
    Deadline earliest = Deadline.in(Duration.ofMillis(DELAY_MILLIS));
    assertThat(client.ask("late")).isEqualTo("late");
    assertThat(earliest.passed()).isTrue();
    client.send("first");
    heal(delay);
    client.send("second");
    assertThat(List.of(client.next(), client.next())).containsExactly("first", "second");
  }

  @Test
  void theProofOfALongDelayDoesNotWaitForItsEnd() throws Exception {
    var _ = start(Dialing.GIVEN_ADDRESS);
    Evidence seen = ((RealSite) faults.site(0)).link().delay(-1, Duration.ofHours(1), LIMIT);
    assertThat(seen.proven()).isTrue();
    assertThat(seen.proof()).contains("still held");
  }

  @ParameterizedTest
  @EnumSource(names = {"GIVEN_ADDRESS", "IN_PRIVATE_NETWORK"})
  void theRequestOfALostReplyTakesEffect(Dialing dialing) throws Exception {
    Resident client = start(dialing);
    assertThat(begin(action(CLIENT_LOST_REPLY, 20, 0L)).join().wasInapplicable()).isTrue();
    assertThat(client.ask("spared")).isEqualTo("spared");
    long received = server.received();
    FaultAction loss = action(CLIENT_LOST_REPLY, LIMIT.toMillis(), 0L);
    CompletableFuture<Evidence> lost = begin(loss);
    assertThat(client.ask("lost")).isEqualTo("reset");
    assertProven(lost);
    assertThat(server.received()).isEqualTo(received + "lost\n".length());
    client.connect();
    heal(loss);
  }

  @Test
  void sparedRepliesPassBeforeOneIsLost() throws Exception {
    Resident client = start(Dialing.GIVEN_ADDRESS);
    Map<String, Object> parameters =
        Map.of("clients", List.of(0L), "waitMillis", LIMIT.toMillis(), FaultAction.SPARE, 2L);
    var loss =
        new FaultAction(ids.incrementAndGet(), CLIENT_LOST_REPLY, List.of(), List.of(), parameters);
    CompletableFuture<Evidence> lost = begin(loss);
    assertThat(client.ask("first")).isEqualTo("first");
    assertThat(client.ask("second")).isEqualTo("second");
    assertThat(client.ask("third")).isEqualTo("reset");
    assertProven(lost);
    heal(loss);
  }

  @Test
  void aClientInsideTheHarnessHasTheFaultsOfItsLink() throws Exception {
    var _ = start(Dialing.GIVEN_ADDRESS);
    int port = Integer.parseInt(faults.site(1).address("n1", usual(), false).split(":", 2)[1]);
    try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
      socket.setSoTimeout((int) LIMIT.toMillis());
      CompletableFuture<Evidence> lost = begin(action(CLIENT_LOST_REPLY, LIMIT.toMillis(), 1L));
      socket.getOutputStream().write(1);
      assertThatThrownBy(() -> socket.getInputStream().read()).hasMessageContaining("reset");
      assertProven(lost);
    }
  }

  @Test
  void theFaultsOfLinksAreInapplicableToAClientThatBypassesItsProxy() throws Exception {
    var _ = start(Dialing.PAST_THE_PROXY);
    for (ActionKind kind : ClientFaults.OF_LINKS) {
      Evidence evidence = begin(action(kind, 0, 0L)).join();
      assertThat(evidence.wasInapplicable()).isTrue();
      assertThat(evidence.proof()).contains("--cluster namespace");
    }
  }

  @Test
  void aJumpShiftsOnlyTheWallClockOfOneProgramAndOfItsSuccessor() throws Exception {
    assumeTrue(ProgramClock.lack().isEmpty(), ProgramClock.lack());
    Resident client = start(Dialing.GIVEN_ADDRESS);
    Resident other = new Resident(1);
    long monotonic = Long.parseLong(client.ask("monotonic"));
    FaultAction pause = inject(CLIENT_PAUSE);
    FaultAction first = inject(CLIENT_CLOCK_JUMP);
    client.send("paused");
    client.assertSilent();
    heal(pause);
    assertThat(client.next()).isEqualTo("paused");
    FaultAction second = inject(CLIENT_CLOCK_JUMP);
    assertThat(client.clockOffset()).isEqualTo(2);
    assertThat(other.clockOffset()).isZero();
    assertThat(Long.parseLong(client.ask("monotonic")) - monotonic).isLessThan(HOUR_MILLIS / 2);
    heal(first);
    assertThat(client.clockOffset()).isEqualTo(1);

    heal(inject(CLIENT_KILL));
    Resident successor = new Resident(0);
    Deadline deadline = Deadline.in(LIMIT);
    while (successor.clockOffset() != 1) {
      assertThat(deadline.passed()).isFalse();
      Deadline.in(Duration.ofMillis(20)).sleep();
    }
    heal(second);
    assertThat(successor.clockOffset()).isZero();
  }

  @Test
  void aProgramIsMarkedWithTheUsualAddressOfItsNode() throws Exception {
    Resident client = start(Dialing.GIVEN_ADDRESS);
    assertThat(HelperMark.in(ProcessTable.environment(client.process.pid())))
        .map(HelperMark::address)
        .contains(usual());
  }

  @Test
  @Tag("slow")
  void anyTwoFaultsOfOneClientHealCompletely() throws Exception {
    Resident client = start(Dialing.GIVEN_ADDRESS);
    List<ActionKind> kinds = ClientFaults.KINDS.stream().sorted().toList();
    for (ActionKind one : kinds) {
      for (ActionKind other : kinds.subList(kinds.indexOf(one), kinds.size())) {
        List<FaultAction> pair = List.of(action(one, 20, 0L), action(other, 20, 0L));
        List<Evidence> begun =
            pair.stream().map(this::begin).toList().stream().map(CompletableFuture::join).toList();
        for (int i = 0; i < 2; i++) {
          if (!begun.get(i).wasSkipped()) {
            assertThat(begun.get(i).proven()).as("%s: %s", pair, begun.get(i)).isTrue();
            heal(pair.get(i));
          }
        }
        if (!client.process.isAlive()) {
          client = new Resident(0);
        } else if (one == CLIENT_RESET || other == CLIENT_RESET) {
          assertThat(client.next()).isEqualTo("reset");
          client.connect();
        }
        assertThat(client.ask("well")).as("%s", pair).isEqualTo("well");
        assertThat(client.clockOffset()).as("%s", pair).isZero();
      }
    }
  }
}
