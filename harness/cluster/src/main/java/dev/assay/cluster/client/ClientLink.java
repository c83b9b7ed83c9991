package dev.assay.cluster.client;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.fault.EvidenceText;
import dev.assay.cluster.linux.NetworkNamespace;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.proxy.ClientProxy;
import dev.assay.cluster.proxy.ClientProxy.ClientEnd;
import dev.assay.cluster.proxy.ClientProxy.LostReply;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Probe;
import dev.assay.core.fault.Evidence;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The link between one client and all nodes, and the faults that hit it. Thread-safe. */
final class ClientLink implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  /** Short, since a cut cannot be healed before its proof. A probe takes under a millisecond. */
  private static final Duration SILENCE = Duration.ofMillis(50);

  /** A longer delay is not measured to its end, since the proof prolongs the fault. */
  private static final Duration LONGEST_MEASURED = Duration.ofMillis(250);

  /** Well below the time that the runner gives a heal. */
  private static final Duration LONGEST_DIAL = Duration.ofSeconds(16);

  private static final int BACKLOG = 256;
  private static final long HARNESS = ProcessHandle.current().pid();

  private final String name;
  private final ClientProxy proxy;
  private final Map<String, String> addresses = new HashMap<>();
  private final Set<InetSocketAddress> mirrored = new HashSet<>();
  private final Map<Integer, CompletableFuture<LostReply>> losses = new ConcurrentHashMap<>();
  private final AtomicInteger cuts = new AtomicInteger();

  /** Keeps another cut from swallowing the test message that precedes a cut. */
  private final Object cutting = new Object();

  /** A process in the client's network namespace. */
  private volatile long namespace = HARNESS;

  /** The time from which the latest cut counts as long. */
  private volatile Deadline longCut = Deadline.in(Duration.ZERO);

  ClientLink(String name, Optional<LinkProxy> shared) throws IOException {
    this.proxy = new ClientProxy(shared);
    this.name = name;
  }

  /** The client's own {@code host:port} in front of another one. */
  synchronized String address(String usual) throws IOException {
    String own = addresses.get(usual);
    if (own == null) {
      ServerSocket listener = new ServerSocket(0, BACKLOG, InetAddress.ofLiteral("127.0.0.1"));
      int colon = usual.lastIndexOf(':');
      int port = Integer.parseInt(usual.substring(colon + 1));
      proxy.forward(listener, InetSocketAddress.createUnresolved(usual.substring(0, colon), port));
      own = "127.0.0.1:" + listener.getLocalPort();
      addresses.put(usual, own);
    }
    return own;
  }

  /** The reverse of {@link #address}; any other address stands for itself. */
  synchronized String usual(String own) {
    return addresses.entrySet().stream()
        .filter(entry -> entry.getValue().equals(own))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(own);
  }

  /** Makes the targets reachable from its private network; returns a pid in that network. */
  synchronized long mirror(PrivateNetworks networks, Set<InetSocketAddress> targets)
      throws IOException, InterruptedException {
    if (namespace == HARNESS) {
      namespace = networks.create();
    }
    for (InetSocketAddress target : targets) {
      if (!mirrored.contains(target)) {
        ServerSocket listener =
            NetworkNamespace.call(
                namespace, () -> new ServerSocket(target.getPort(), BACKLOG, target.getAddress()));
        proxy.forward(listener, target);
        mirrored.add(target);
      }
    }
    return namespace;
  }

  private Evidence unused() {
    return Evidence.inapplicableNow(name + " has not used the addresses that it was given");
  }

  Evidence cut(int fault, Duration patience) throws IOException, InterruptedException {
    if (!Deadline.in(patience).poll(proxy::used)) {
      return unused();
    }
    try (Probe out = proxy.probeRequests();
        Probe in = proxy.probeReplies()) {
      boolean wasCut;
      boolean drops;
      long before;
      synchronized (cutting) {
        wasCut = proxy.isCut();
        before = wasCut ? -1 : out.send(LIMIT);
        cuts.incrementAndGet();
        longCut = wasCut ? longCut : Deadline.in(ClientProxy.LONG_CUT);
        drops = proxy.cut(fault);
      }
      boolean silent =
          Parallel.map(List.of(out, in), probe -> probe.send(SILENCE)).equals(List.of(-1L, -1L));
      drops &= wasCut || out.isUnacknowledged();
      String proof =
          "%s on the link of %s for %d ms, in either direction, and %s; %s"
              .formatted(
                  silent ? "no test message passed" : "test messages passed",
                  name,
                  SILENCE.toMillis(),
                  drops ? "TCP acknowledged none" : "the kernel does not drop its packets",
                  wasCut
                      ? "another fault had cut it already"
                      : "before the cut, one took " + EvidenceText.millis(before));
      return new Evidence(silent && drops && (wasCut || before >= 0), proof, Map.of());
    }
  }

  Evidence delay(int fault, Duration delay, Duration patience)
      throws IOException, InterruptedException {
    if (!Deadline.in(patience).poll(proxy::used)) {
      return unused();
    }
    int earlierCuts = cuts.get();
    proxy.delay(fault, delay);
    Evidence seen = proxy.isCut() ? Evidence.unproven("") : measure(delay);
    return !seen.proven() && (proxy.isCut() || cuts.get() != earlierCuts)
        ? new Evidence(true, "not measured: another fault has cut off " + name, Map.of())
        : seen;
  }

  private Evidence measure(Duration delay) throws IOException, InterruptedException {
    boolean whole = proxy.delay().compareTo(LONGEST_MEASURED) <= 0;
    try (Probe out = proxy.probeRequests();
        Probe in = proxy.probeReplies()) {
      long control = out.send(LIMIT);
      long nanos = in.send(whole ? LIMIT : LONGEST_MEASURED);
      boolean held = nanos < 0 && !whole;
      String proof =
          "with a delay of %d ms, a test message to %s %s; one from it took %s"
              .formatted(
                  delay.toMillis(),
                  name,
                  held
                      ? "was still held after " + LONGEST_MEASURED.toMillis() + " ms"
                      : "took " + EvidenceText.millis(nanos),
                  EvidenceText.millis(control));
      return new Evidence(control >= 0 && (held || nanos >= delay.toNanos()), proof, Map.of());
    }
  }

  /** Heals a cut or a delay; a test message must then return within {@code most}. */
  Evidence heal(int fault, Duration most) throws IOException, InterruptedException {
    boolean wasLongCut = proxy.isCut() && longCut.passed();
    proxy.heal(fault);
    if (wasLongCut) {
      // For a connection that is still being opened, the cut lasts until TCP's next attempt.
      var _ = Deadline.in(LONGEST_DIAL).poll(() -> proxy.isCut() || !isDialling());
    }
    Deadline deadline = Deadline.in(LIMIT);
    long nanos = -1;
    while (nanos < 0 && !deadline.passed()) {
      if (proxy.isCut() || proxy.delay().isPositive()) {
        return new Evidence(
            true,
            "removed; not tested, since the link of " + name + " has another fault",
            Map.of());
      }
      try (Probe out = proxy.probeRequests()) {
        nanos = out.roundTrip(most);
      }
    }
    String fate =
        nanos < 0
            ? "is still late or lost"
            : "takes %s there and back".formatted(EvidenceText.millis(nanos));
    return new Evidence(
        nanos >= 0, "a test message on the link of %s %s".formatted(name, fate), Map.of());
  }

  private boolean isDialling() throws IOException {
    return SocketTable.dialled(namespace).stream().anyMatch(to -> proxy.listensOn(to.getPort()));
  }

  Evidence reset(Duration patience) throws IOException, InterruptedException {
    List<ClientEnd> ends = new ArrayList<>();
    if (!Deadline.in(patience).poll(() -> ends.addAll(proxy.reset()))) {
      return Evidence.inapplicableNow(name + " has no connection");
    }
    long closed = ends.size() - awaitClosed(ends);
    return new Evidence(
        closed == ends.size(),
        "%d of the %d sockets of %s are closed by a reset".formatted(closed, ends.size(), name),
        Map.of(name, closed));
  }

  /** Begins to wait for the reply to lose. Does not block. */
  void arm(int fault, long spare) {
    losses.put(fault, proxy.loseReply(fault, spare));
  }

  void disarm(int fault) {
    losses.remove(fault);
    proxy.heal(fault);
  }

  /** Follows {@link #arm}, unless the client has only just started. */
  Evidence loseReply(int fault, Duration patience) throws IOException, InterruptedException {
    CompletableFuture<LostReply> loss =
        losses.computeIfAbsent(fault, _ -> proxy.loseReply(fault, 0));
    try {
      var _ = Deadline.in(patience).poll(loss::isDone);
    } finally {
      disarm(fault);
    }
    if (!loss.isDone()) {
      return Evidence.inapplicableNow(
          "%s got no reply within %d ms".formatted(name, patience.toMillis()));
    }
    LostReply lost = loss.join();
    boolean closed = awaitClosed(List.of(lost.end())) == 0;
    return new Evidence(
        closed,
        "%d bytes for %s were dropped, and its socket is %s"
            .formatted(lost.bytes(), name, closed ? "closed by a reset" : "still open"),
        Map.of(name, (long) lost.bytes()));
  }

  /** Returns how many of the client's sockets the kernel still lists as established. */
  private long awaitClosed(List<ClientEnd> ends) throws IOException, InterruptedException {
    Set<ClientEnd> open = new HashSet<>(ends);
    var _ =
        Deadline.in(LIMIT)
            .poll(() -> {
              for (String peer : open.stream().map(ClientEnd::peer).distinct().toList()) {
                Set<SocketTable.Pair> listed = SocketTable.established(namespace, peer);
                open.removeIf(end -> end.peer().equals(peer) && !listed.contains(end.ports()));
              }
              return open.isEmpty();
            });
    return open.size();
  }

  @Override
  public void close() {
    proxy.close();
  }
}
