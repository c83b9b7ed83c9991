package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.Deadline;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Holds of real TCP connections from node a to node b, for each kind of network. */
@SuppressWarnings("NullAway.Init")
abstract class HoldScenarios {
  static final Link AB = new Link("a", "b");
  static final Link BA = new Link("b", "a");
  static final Duration LIMIT = Duration.ofSeconds(20);

  private final List<AutoCloseable> opened = new ArrayList<>();
  FaultFamily faults;
  Traffic traffic;
  ServerSocket listener;

  /** Makes the network, and b's {@link #listener}. */
  abstract FaultFamily open() throws Exception;

  /** Begins to connect from a to b, without blocking. */
  abstract SocketChannel dial() throws Exception;

  record Ends(Socket a, Socket b) {}

  <T extends AutoCloseable> T closing(T resource) {
    opened.add(resource);
    return resource;
  }

  @BeforeEach
  void start() throws Exception {
    faults = open();
    traffic = faults.traffic().orElseThrow();
    CompletableFuture<String> started = new CompletableFuture<>();
    traffic.start(started::complete);
    assertThat(started).succeedsWithin(LIMIT).isEqualTo("");
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  Ends accept(SocketChannel dialled) throws Exception {
    closing(dialled).configureBlocking(true);
    listener.setSoTimeout((int) LIMIT.toMillis());
    Socket b = closing(listener.accept());
    dialled.finishConnect();
    dialled.socket().setTcpNoDelay(true);
    return new Ends(dialled.socket(), b);
  }

  Ends connect() throws Exception {
    Ends ends = accept(dial());
    send(ends.a(), 0);
    assertThat(read(ends.b())).isZero();
    return ends;
  }

  /** Sends a byte from a, and waits until it has entered the link. */
  void send(Socket a, int value) throws Exception {
    long before = traffic.sent(AB);
    a.getOutputStream().write(value);
    assertThat(Deadline.in(LIMIT).poll(() -> traffic.sent(AB) > before)).isTrue();
  }

  static int read(Socket socket) throws IOException {
    socket.setSoTimeout((int) LIMIT.toMillis());
    return socket.getInputStream().read();
  }

  static void assertSilent(Socket socket) throws IOException {
    socket.setSoTimeout(30);
    assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
  }

  static FaultAction action(int id, boolean overtake, Link... links) {
    return new FaultAction(
        id,
        ActionKind.CUT,
        List.of(),
        List.of(links),
        Map.of(Traffic.HOLD, true, Traffic.OVERTAKE, overtake));
  }

  FaultAction inject(FaultAction action) throws Exception {
    assertThat(faults.inject(action)).matches(Evidence::proven);
    return action;
  }

  Map<String, Object> heal(FaultAction action) throws Exception {
    Evidence healed = faults.heal(action);
    assertThat(healed).matches(Evidence::proven);
    return healed.details();
  }

  @Test
  void dataAndItsEndArriveInOrderWhenTheLastHoldIsHealed() throws Exception {
    Ends ends = connect();
    FaultAction first = inject(action(1, false, AB));
    send(ends.a(), 1);

    ends.a().close();
    FaultAction second = inject(action(2, false, AB, BA));
    assertThat(heal(first)).containsEntry("held", 1L).containsEntry("delivered", 0L);
    assertSilent(ends.b());
    assertThat(traffic.delivered(AB)).isEqualTo(1);
    assertThat(heal(second)).containsEntry("delivered", 1L);
    assertThat(List.of(read(ends.b()), read(ends.b()))).containsExactly(1, -1);
    assertThat(List.of(traffic.sent(AB), traffic.delivered(AB), traffic.sent(BA)))
        .containsExactly(2L, 2L, 0L);
  }

  @Test
  void theOtherDirectionKeepsFlowing() throws Exception {
    Ends ends = connect();
    FaultAction hold = inject(action(1, false, AB));
    send(ends.a(), 1);
    ends.a().setSoTimeout((int) LIMIT.toMillis());
    for (int i = 0; i < 100; i++) {
      ends.b().getOutputStream().write(new byte[10_000]);
      ends.a().getInputStream().skipNBytes(10_000);
    }
    Ends later = accept(dial());
    later.b().getOutputStream().write(7);
    assertThat(read(later.a())).isEqualTo(7);
    assertSilent(ends.b());
    heal(hold);
    assertThat(read(ends.b())).isEqualTo(1);
  }

  @Test
  void aConnectWaitsWhileBothDirectionsAreHeld() throws Exception {
    connect();
    FaultAction hold = inject(action(1, false, AB, BA));
    SocketChannel pending = dial();
    listener.setSoTimeout(30);
    assertThatThrownBy(listener::accept).isInstanceOf(SocketTimeoutException.class);
    heal(hold);
    Ends ends = accept(pending);
    send(ends.a(), 1);
    assertThat(read(ends.b())).isEqualTo(1);
  }

  @Test
  void aHoldCatchesLaggingData() throws Exception {
    Ends ends = connect();
    traffic.lag(Duration.ofHours(1).toNanos());
    send(ends.a(), 1);
    FaultAction hold = inject(action(1, false, AB));
    traffic.lag(0);
    assertSilent(ends.b());
    heal(hold);
    assertThat(read(ends.b())).isEqualTo(1);
  }

  @Test
  void oldBytesOfADeadSenderArriveAfterItsNewConnection() throws Exception {
    Ends old = connect();
    FaultAction hold = inject(action(1, true, AB));
    send(old.a(), 1);
    old.a().setSoLinger(true, 0);
    old.a().close();
    old.b().getOutputStream().write(9);
    connect();
    assertSilent(old.b());
    assertThat(heal(hold)).containsEntry("held", 1L);
    assertThat(read(old.b())).isEqualTo(1);
  }

  @Test
  void onlyTheConnectionOfTheNextMessageIsOvertaken() throws Exception {
    Ends other = connect();
    FaultAction hold = inject(action(1, true, AB));
    Ends next = accept(dial());
    send(next.a(), 1);
    send(other.a(), 2);
    assertThat(read(other.b())).isEqualTo(2);
    assertSilent(next.b());
    heal(hold);
    assertThat(read(next.b())).isEqualTo(1);
  }

  @Test
  void aHoldOfUnusedLinksIsUnprovenButInEffect() throws Exception {
    assertThat(faults.inject(action(1, false, AB)).proven()).isFalse();
    Ends ends = accept(dial());
    send(ends.a(), 1);
    assertSilent(ends.b());
  }

  @Test
  void holdsAndOrdinaryFaultsAreProvenTogether() throws Exception {
    Ends ends = connect();
    traffic.lag(Duration.ofMillis(60).toNanos());
    for (ActionKind kind : List.of(ActionKind.DELAY, ActionKind.CUT)) {
      FaultAction hold = inject(action(1, false, AB, BA));
      FaultAction other = inject(new FaultAction(2, kind, List.of(), List.of(AB), Map.of()));
      heal(inject(action(3, false, AB, BA)));
      heal(other);
      heal(hold);
    }
    CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    traffic.stop(() -> stopped.complete(true));
    assertThat(stopped).succeedsWithin(LIMIT);
    ends.a().getOutputStream().write(1);
    assertThat(read(ends.b())).isEqualTo(1);
  }
}
