package dev.assay.cluster.fault;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.proxy.LinkDelay;
import dev.assay.cluster.proxy.LinkGate;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.LinkProxy.Lost;
import dev.assay.cluster.proxy.PacketLoss;
import dev.assay.cluster.proxy.Probe;
import dev.assay.cluster.proxy.Route;
import dev.assay.cluster.proxy.TokenBucket;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Faults of directed links: {@code cut}, {@code delay} ({@code delayMillis}, {@code jitterMillis}),
 * {@code loss} ({@code lossPercent}, {@code lifeMillis}), {@code bandwidth} ({@code
 * bytesPerSecond}) and {@code reset}. A cut takes effect at once; proofs run one at a time.
 */
public final class LinkFaults implements FaultFamily {
  public static final Set<ActionKind> KINDS =
      Set.of(
          ActionKind.CUT,
          ActionKind.DELAY,
          ActionKind.LOSS,
          ActionKind.BANDWIDTH,
          ActionKind.RESET);

  /** The detail of a reset's evidence that counts the system's connections. */
  public static final String RESET_CONNECTIONS = "reset";

  /** How long nothing must arrive for a link to count as dead. */
  private static final Duration SILENCE = Duration.ofMillis(300);

  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** How long to keep measuring a link that should be healthy; a busy machine is often late. */
  private static final Duration HEALTHY_LIMIT = Duration.ofSeconds(10);

  /** The number of measurements, of which the shortest counts. */
  private static final int ROUNDS = 3;

  private static final String STILL_CUT = "not measured: another fault still cuts the same links";

  private final LinkProxy proxy;
  private final LinkProbes trials;
  private final LossyLinks lossy = new LossyLinks();
  private final NarrowLinks narrow = new NarrowLinks();
  private final @Nullable ProxyBypass bypass;
  private final @Nullable ProxyHolds holds;
  private final DeadConnections dead;

  /** For a proxy that carries only the links of clients. */
  public LinkFaults(LinkProxy proxy) {
    this(proxy, null);
  }

  /** A fault of links between nodes is proven only while {@code bypass} finds nothing. */
  public LinkFaults(LinkProxy proxy, @Nullable ProxyBypass bypass) {
    this.proxy = proxy;
    this.trials = new LinkProbes(proxy);
    this.dead = new DeadConnections(new DeadProxyConnections(proxy, trials));
    this.bypass = bypass;
    boolean peers = proxy.links().stream().anyMatch(LinkUse::betweenNodes);
    this.holds = bypass != null && peers ? new ProxyHolds(proxy, bypass) : null;
  }

  @Override
  public Optional<Traffic> traffic() {
    return Optional.ofNullable(holds);
  }

  @Override
  public Set<ActionKind> kinds() {
    return holds == null
        ? KINDS
        : Stream.concat(KINDS.stream(), dead.kinds().stream()).collect(Collectors.toSet());
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    if (action.kind() == ActionKind.DEAD_CONNECTION) {
      return prove(action, dead::inject);
    }
    Evidence probes = apply(action);
    boolean complete =
        probes.wasSkipped()
            || probes.details().containsKey(Events.BYPASS)
            || action.kind() == ActionKind.RESET
            || (holds != null && LinkHolds.knows(action));
    return complete ? probes : requireUsed(action, probes);
  }

  /** Whether the system has sent anything over one of these links. */
  public boolean carried(List<Link> links) {
    return links.stream().anyMatch(link -> proxy.gate(link).used());
  }

  /** Like {@link #inject}, but leaves it to the caller whether the system uses the links. */
  public Evidence apply(FaultAction action) throws IOException, InterruptedException {
    if (action.links().isEmpty()) {
      return Evidence.skipped("the fault names no link");
    }
    if (holds != null && LinkHolds.knows(action)) {
      return holds.inject(action);
    }
    Evidence evidence =
        switch (action.kind()) {
          case CUT -> cut(action);
          case DELAY -> delay(action);
          case LOSS -> prove(action, _ -> lossy.inject(action, open(action)));
          case BANDWIDTH -> prove(action, _ -> narrow.inject(action, open(action)));
          default -> reset(action);
        };
    return bypass(action).map(path -> LinkUse.bypassed(evidence, false, path)).orElse(evidence);
  }

