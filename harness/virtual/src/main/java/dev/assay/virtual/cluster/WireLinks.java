package dev.assay.virtual.cluster;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.fault.ActiveLinkFaults;
import dev.assay.cluster.fault.DeadConnections;
import dev.assay.cluster.fault.EvidenceText;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.FaultyLinks;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.fault.LinkHolds;
import dev.assay.cluster.fault.LinkProbe;
import dev.assay.cluster.fault.LinkUse;
import dev.assay.cluster.proxy.Hold;
import dev.assay.cluster.proxy.LinkDelay;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Activity;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import dev.assay.virtual.kernel.Kernel;
import dev.assay.virtual.kernel.Observation;
import dev.assay.virtual.net.DyingConnection;
import dev.assay.virtual.net.LinkTrouble;
import dev.assay.virtual.net.Network;
import dev.assay.virtual.net.Wire;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The links of the emulated network. Test messages take the same way as the servers' own. */
final class WireLinks implements FaultyLinks, Traffic {
  static final Set<ActionKind> KINDS =
      Set.of(
          ActionKind.CUT,
          ActionKind.DELAY,
          ActionKind.LOSS,
          ActionKind.BANDWIDTH,
          ActionKind.RESET,
          ActionKind.DATAGRAMS,
          ActionKind.DEAD_CONNECTION);

  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration RESET_WAIT = Duration.ofSeconds(1);
  private static final Duration RESET_STEP = Duration.ofNanos(200_000);

  /** With this many test messages on a link, a loss of 5 % is missed once in 30,000 times. */
  private static final int LOSS_TESTS = 200;

  private final Network network;
  private final Observation observation;
  private ActiveLinkFaults active = ActiveLinkFaults.NONE;

  /** A test message, with its latest fate and the time that it took to meet it. */
  private static final class Test {
    Wire.@Nullable Fate fate;
    long nanos = LIMIT.toNanos();
  }

