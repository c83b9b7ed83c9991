package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.proxy.LinkGate;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.PacketLoss;
import dev.assay.cluster.proxy.Probe;
import dev.assay.cluster.proxy.Route;
import dev.assay.cluster.proxy.Severance;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The links through the harness's TCP proxy. */
public final class ProxyLinks implements FaultyLinks {
  private static final Duration LIMIT = LinkOverlap.PROBE_LIMIT;

  private final LinkProxy proxy;
  private final ProxyProbes probes;
  private final @Nullable ProxyBypass bypass;
  private final @Nullable ProxyHolds holds;
  private final AtomicReference<ActiveLinkFaults> active =
      new AtomicReference<>(ActiveLinkFaults.NONE);

  /** For a proxy that carries only the links of clients. */
  public ProxyLinks(LinkProxy proxy) {
    this(proxy, null);
  }

  /** A fault of links between nodes is proven only while {@code bypass} finds nothing. */
  public ProxyLinks(LinkProxy proxy, @Nullable ProxyBypass bypass) {
    this.proxy = proxy;
    this.probes = new ProxyProbes(proxy);
    this.bypass = bypass;
    boolean peers = proxy.links().stream().anyMatch(LinkUse::betweenNodes);
    this.holds = bypass != null && peers ? new ProxyHolds(proxy, bypass) : null;
  }

  @Override
  public Set<ActionKind> kinds() {
    return holds == null
        ? LinkFaults.KINDS
        : Stream.concat(LinkFaults.KINDS.stream(), DeadConnections.KINDS.stream())
            .collect(Collectors.toSet());
  }

  @Override
  public List<Link> all() {
    return proxy.routes().stream().map(Route::link).toList();
  }

  @Override
  public ActiveLinkFaults active() {
    return active.get();
  }

  @Override
  public Counters begin(FaultAction fault) {
    List<Link> links = fault.links();
    active.updateAndGet(faults -> faults.with(fault));
    switch (fault.kind()) {
      case DELAY -> proxy.delay(fault.id(), links, LinkFaults.delayOf(fault));
      case BANDWIDTH -> proxy.narrow(fault.id(), links, LinkFaults.rate(fault));
      case LOSS -> {
        long life = TimeUnit.MILLISECONDS.toNanos(fault.figure("lifeMillis", 1_000));
        proxy.lose(fault.id(), links, new PacketLoss(LinkFaults.percent(fault), life));
      }
      default -> {
        proxy.cut(fault.id(), links);
        long before = sum(links, LinkGate::bytes);
        return seen -> {
          long moved = sum(links, LinkGate::bytes) - before;
          String words =
              "the proxy passed %d bytes on %d open connections of the system"
                  .formatted(moved, proxy.live(links));
          return seen.and(new Evidence(moved == 0, words, Map.of("bytes", moved)));
        };
      }
    }
    return Counters.NONE;
  }

  @Override
  public Counters end(FaultAction fault) throws IOException, InterruptedException {
    LinkProxy.Lost lost = proxy.lost(fault.id());
    Optional<String> path;
    try {
      // Nodes may have fallen back to another path while the fault lasted.
      path = bypass(fault);
    } finally {
      proxy.heal(fault.id());
      active.updateAndGet(faults -> faults.without(fault.id()));
    }
    Counters drops = fault.kind() == ActionKind.LOSS ? drops(fault, lost) : Counters.NONE;
    return seen -> {
      Evidence all = drops.addTo(seen);
      return path.map(found -> LinkUse.bypassed(all, all.proven(), found)).orElse(all);
    };
  }

  /** A link may pass a series of test messages by chance, so its drop counter must stand still. */
  private Counters drops(FaultAction healed, LinkProxy.Lost lost) {
    Map<Link, Long> before =
        active().freeOf(Set.of(ActionKind.LOSS), healed.links()).stream()
            .collect(Collectors.toMap(link -> link, link -> proxy.gate(link).lostSegments()));
    return seen -> {
      boolean still =
          active().freeOf(Set.of(ActionKind.LOSS), before.keySet()).stream()
              .allMatch(link -> before.getOrDefault(link, 0L) == proxy.gate(link).lostSegments());
      return seen.and(
          new Evidence(
              still,
              "while active, the fault dropped %d TCP segments (connections reset: %d)%s"
                  .formatted(lost.segments(), lost.connections(), still ? "" : ", and drops go on"),
              Map.of("segmentsLost", lost.segments(), "connectionsLost", lost.connections())));
    };
  }