  private Optional<String> bypass(FaultAction action) throws IOException, InterruptedException {
    return bypass == null || action.links().stream().noneMatch(LinkUse::betweenNodes)
        ? Optional.empty()
        : bypass.find();
  }

  private Evidence requireUsed(FaultAction action, Evidence evidence) {
    List<Link> all = proxy.routes().stream().map(Route::link).toList();
    return LinkUse.requireUsed(evidence, action.links(), all, link -> proxy.gate(link).used());
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    if (holds != null && LinkHolds.knows(action)) {
      return holds.heal(action);
    }
    if (action.kind() == ActionKind.DEAD_CONNECTION) {
      return prove(action, dead::heal);
    }
    LinkProxy.Lost lost = proxy.lost(action.id());
    Optional<String> path;
    try {
      // Nodes may have fallen back to another path while the fault lasted.
      path = bypass(action);
    } finally {
      proxy.heal(action.id());
    }
    Evidence healed =
        switch (action.kind()) {
          case DELAY -> prompt(action);
          case LOSS -> prove(action, _ -> lossy.calm(lost, open(action)));
          case BANDWIDTH -> prove(action, _ -> narrow.wide(action, open(action)));
          default -> joined(action);
        };
    return path.map(found -> LinkUse.bypassed(healed, healed.proven(), found)).orElse(healed);
  }

  private Evidence cut(FaultAction action) throws IOException, InterruptedException {
    proxy.cut(action.id(), action.links());
    long[] before = action.links().stream().mapToLong(link -> proxy.gate(link).bytes()).toArray();
    synchronized (this) {
      List<LinkProbes.Trial> tried = new ArrayList<>(trials.of(action.links(), SILENCE));
      int count = tried.size();
      tried.addAll(trials.controls(action.links(), LIMIT));
      List<LinkProbes.Result> results = trials.tryAll(tried, 1);
      List<LinkProbes.Result> dead = results.subList(0, count);
      List<LinkProbes.Result> control = results.subList(count, results.size());
      long moved = 0;
      for (int i = 0; i < before.length; i++) {
        moved += proxy.gate(action.links().get(i)).bytes() - before[i];
      }
      boolean silent = dead.stream().noneMatch(LinkProbes.Result::arrived);
      boolean alive = control.stream().allMatch(LinkProbes.Result::arrived);
      String proof =
          "%s on the cut links (%s) for %d ms (open connections: %d of Assay, %d of the system)%s"
              .formatted(
                  silent && moved == 0 ? "no bytes passed" : "data passed (" + moved + " bytes)",
                  EvidenceText.links(action.links()),
                  SILENCE.toMillis(),
                  dead.size(),
                  proxy.live(action.links()),
                  EvidenceText.control(control));
      Map<String, Object> details = EvidenceText.matrix(results);
      details.put("bytes", moved);
      boolean proven = !dead.isEmpty() && silent && moved == 0 && alive;
      return new Evidence(proven, proof, details);
    }
  }

  /** Checks that new connections get through after a cut or a reset. */
  private synchronized Evidence joined(FaultAction action)
      throws IOException, InterruptedException {
    List<Link> open = open(action);
    Deadline deadline = Deadline.in(LIMIT);
    List<LinkProbes.Result> results = trials.tryAll(trials.of(open, LIMIT), 1);
    while (!results.stream().allMatch(LinkProbes.Result::arrived) && !deadline.passed()) {
      results = trials.tryAll(trials.of(open, LIMIT), 1);
    }
    boolean alive = results.stream().allMatch(LinkProbes.Result::arrived);
    String proof = open.isEmpty() ? STILL_CUT : EvidenceText.reachable(open, results);
    return new Evidence(alive, proof, EvidenceText.matrix(results));
  }