  WireLinks(Kernel kernel) {
    this.network = kernel.network;
    this.observation = kernel.observation;
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  @Override
  public List<Link> all() {
    return network.links().stream()
        .filter(link -> !link.from().equals(link.to()) && !isOfHelpers(link))
        .toList();
  }

  private static boolean isOfHelpers(Link link) {
    return List.of(link.from(), link.to()).contains(Layout.HELPERS);
  }

  private List<Wire> wires(FaultAction fault) {
    return fault.links().stream().distinct().map(network::wire).toList();
  }

  @Override
  public ActiveLinkFaults active() {
    return active;
  }

  @Override
  public Counters begin(FaultAction fault) {
    LinkTrouble trouble = trouble(fault);
    wires(fault).forEach(wire -> wire.begin(fault.id(), trouble));
    active = active.with(fault);
    return Counters.NONE;
  }

  private static LinkTrouble trouble(FaultAction fault) {
    return switch (fault.kind()) {
      case DELAY -> {
        LinkDelay delay = LinkFaults.delayOf(fault);
        yield new LinkTrouble.Delay(delay.nanos(), delay.jitterNanos());
      }
      case LOSS -> new LinkTrouble.Loss(LinkFaults.percent(fault));
      case BANDWIDTH -> new LinkTrouble.Bandwidth(LinkFaults.rate(fault));
      case DATAGRAMS ->
          Boolean.TRUE.equals(fault.parameters().get(Traffic.COPIES))
              ? new LinkTrouble.Repeat()
              : new LinkTrouble.Overtake(true);
      default -> {
        if (!LinkHolds.knows(fault)) {
          yield new LinkTrouble.Cut();
        }
        boolean overtakes = Boolean.TRUE.equals(fault.parameters().get(OVERTAKE));
        yield overtakes ? new LinkTrouble.Overtake(false) : new LinkTrouble.Hold();
      }
    };
  }

  @Override
  public Counters end(FaultAction fault) {
    Hold.Outcome released =
        wires(fault).stream()
            .map(wire -> wire.end(fault.id()))
            .reduce(Hold.Outcome.NONE, Hold.Outcome::plus);
    active = active.without(fault.id());
    return LinkHolds.knows(fault) ? seen -> seen.and(LinkHolds.evidence(released)) : Counters.NONE;
  }

  /** Waits for a connection, since one that serves a single request lives under a millisecond. */
  @Override
  public Evidence reset(FaultAction fault) throws InterruptedException {
    long millis = fault.figure(FaultAction.WAIT_MILLIS, RESET_WAIT.toMillis());
    Deadline deadline = Deadline.in(Duration.ofMillis(millis));
    long count;
    while ((count = wires(fault).stream().mapToLong(Wire::reset).sum()) == 0
        && !deadline.passed()) {
      Deadline.in(RESET_STEP).sleep();
    }
    String links = EvidenceText.links(fault.links());
    return count == 0
        ? Evidence.inapplicableNow("there was no connection on the links (" + links + ")")
        : new Evidence(
            true,
            "%s ends of connections on the links (%s) were reset".formatted(count, links),
            Map.of(LinkFaults.RESET_CONNECTIONS, count));
  }

  @Override
  public Optional<DeadConnections.Victim> sever(FaultAction fault, Deadline deadline)
      throws IOException, InterruptedException {
    DyingConnection connection = new DyingConnection(wires(fault));
    try {
      return deadline.poll(connection::hasStruck)
          ? Optional.of(new Severed(connection))
          : Optional.empty();
    } finally {
      connection.stopWaiting();
    }
  }

  private record Severed(DyingConnection connection) implements DeadConnections.Victim {
    @Override
    public Link link() {
      return new Link(connection.hosts().getFirst(), connection.hosts().getLast());
    }

    @Override
    public String loss() {
      return connection.lostBytes() + " bytes";
    }

    @Override
    public List<String> openAt() {
      return connection.openAt();
    }

    @Override
    public void end() {
      connection.end();
    }
  }

  /** Waits for each message's fate, whatever the limit. Any latency of a clear link is healthy. */
  @Override
  public List<LinkProbe> probe(List<Link> links, int bytes, Duration limit)
      throws IOException, InterruptedException {
    List<Test> tests = test(links, 1, bytes);
    List<LinkProbe> probes = new ArrayList<>();
    for (Test test : tests) {
      Link link = links.get(probes.size());
      probes.add(new LinkProbe(link, "", test.fate == Wire.Fate.ARRIVED, test.nanos, test.nanos));
    }
    return probes;
  }

  /** A clear link loses nothing, so one message is enough for it. */
  @Override
  public List<LinkProbe.Series> probeLoss(List<Link> links, int wanted)
      throws IOException, InterruptedException {
    boolean clear = links.stream().map(network::wire).allMatch(Wire::isClear);
    int each = clear ? 1 : LOSS_TESTS;
    List<Test> tests = test(links, each, 0);
    Predicate<Test> lost =
        test -> clear ? test.fate != Wire.Fate.ARRIVED : test.fate == Wire.Fate.DROPPED;
    List<LinkProbe.Series> all = new ArrayList<>();
    for (Link link : links) {
      long count = tests.stream().skip((long) all.size() * each).limit(each).filter(lost).count();
      all.add(new LinkProbe.Series(link, each, (int) count, false));
    }
    return all;
  }

  private List<Test> test(List<Link> links, int each, int bytes)
      throws IOException, InterruptedException {
    List<Test> tests = new ArrayList<>();
    long began = MonotonicClock.nanos();
    for (Link link : links) {
      for (int i = 0; i < each; i++) {
        Test test = new Test();
        tests.add(test);
        Consumer<Wire.Fate> note =
            fate -> {
              test.fate = fate;
              test.nanos = MonotonicClock.nanos() - began;
            };
        network.wire(link).test(bytes, note);
      }
    }
    var _ = Deadline.in(LIMIT).poll(() -> tests.stream().allMatch(test -> test.fate != null));
    return tests;
  }

  @Override
  public Set<ActionKind> masking() {
    return KINDS;
  }

  @Override
  public boolean isEmulated() {
    return true;
  }

  /** Proofs do not disturb each other, and on virtual time no thread may wait for a lock. */
  @Override
  public Evidence prove(FaultAction fault, FaultFamily.Step proof)
      throws IOException, InterruptedException {
    return proof.of(fault);
  }

  @Override
  public Evidence requireUsed(FaultAction fault, Evidence probes) {
    return LinkUse.requireUsed(probes, fault.links(), all(), link -> sent(link) > 0);
  }

  @Override
  public Optional<Traffic> traffic() {
    return Optional.of(this);
  }

  /** Counting takes no virtual time, so it is always on. */
  @Override
  public void start(Consumer<String> done) {
    done.accept("");
  }

  @Override
  public void stop(Runnable done) {
    lag(0);
    observation.stop();
    done.run();
  }

  @Override
  public void observe(Predicate<Activity> observer) {
    Set<String> noNodes = Set.of(Layout.HELPERS, FaultAction.CLIENTS);
    observation.start(activity -> !noNodes.contains(activity.peer()) && observer.test(activity));
  }

  @Override
  public void lag(long nanos) {
    network.lag(link -> LinkUse.betweenNodes(link) && !isOfHelpers(link), nanos);
  }

  @Override
  public long sent(Link link) {
    return network.wire(link).sent();
  }

  @Override
  public long delivered(Link link) {
    return network.wire(link).delivered();
  }
}