  private long sum(List<Link> links, ToLongFunction<LinkGate> counter) {
    return links.stream().map(proxy::gate).mapToLong(counter).sum();
  }

  @Override
  public Evidence reset(FaultAction fault) throws IOException, InterruptedException {
    Evidence seen = prove(fault, this::resetWithProbes);
    return bypass(fault).map(path -> LinkUse.bypassed(seen, false, path)).orElse(seen);
  }

  private Evidence resetWithProbes(FaultAction fault) throws IOException, InterruptedException {
    List<Probe> own = probes.connect(active().freeOf(masking(), fault.links()), LIMIT);
    String links = EvidenceText.links(fault.links());
    try {
      List<LinkProxy.Ends> ends = proxy.reset(fault.links());
      if (ends.isEmpty()) {
        return Evidence.inapplicableNow("there was no connection on the links (" + links + ")")
            .with(LinkFaults.RESET_CONNECTIONS, 0L);
      }
      proxy.resetProbes(fault.links());
      int seen = 0;
      for (Probe probe : own) {
        seen += probe.wasReset(LIMIT) ? 1 : 0;
      }
      boolean gone = Deadline.in(LIMIT).poll(() -> established(ends) == 0);
      return new Evidence(
          gone && seen == own.size(),
          ("%d connections of the system on the links (%s) were reset (sockets still open: %d); %d"
                  + " of Assay's %d test connections were reset")
              .formatted(ends.size(), links, established(ends), seen, own.size()),
          Map.of(LinkFaults.RESET_CONNECTIONS, (long) ends.size(), "probes", (long) seen));
    } finally {
      own.forEach(Probe::close);
    }
  }

  /** Counts the ends still established on this host; for a remote node only the proxy's. */
  private static long established(List<LinkProxy.Ends> ends) throws IOException {
    Set<SocketTable.Pair> table = SocketTable.established();
    return ends.stream()
        .flatMap(e ->
            Stream.of(
                new SocketTable.Pair(e.targetPort(), e.proxyPort()),
                new SocketTable.Pair(e.proxyPort(), e.targetPort())))
        .filter(table::contains)
        .count();
  }

  @Override
  public Optional<DeadConnections.Victim> sever(FaultAction fault, Deadline deadline)
      throws IOException, InterruptedException {
    Severance severance = new Severance();
    try {
      var _ =
          deadline.poll(() -> {
            proxy.threaten(fault.links(), severance);
            return severance.lostBytes() > 0;
          });
    } finally {
      severance.stopWaiting();
    }
    return severance.link().map(link -> new Severed(severance, link));
  }

  private record Severed(Severance severance, Link link) implements DeadConnections.Victim {
    @Override
    public String loss() {
      return severance.lostBytes() + " bytes";
    }

    @Override
    public boolean isAcknowledged() {
      return true;
    }

    @Override
    public List<String> openAt() {
      return severance.openAt();
    }

    @Override
    public void end() {
      severance.reset();
    }
  }

  @Override
  public Optional<Traffic> traffic() {
    return Optional.ofNullable(holds);
  }

  @Override
  public List<LinkProbe> probe(List<Link> links, int bytes, Duration limit)
      throws IOException, InterruptedException {
    return probes.time(links, bytes, 1, limit);
  }

  @Override
  public List<LinkProbe> time(List<Link> links, int bytes, Duration limit)
      throws IOException, InterruptedException {
    return probes.time(links, bytes, bytes == 0 ? 3 : 2, limit);
  }

  @Override
  public List<LinkProbe.Series> probeLoss(List<Link> links, int wanted)
      throws IOException, InterruptedException {
    return probes.untilLost(links, wanted);
  }

  /** Other delays are known, and a probe that loss has hit is repeated. */
  @Override
  public Set<ActionKind> masking() {
    return Set.of(ActionKind.CUT);
  }

  @Override
  public synchronized Evidence prove(FaultAction fault, FaultFamily.Step proof)
      throws IOException, InterruptedException {
    return proof.of(fault);
  }

  @Override
  public Evidence requireUsed(FaultAction fault, Evidence seen)
      throws IOException, InterruptedException {
    return bypass(fault)
        .map(path -> LinkUse.bypassed(seen, false, path))
        .orElseGet(
            () -> LinkUse.requireUsed(seen, fault.links(), all(), link -> proxy.gate(link).used()));
  }

  private Optional<String> bypass(FaultAction fault) throws IOException, InterruptedException {
    return bypass == null || fault.links().stream().noneMatch(LinkUse::betweenNodes)
        ? Optional.empty()
        : bypass.find();
  }
}