  private synchronized Evidence delay(FaultAction action) throws IOException, InterruptedException {
    LinkDelay delay = delayOf(action);
    List<LinkProbes.Trial> tried = trials.of(open(action), LIMIT);
    List<LinkProbes.Result> before = trials.tryAll(tried, ROUNDS);
    proxy.delay(action.id(), action.links(), delay);
    List<LinkProbes.Result> after = trials.tryAll(tried, ROUNDS);
    OptionalLong fastest = after.stream().mapToLong(LinkProbes.Result::nanos).min();
    boolean proven =
        fastest.isPresent() && fastest.getAsLong() >= delay.leastNanos() && delay.leastNanos() > 0;
    return new Evidence(
        proven,
        EvidenceText.times(open(action), before, after, "with the delay"),
        EvidenceText.matrix(after));
  }

  /** Checks that the latency has fallen below a healed delay. */
  private synchronized Evidence prompt(FaultAction action)
      throws IOException, InterruptedException {
    LinkDelay delay = delayOf(action);
    List<Link> open = open(action);
    long own = Math.max(delay.leastNanos(), TimeUnit.MILLISECONDS.toNanos(2));
    ToLongFunction<LinkProbes.Trial> bound = trial -> trials.mostDelayNanos(trial) + own;
    List<LinkProbes.Result> results =
        trials.tryUntilBelow(trials.of(open, LIMIT), ROUNDS, bound, HEALTHY_LIMIT);
    boolean fast = LinkProbes.below(results, bound);
    String fate = (fast ? "no longer delayed" : "still delayed") + EvidenceText.slowest(results);
    String proof =
        "test messages on the links (%s) are %s".formatted(EvidenceText.links(open), fate);
    return new Evidence(fast, open.isEmpty() ? STILL_CUT : proof, EvidenceText.matrix(results));
  }

