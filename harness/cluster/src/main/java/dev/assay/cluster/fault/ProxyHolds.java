package dev.assay.cluster.fault;

import dev.assay.cluster.Parallel;
import dev.assay.cluster.proxy.Hold;
import dev.assay.cluster.proxy.HoldGate;
import dev.assay.cluster.proxy.HoldProbe;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** Holds on the proxy's links between nodes. The search for a bypass runs in the background. */
final class ProxyHolds extends LinkHolds {
  private static final Executor IN_A_SECOND =
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Parallel.pool("bypass"));

  private final LinkProxy proxy;
  private final ProxyBypass bypass;
  private final List<Link> all;
  private final Map<Link, Queue<HoldProbe>> spare = new ConcurrentHashMap<>();
  private final Map<Sent, HoldProbe> underWay = new ConcurrentHashMap<>();

  /** Changes at each start and stop, which ends the earlier searches. */
  private final AtomicInteger period = new AtomicInteger();

  private volatile Optional<String> path = Optional.empty();
  private volatile String searchError = "";

  private record Sent(Hold hold, Link link) {}

  ProxyHolds(LinkProxy proxy, ProxyBypass bypass) {
    this.proxy = proxy;
    this.bypass = bypass;
    this.all = proxy.links().stream().filter(LinkUse::betweenNodes).toList();
  }

  @Override
  protected void observe(boolean on) throws IOException, InterruptedException {
    int current = period.incrementAndGet();
    if (on) {
      path = bypass.find();
      searchError = "";
      IN_A_SECOND.execute(() -> search(current));
    }
    all.forEach(link -> gate(link).observe(on));
  }

  private void search(int begun) {
    if (period.get() != begun || proxy.closed()) {
      return;
    }
    try {
      path = bypass.find();
      searchError = "";
    } catch (IOException | RuntimeException e) {
      searchError = "cannot check whether the nodes bypass the proxy: " + e;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    IN_A_SECOND.execute(() -> search(begun));
  }

  @Override
  public void lag(long nanos) {
    all.forEach(link -> gate(link).lag(nanos));
  }

  @Override
  public long sent(Link link) {
    return all.contains(link) ? gate(link).sent() : 0;
  }

  @Override
  public long delivered(Link link) {
    return all.contains(link) ? gate(link).delivered() : 0;
  }

  @Override
  protected void begin(Hold hold, List<Link> links) {
    links.forEach(link -> gate(link).begin(hold));
  }

  @Override
  protected Hold.Outcome end(Hold hold, List<Link> links) {
    Hold.Outcome outcome = Hold.Outcome.NONE;
    for (Link link : links) {
      outcome = outcome.plus(gate(link).end(hold));
    }
    links.forEach(link -> gate(new Link(link.to(), link.from())).wake());
    return outcome;
  }

  @Override
  protected void send(Hold hold, List<Link> links) throws IOException {
    for (Link link : links) {
      send(hold, link);
    }
  }

  private void send(Hold hold, Link link) throws IOException {
    Sent sent = new Sent(hold, link);
    if (!underWay.containsKey(sent)) {
      HoldProbe free = spare(link).poll();
      HoldProbe probe = free == null ? proxy.holdProbe(link) : free;
      underWay.put(sent, probe);
      probe.send(hold);
    }
  }

  @Override
  protected Map<Link, Position> find(Hold hold, List<Link> links) {
    return links.stream().collect(Collectors.toMap(link -> link, link -> find(hold, link)));
  }

  private Position find(Hold hold, Link link) {
    Sent sent = new Sent(hold, link);
    HoldProbe probe = underWay.get(sent);
    if (probe != null && probe.receive()) {
      underWay.remove(sent);
      spare(link).add(probe);
      return Position.ARRIVED;
    }
    return probe != null && probe.held() ? Position.HELD : Position.UNSEEN;
  }

  @Override
  protected Evidence requireUsed(Evidence probes, List<Link> links) {
    String error = searchError;
    return path.map(found -> LinkUse.bypassed(probes, false, found))
        .orElseGet(() ->
            error.isEmpty()
                ? LinkUse.requireUsed(probes, links, all, link -> proxy.gate(link).used())
                : Evidence.unproven(error));
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    Evidence healed = super.heal(action);
    return path.map(found -> LinkUse.bypassed(healed, healed.proven(), found)).orElse(healed);
  }

  private Queue<HoldProbe> spare(Link link) {
    return spare.computeIfAbsent(link, _ -> new ConcurrentLinkedQueue<>());
  }

  private HoldGate gate(Link link) {
    return proxy.gate(link).holds();
  }
}
