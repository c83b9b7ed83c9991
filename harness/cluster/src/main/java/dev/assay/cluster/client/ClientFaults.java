package dev.assay.cluster.client;

import dev.assay.checker.lease.Habit;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.clock.ProgramClock;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.history.fault.FaultKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The sites of a cluster's resident clients, and the faults that hit them. */
public final class ClientFaults implements FaultFamily, AutoCloseable {
  public static final Set<ActionKind> KINDS = Set.copyOf(ActionKind.on(FaultKind.Track.CLIENTS));

  /** The faults of a client's link. The others hit its program. */
  public static final Set<ActionKind> OF_LINKS =
      Set.of(
          ActionKind.CLIENT_CUT,
          ActionKind.CLIENT_RESET,
          ActionKind.CLIENT_DELAY,
          ActionKind.CLIENT_LOST_REPLY);

  /** Why the faults of links miss a client that follows the leader. */
  public static final String FOLLOWS_LEADER =
      "the clients follow the leader directly; Assay can intercept that only for client programs,"
          + " with --cluster namespace or virtual";

  private static final long USUAL_WAIT_MILLIS = 2_000;

  /** Well below the time that the runner gives an injection. */
  private static final long MOST_WAIT_MILLIS = 20_000;

  /** After a heal, a test message that takes longer is sent again. */
  private static final Duration ROUND_TRIP = Duration.ofMillis(500);

  /** The interval between searches for new processes whose clocks must be shifted. */
  private static final long STEP_MILLIS = 100;

  private final Hosting hosting;
  private final Optional<LinkProxy> shared;
  private final Map<Integer, RealSite> sites = new ConcurrentHashMap<>();
  private final ScheduledExecutorService ticker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("client-clocks").factory());
  private final AtomicBoolean ticking = new AtomicBoolean();

  /**
   * How a cluster hosts its clients.
   *
   * @param followsLeader whether they dial the nodes' own addresses
   * @param networks present if such programs get private networks
   * @param run where their programs are recorded, for the cleanup after a killed harness
   */
  public record Hosting(
      boolean followsLeader, Optional<PrivateNetworks> networks, Optional<RunRecord> run) {}

  /** {@code shared} is the proxy between all clients and the nodes. */
  public ClientFaults(Hosting hosting, Optional<LinkProxy> shared) {
    this.shared = shared;
    this.hosting = hosting;
  }

  /** The faults of clients that work on this machine. */
  public static Capabilities capabilities() {
    String noClock = ProgramClock.lack();
    return Capabilities.of(KINDS, "")
        .without(noClock.isEmpty() ? Map.of() : Map.of(ActionKind.CLIENT_CLOCK_JUMP, noClock));
  }

  /** The site of a client; a plain one once this is closed. */
  public synchronized ClientSite site(int client) {
    if (!sites.containsKey(client) && !ticker.isShutdown()) {
      try {
        sites.put(client, new RealSite(client, hosting, shared));
      } catch (IOException e) {
        throw new UncheckedIOException("cannot open the proxy of client " + client, e);
      }
    }
    return Objects.requireNonNullElse(sites.get(client), ClientSite.PLAIN);
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  private List<RealSite> targets(FaultAction action) {
    return action.clients().stream().distinct().map(sites::get).filter(Objects::nonNull).toList();
  }

  @Override
  public void arm(FaultAction action) {
    if (action.kind() == ActionKind.CLIENT_LOST_REPLY) {
      targets(action)
          .forEach(site -> site.link().arm(action.id(), action.figure(FaultAction.SPARE, 0)));
    }
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<Evidence> parts = Parallel.map(targets(action), site -> inject(action, site));
    if (parts.isEmpty()) {
      return Evidence.inapplicableNow("none of the clients " + action.clients() + " has started");
    }
    // A client that offered nothing to act on does not spoil the proof for the others.
    Evidence all = Evidence.all(parts, "; ");
    boolean proven =
        !all.wasSkipped() && parts.stream().allMatch(part -> part.proven() || part.wasSkipped());
    return new Evidence(proven, all.proof(), all.details());
  }

  private Evidence inject(FaultAction action, RealSite site)
      throws IOException, InterruptedException {
    if (OF_LINKS.contains(action.kind()) && !site.bypass().isEmpty()) {
      site.link().disarm(action.id());
      return Evidence.inapplicable(site.bypass());
    }
    if (Boolean.TRUE.equals(action.parameters().get(Habit.ONE_CONNECTION))) {
      return Evidence.inapplicable("a delay of one connection needs --cluster virtual");
    }
    int fault = action.id();
    long wait = action.figure(FaultAction.WAIT_MILLIS, USUAL_WAIT_MILLIS);
    Duration patience = Duration.ofMillis(Math.clamp(wait, 0, MOST_WAIT_MILLIS));
    return switch (action.kind()) {
      case CLIENT_PAUSE -> site.program().pause(fault);
      case CLIENT_KILL -> site.program().kill();
      case CLIENT_CUT -> site.link().cut(fault, patience);
      case CLIENT_RESET -> site.link().reset(patience);
      case CLIENT_DELAY ->
          site.link().delay(fault, Duration.ofMillis(action.figure("delayMillis")), patience);
      case CLIENT_LOST_REPLY -> site.link().loseReply(fault, patience);
      case CLIENT_CLOCK_JUMP -> {
        startTicking();
        yield site.program().jump(fault, Duration.ofMillis(action.figure("offsetMillis")));
      }
      default -> throw new IllegalArgumentException("not a fault of clients: " + action.kind());
    };
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    return Evidence.all(Parallel.map(targets(action), site -> heal(action, site)), "; ");
  }

  private static Evidence heal(FaultAction action, RealSite site)
      throws IOException, InterruptedException {
    return switch (action.kind()) {
      case CLIENT_PAUSE -> site.program().resume(action.id());
      case CLIENT_CUT -> site.link().heal(action.id(), ROUND_TRIP);
      case CLIENT_DELAY -> {
        long millis = Math.clamp(action.figure("delayMillis"), 5, ROUND_TRIP.toMillis());
        yield site.link().heal(action.id(), Duration.ofMillis(millis));
      }
      case CLIENT_CLOCK_JUMP -> site.program().endJump(action.id());
      case CLIENT_KILL -> new Evidence(true, "a new program may start", Map.of());
      default -> new Evidence(true, "the client may connect again", Map.of());
    };
  }

  private synchronized void startTicking() {
    if (!ticker.isShutdown() && !ticking.getAndSet(true)) {
      var _ =
          ticker.scheduleWithFixedDelay(
              this::keepClocks, STEP_MILLIS, STEP_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void keepClocks() {
    try {
      for (RealSite site : sites.values()) {
        site.program().keepClocks();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Resumes all paused programs, and closes the clients' proxies. */
  @Override
  public void close() {
    synchronized (this) {
      ticker.shutdownNow();
    }
    sites.values().forEach(RealSite::close);
  }
}