  private synchronized Evidence reset(FaultAction action) throws IOException, InterruptedException {
    List<Probe> probes = trials.connect(trials.of(open(action), LIMIT));
    try {
      List<LinkProxy.Ends> ends = proxy.reset(action.links());
      if (ends.isEmpty()) {
        String links = EvidenceText.links(action.links());
        return Evidence.inapplicableNow("there was no connection on the links (" + links + ")")
            .with(RESET_CONNECTIONS, 0L);
      }
      proxy.resetProbes(action.links());
      int seen = 0;
      for (Probe probe : probes) {
        seen += probe.wasReset(LIMIT) ? 1 : 0;
      }
      boolean gone = Deadline.in(LIMIT).poll(() -> established(ends) == 0);
      return new Evidence(
          gone && seen == probes.size(),
          ("%d connections of the system on the links (%s) were reset (sockets still open: %d); %d"
                  + " of Assay's %d test connections were reset")
              .formatted(
                  ends.size(),
                  EvidenceText.links(action.links()),
                  established(ends),
                  seen,
                  probes.size()),
          Map.of(RESET_CONNECTIONS, (long) ends.size(), "probes", (long) seen));
    } finally {
      probes.forEach(Probe::close);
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

  /** The delay that an action specifies. */
  public static LinkDelay delayOf(FaultAction action) {
    return new LinkDelay(
        TimeUnit.MILLISECONDS.toNanos(action.figure("delayMillis", 50)),
        TimeUnit.MILLISECONDS.toNanos(action.figure("jitterMillis", 0)));
  }

  public static int percent(FaultAction action) {
    return Math.toIntExact(action.figure("lossPercent", 20));
  }

  public static long rate(FaultAction action) {
    return action.figure("bytesPerSecond", 16_000);
  }

  private List<Link> open(FaultAction action) {
    return action.links().stream().filter(link -> proxy.gate(link).open()).toList();
  }

  /** Only one proof at a time, so that none disturbs the probes of another. */
  private synchronized Evidence prove(FaultAction action, Step proof)
      throws IOException, InterruptedException {
    return proof.of(action);
  }

  /**
   * {@code loss} ({@code lossPercent}, {@code lifeMillis}) on proxied links. As proof, the harness
   * sends tokens over each link until one is as late as a retransmission or the connection is
   * reset. After healing, a link must carry more tokens without a drop than a lossy link could.
   */
  private final class LossyLinks {
    /** Even at 5 % loss, a link loses one of this many tokens with a probability of 95 %. */
    private static final int CALM = 60;

    Evidence inject(FaultAction action, List<Link> open) throws IOException, InterruptedException {
      PacketLoss loss =
          new PacketLoss(
              percent(action), TimeUnit.MILLISECONDS.toNanos(action.figure("lifeMillis", 1_000)));
      List<LinkProbes.Trial> tried = trials.of(open, LIMIT);
      long late = tried.stream().mapToLong(trial -> late(trial).toNanos()).min().orElse(0);
      List<LinkProbes.Result> before =
          trials.tryUntilBelow(tried, ROUNDS, _ -> late, HEALTHY_LIMIT);
      proxy.lose(action.id(), action.links(), loss);
      Deadline deadline = Deadline.in(LIMIT);
      List<LinkProbes.Watch> seen =
          Parallel.map(
              tried, trial -> trials.watch(trial, late(trial), Integer.MAX_VALUE, deadline));
      boolean each = !seen.isEmpty() && seen.stream().allMatch(LinkProbes.Watch::lost);
      long stalls = seen.stream().filter(LinkProbes.Watch::late).count();
      boolean calm = LinkProbes.below(before, _ -> late);
      String proof =
          ("on the links (%s) with %d %% loss, Assay sent %d test messages: %d came over 200 ms"
                  + " late (a sign of loss; connections reset: %d)%s; before the fault, %s")
              .formatted(
                  EvidenceText.links(open),
                  loss.percent(),
                  seen.stream().mapToInt(LinkProbes.Watch::tokens).sum(),
                  stalls,
                  seen.stream().filter(LinkProbes.Watch::reset).count(),
                  each ? "" : ", but some links showed no loss",
                  (calm ? "none was late" : "some were late too") + EvidenceText.slowest(before));
      return new Evidence(each && calm, proof, details(proxy.lost(action.id())));
    }

    /** Checks that the links no longer lose tokens. */
    Evidence calm(Lost lost, List<Link> open) throws IOException, InterruptedException {
      List<Link> sound = open.stream().filter(link -> !proxy.gate(link).lossy()).toList();
      List<LinkProbes.Trial> tried = trials.of(sound, LIMIT);
      long lostBefore = lostSegments(sound);
      List<Boolean> seen = Parallel.map(tried, this::delivers);
      // A busy machine makes tokens late too; the drop counter distinguishes that from loss.
      boolean calm = !seen.contains(false) && lostSegments(sound) == lostBefore;
      String proof =
          "%s; while active, the fault dropped %d TCP segments (connections reset: %d)"
              .formatted(
                  sound.isEmpty()
                      ? "not measured: another fault keeps the same links cut or lossy"
                      : "the links (%s) %s of %d test messages"
                          .formatted(
                              EvidenceText.links(sound),
                              calm ? "lost none" : "still lost some",
                              CALM * seen.size()),
                  lost.segments(),
                  lost.connections());
      return new Evidence(calm, proof, details(lost));
    }

    private long lostSegments(List<Link> links) {
      return links.stream().mapToLong(link -> proxy.gate(link).lostSegments()).sum();
    }

    /** Whether enough tokens arrive in time, without a reset. */
    private boolean delivers(LinkProbes.Trial trial) throws InterruptedException {
      Deadline deadline = Deadline.in(HEALTHY_LIMIT.multipliedBy(3));
      int timely = 0;
      while (timely < CALM && !deadline.passed()) {
        LinkProbes.Watch watch = trials.watch(trial, late(trial), CALM - timely, deadline);
        timely = watch.reset() ? 0 : timely + watch.tokens() - (watch.late() ? 1 : 0);
      }
      return timely == CALM;
    }

    /** The latency above which a token counts as retransmitted. */
    private Duration late(LinkProbes.Trial trial) {
      return Duration.ofNanos(PacketLoss.TIMEOUT_NANOS + proxy.gate(trial.link()).mostDelayNanos());
    }

    private static Map<String, Object> details(Lost lost) {
      return Map.of("segmentsLost", lost.segments(), "connectionsLost", lost.connections());
    }
  }

  /**
   * {@code bandwidth} ({@code bytesPerSecond}) on proxied links. The proof times a transfer of 50
   * ms worth of bytes alongside the other traffic. On a machine that is too busy to beat that time
   * without the fault, it sends more.
   */
  private final class NarrowLinks {
    private static final int ROUNDS = 2;
    private static final int SIZES_PER_SECOND = 20;
    private static final int MOST_SCALE = 8;

    private static int size(FaultAction action, int scale) {
      return Math.clamp(scale * rate(action) / SIZES_PER_SECOND, 64, 1 << 16);
    }

    /** The minimum transfer time in nanoseconds, allowing for the initial burst. */
    private static long least(FaultAction action, int size) {
      return TokenBucket.nanos(size - LinkGate.slice(rate(action)), rate(action));
    }

    private List<LinkProbes.Trial> trials(int size, List<Link> links) {
      return trials.of(links, HEALTHY_LIMIT).stream().map(trial -> trial.padded(size)).toList();
    }

    Evidence inject(FaultAction action, List<Link> open) throws IOException, InterruptedException {
      ToLongFunction<LinkProbes.Trial> most =
          trial -> trials.mostDelayNanos(trial) + least(action, trial.padding());
      int scale = 1;
      List<LinkProbes.Result> before = trials.tryAll(trials(size(action, scale), open), ROUNDS);
      while (!LinkProbes.below(before, most) && scale < MOST_SCALE) {
        scale *= 2;
        Duration limit = scale == MOST_SCALE ? HEALTHY_LIMIT : Duration.ofSeconds(1);
        before = trials.tryUntilBelow(trials(size(action, scale), open), ROUNDS, most, limit);
      }
      int size = size(action, scale);
      List<LinkProbes.Trial> tried = trials(size, open);
      proxy.narrow(action.id(), action.links(), rate(action));
      List<LinkProbes.Result> after = trials.tryAll(tried, ROUNDS);
      long fastest = after.stream().mapToLong(LinkProbes.Result::nanos).min().orElse(-1);
      String proof =
          "%s (message size: %d bytes; bandwidth limit: %d bytes/s)"
              .formatted(EvidenceText.times(open, before, after, "during it"), size, rate(action));
      long delayed =
          open.stream().mapToLong(link -> proxy.gate(link).leastDelayNanos()).min().orElse(0);
      boolean proven = fastest >= least(action, size) + delayed && LinkProbes.below(before, most);
      return new Evidence(proven, proof, EvidenceText.matrix(after));
    }

    /** Checks that the links are no longer throttled. */
    Evidence wide(FaultAction action, List<Link> open) throws IOException, InterruptedException {
      List<Link> wide = open.stream().filter(link -> !proxy.gate(link).narrow()).toList();
      int size = size(action, MOST_SCALE);
      long own = Math.max(least(action, size), TimeUnit.MILLISECONDS.toNanos(2));
      ToLongFunction<LinkProbes.Trial> bound = trial -> trials.mostDelayNanos(trial) + own;
      List<LinkProbes.Result> results =
          trials.tryUntilBelow(trials(size, wide), ROUNDS, bound, HEALTHY_LIMIT);
      boolean fast = LinkProbes.below(results, bound);
      String proof =
          wide.isEmpty()
              ? "not measured: another fault still cuts or throttles the same links"
              : "the links (%s) are %s for test messages of %d bytes%s"
                  .formatted(
                      EvidenceText.links(wide),
                      fast ? "fast again" : "still slow",
                      size,
                      EvidenceText.slowest(results));
      return new Evidence(fast, proof, EvidenceText.matrix(results));
    }
  }
}
