package dev.assay.nemesis;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.FaultKind.Track;
import dev.assay.checker.fault.Parameters;
import dev.assay.checker.history.Events;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Nemesis;
import dev.assay.nemesis.ReplayPlan.ReplayedMoment;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a plan drawn by {@link Schedule}. It is called on the driver, and all its state lives
 * there.
 *
 * <p>A fault waits until the one before it on its track has ended, however long healing takes; so
 * the nodes that are down at a time are never more than one fault's.
 */
public final class PlannedNemesis implements Nemesis {
  private static final long ATTEMPT_PAUSE_NANOS = 500_000_000;

  /** A line that clients heard in an earlier run may not come in this one. */
  private static final long MOST_LINE_NANOS = 1_000_000_000;

  private final Cluster cluster;
  private final Driver driver;
  private final @Nullable ClientLines lines;
  private final Map<Track, TrackQueue> queues = new EnumMap<>(Track.class);
  private final Map<Integer, Active> active = new TreeMap<>();

  /** A fault between the call of begin and the answer of end. */
  private static final class Active {
    private final PlannedFault fault;
    private final FaultKind kind;
    private final Consumer<Map<String, Object>> begun;
    private final long sinceNanos;
    private long waitedNanos;
    private @Nullable FaultAction action;

    /** What came of the last attempt that is followed by another one. */
    private @Nullable Evidence failed;

    private @Nullable Evidence restarted;
    private @Nullable Flapping flapping;
    private @Nullable Rolling rolling;

    /** What is to be done once all nodes have had their turns. */
    private @Nullable Runnable afterwards;

    /** The fault, whose nodes may be others than in the plan: those that have the same parts. */
    private PlannedFault cast;

    private int attempts;
    private boolean answered;
    private boolean ending;

    private Active(
        PlannedFault fault, FaultKind kind, Consumer<Map<String, Object>> begun, long sinceNanos) {
      this.fault = fault;
      this.cast = fault;
      this.kind = kind;
      this.begun = begun;
      this.sinceNanos = sinceNanos;
    }

    private void answer(Map<String, Object> value) {
      if (!answered) {
        answered = true;
        if (action != null) {
          value.put(Events.WAITED, waitedNanos / 1_000_000);
        }
        begun.accept(value);
      }
    }
  }

  /** One that carries out plans which were drawn. */
  public PlannedNemesis(Cluster cluster, Driver driver) {
    this(cluster, driver, null);
  }

  /**
   * One that can repeat what an earlier run has seen.
   *
   * @param lines what clients hear; null when plans do not ask for that
   */
  public PlannedNemesis(Cluster cluster, Driver driver, @Nullable ClientLines lines) {
    this.cluster = cluster;
    this.driver = driver;
    this.lines = lines;
  }

  @Override
  public void begin(PlannedFault fault, Consumer<Map<String, Object>> done) {
    FaultKind kind = FaultKind.named(fault.kind());
    Active begun = new Active(fault, kind, done, driver.now());
    active.put(fault.id(), begun);
    queue(kind).acquire(fault.id(), () -> find(begun));
  }

  private TrackQueue queue(FaultKind kind) {
    return queues.computeIfAbsent(kind.track(), _ -> new TrackQueue());
  }

  private void find(Active begun) {
    Optional<Trigger> trigger = Trigger.of(begun.fault);
    Optional<ReplayedMoment> then = ReplayedMoment.of(begun.fault);
    if (then.isPresent()) {
      replay(begun, then.get());
    } else if (trigger.isPresent()) {
      await(begun, trigger.get());
    } else if (begun.kind.hitsLeader()) {
      LeaderSearch.start(cluster, driver, leader -> inject(begun, leader));
    } else if (begun.fault.has(Parameters.LEADER)) {
      LeaderSearch.once(cluster, driver, leader -> inject(begun, leader));
    } else {
      inject(begun, "");
    }
  }

  /** First who leads, then the line: what follows it must not wait for nodes to answer. */
  private void replay(Active begun, ReplayedMoment then) {
    Consumer<String> found =
        leader -> {
          boolean special = begun.kind.hitsLeader() || begun.fault.has(Parameters.LEADER);
          begun.cast = special ? begun.fault : then.recast(begun.fault, leader);
          Runnable strike = () -> inject(begun, special ? leader : "");
          if (lines == null || then.line().isEmpty()) {
            strike.run();
          } else {
            lines.await(
                then.line(),
                then.now(then.node(), leader),
                MOST_LINE_NANOS,
                () -> driver.at(driver.now() + then.delayNanos(), strike));
          }
        };
    if (begun.kind.hitsLeader()) {
      LeaderSearch.start(cluster, driver, found);
    } else {
      LeaderSearch.once(cluster, driver, found);
    }
  }

  /** It waits as long as it would last. */
  private void await(Active begun, Trigger trigger) {
    long nanos = begun.fault.durationNanos();
    cluster.awaitMoment(
        trigger.moment(),
        nanos,
        node ->
            driver.post(() -> {
              if (node.isEmpty()) {
                queue(begun.kind).release(begun.fault.id());
                String why = "the moment " + trigger.moment() + " did not come within ";
                begun.answer(notApplied(begun.fault, "begin", why + nanos / 1_000_000 + " ms"));
              } else {
                String hit = trigger.hitsMomentNode() ? node : "";
                driver.at(driver.now() + trigger.delayNanos(), () -> inject(begun, hit));
              }
            }));
  }

  private void inject(Active begun, String special) {
    if (begun.ending) {
      return;
    }
    if (begun.kind.hitsLeader() && special.isEmpty()) {
      begun.answer(notApplied(begun.fault, "begin", "no node said that it leads"));
      return;
    }
    FaultAction action =
        Targets.resolve(begun.cast, begun.kind, cluster.nodes(), cluster.reachesPeers(), special);
    begun.action = action;
    begun.waitedNanos = driver.now() - begun.sinceNanos;
    if (begun.kind.rolls()) {
      begun.rolling =
          Rolling.start(cluster, driver, action, evidence -> rolled(begun, action, evidence));
      return;
    }
    cluster.inject(action, evidence -> driver.post(() -> injected(begun, action, evidence)));
  }

  /**
   * Retries a fault that was not proven, as part of the same fault. A reset needs connections and
   * damage needs a file, which a starting node may not have yet. A cut of idle links, such as those
   * between followers, moves to other links. Links are healed first, since their proof compares
   * with their earlier state.
   */
  private boolean injectAgain(Active begun, FaultAction action, Evidence evidence) {
    Object idle = evidence.details().get(Events.IDLE);
    boolean futile = Events.IDLE_ALL.equals(idle) || evidence.details().containsKey(Events.BYPASS);
    boolean again =
        !evidence.proven()
            && !futile
            && !begun.ending
            && ++begun.attempts < begun.kind.mostAttempts();
    if (again) {
      begun.failed = evidence;
      FaultAction retry = idle == null ? action : elsewhere(begun, action);
      Runnable next =
          () -> driver.at(driver.now() + ATTEMPT_PAUSE_NANOS, () -> injectOnceMore(begun, retry));
      if (begun.kind.worsensLinks()) {
        cluster.heal(action, _ -> driver.post(next));
      } else {
        next.run();
      }
    }
    return again;
  }

  /** The same cut with the nodes shifted by one place, unless it is aimed at a role. */
  private FaultAction elsewhere(Active begun, FaultAction action) {
    if (begun.kind.hitsLeader()) {
      return action;
    }
    begun.cast = Targets.rotated(begun.cast, cluster.nodes());
    return Targets.resolve(begun.cast, begun.kind, cluster.nodes(), cluster.reachesPeers(), "");
  }

  private void injectOnceMore(Active begun, FaultAction action) {
    if (!begun.ending) {
      begun.action = action;
      cluster.inject(action, evidence -> driver.post(() -> injected(begun, action, evidence)));
    }
  }

  private void injected(Active begun, FaultAction action, Evidence evidence) {
    if (injectAgain(begun, action, evidence)) {
      return;
    }
    List<String> back =
        begun.kind == FaultKind.RESTART ? action.nodes() : Targets.early(begun.cast, action);
    if (begun.ending || back.isEmpty()) {
      begun.answer(report(begun.fault, "begin", action, evidence));
      flap(begun, action);
      return;
    }
    cluster.heal(
        action.on(back),
        healed ->
            driver.post(() -> {
              if (begun.kind == FaultKind.RESTART) {
                begun.restarted = healed;
              }
              begun.answer(report(begun.fault, "begin", action, both(evidence, healed)));
            }));
  }

  private void rolled(Active begun, FaultAction action, Evidence evidence) {
    begun.rolling = null;
    begun.restarted = evidence;
    begun.answer(report(begun.fault, "begin", action, evidence));
    if (begun.afterwards != null) {
      begun.afterwards.run();
    }
  }

  private void flap(Active begun, FaultAction action) {
    Object period = begun.fault.parameters().get(Parameters.FLAP_MILLIS);
    if (!begun.ending && period instanceof Number millis) {
      begun.flapping = new Flapping(action, millis.longValue() * 1_000_000);
    }
  }

  private static Evidence both(Evidence stopped, Evidence started) {
    Map<String, Object> details = new LinkedHashMap<>(stopped.details());
    details.putAll(started.details());
    boolean proven = stopped.proven() && started.proven();
    return new Evidence(proven, stopped.proof() + "; then: " + started.proof(), details);
  }

  @Override
  public void end(PlannedFault fault, Consumer<Map<String, Object>> done) {
    @Nullable Active ended = active.remove(fault.id());
    if (ended == null) {
      done.accept(notApplied(fault, "end", "it was not active"));
      return;
    }
    ended.ending = true;
    if (ended.rolling != null) {
      ended.rolling.hurry();
      ended.afterwards = () -> finish(ended, done);
      return;
    }
    ended.answer(
        ended.action == null || ended.failed == null
            ? notApplied(fault, "begin", "it ended before it was in effect")
            : report(fault, "begin", ended.action, ended.failed));
    finish(ended, done);
  }

  private void finish(Active ended, Consumer<Map<String, Object>> done) {
    PlannedFault fault = ended.fault;
    @Nullable FaultAction action = ended.action;
    @Nullable Evidence restarted = ended.restarted;
    if (ended.flapping != null) {
      ended.flapping.stop();
    }
    if (action == null) {
      queue(ended.kind).release(fault.id());
      done.accept(notApplied(fault, "end", "it never came into effect"));
    } else if (restarted != null) {
      queue(ended.kind).release(fault.id());
      done.accept(report(fault, "end", action, restarted));
    } else {
      cluster.heal(
          action,
          evidence ->
              driver.post(() -> {
                queue(ended.kind).release(fault.id());
                done.accept(report(fault, "end", action, counted(ended, evidence)));
              }));
    }
  }

  private static Evidence counted(Active ended, Evidence evidence) {
    if (ended.flapping == null) {
      return evidence;
    }
    Map<String, Object> details = new LinkedHashMap<>(evidence.details());
    details.put("flaps", ended.flapping.turns());
    return new Evidence(evidence.proven(), evidence.proof(), details);
  }

  static Map<String, Object> notApplied(PlannedFault fault, String phase, String why) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("fault", (long) fault.id());
    value.put("phase", phase);
    value.put("applied", false);
    value.put("proven", false);
    value.put("proof", why);
    value.put("nodes", List.of());
    value.put("links", List.of());
    return value;
  }

  private static Map<String, Object> report(
      PlannedFault fault, String phase, FaultAction action, Evidence evidence) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("fault", (long) fault.id());
    value.put("phase", phase);
    value.put("applied", true);
    value.put("proven", evidence.proven());
    value.put("proof", evidence.proof());
    if (phase.equals("begin")
        && fault.parameters().get(Parameters.FLAP_MILLIS) instanceof Number millis) {
      value.put(Parameters.FLAP_MILLIS, millis);
      value.put(
          "proof",
          "%s; then flapping: healed and cut in turn, every %s ms"
              .formatted(evidence.proof(), millis));
    }
    value.put("nodes", action.nodes());
    value.put(
        "links", action.links().stream().map(link -> List.of(link.from(), link.to())).toList());
    // What was seen counts more than what was asked for: a repeated damage may hit another byte.
    evidence.details().forEach(value::putIfAbsent);
    action.parameters().forEach(value::putIfAbsent);
    return value;
  }

  /** Lets one fault at a time onto a track, in the order in which they came. */
  static final class TrackQueue {
    /** The first one holds the track. */
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private record Waiting(int fault, Runnable task) {}

    /** Runs the task when the track is free: now, or during a later {@link #release}. */
    void acquire(int fault, Runnable task) {
      waiting.add(new Waiting(fault, task));
      if (waiting.size() == 1) {
        task.run();
      }
    }

    /** The fault has ended, or does not want the track any more. */
    void release(int fault) {
      boolean held = !waiting.isEmpty() && waiting.element().fault() == fault;
      waiting.removeIf(other -> other.fault() == fault);
      if (held && !waiting.isEmpty()) {
        waiting.element().task().run();
      }
    }
  }

  /** A cut that opens and closes, again and again, until it is stopped. Lives on the driver. */
  private final class Flapping {
    private final FaultAction action;
    private final long periodNanos;
    private boolean closed = true;
    private boolean stopped;
    private long turns;

    /** Begins with a cut that is closed, and opens it first after one period. */
    Flapping(FaultAction action, long periodNanos) {
      this.action = action;
      this.periodNanos = periodNanos;
      later();
    }

    /** Changes nothing more; what the cluster was asked for already may still come. */
    void stop() {
      stopped = true;
    }

    /** How often it was opened or closed. */
    long turns() {
      return turns;
    }

    private void later() {
      driver.at(driver.now() + periodNanos, this::turn);
    }

    private void turn() {
      if (stopped) {
        return;
      }
      closed = !closed;
      turns++;
      if (closed) {
        cluster.inject(action, _ -> driver.post(this::later));
      } else {
        cluster.heal(action, _ -> driver.post(this::later));
      }
    }
  }

  /**
   * Asks all nodes who leads, until one does: of several that say so the one of the highest epoch,
   * since a leader that was paused or cut off may not know yet that it was replaced. Runs on the
   * driver.
   */
  static final class LeaderSearch {
    private static final long ROUND_NANOS = 200_000_000;

    /**
     * Within this an election should be over, also when another fault holds it up for a while; the
     * nemesis' own deadline is longer.
     */
    private static final long GIVE_UP_NANOS = 15_000_000_000L;

    /** Not much of the time that such a fault has. */
    private static final long ONCE_NANOS = 2 * ROUND_NANOS;

    private final Cluster cluster;
    private final Driver driver;
    private final Consumer<String> found;
    private final long deadline;

    /** The newest answer of each node, of whichever round: a loaded machine answers slowly. */
    private final Map<String, NodeStatus> answers = new TreeMap<>();

    private boolean over;

    private LeaderSearch(Cluster cluster, Driver driver, long limitNanos, Consumer<String> found) {
      this.cluster = cluster;
      this.driver = driver;
      this.found = found;
      this.deadline = driver.now() + limitNanos;
    }

    /** Answers on the driver, once; with the empty text when there is no leader. */
    static void start(Cluster cluster, Driver driver, Consumer<String> found) {
      new LeaderSearch(cluster, driver, GIVE_UP_NANOS, found).round();
    }

    /**
     * As {@link #start}, for callers that can do without a leader: there may be none, or none that
     * says so.
     */
    static void once(Cluster cluster, Driver driver, Consumer<String> found) {
      new LeaderSearch(cluster, driver, ONCE_NANOS, found).round();
    }

    private void round() {
      if (over) {
        return;
      }
      if (driver.now() >= deadline) {
        finish("");
        return;
      }
      List<String> nodes = cluster.nodes();
      Set<String> waiting = new TreeSet<>(nodes);
      for (String node : nodes) {
        cluster.status(node, status -> driver.post(() -> answered(waiting, node, status)));
      }
      driver.at(driver.now() + ROUND_NANOS, this::conclude);
    }

    private void answered(Set<String> waiting, String node, NodeStatus status) {
      answers.put(node, status);
      waiting.remove(node);
      if (waiting.isEmpty()) {
        decide();
      }
    }

    /** A node that is slow to answer does not hold up the rest. */
    private void conclude() {
      decide();
      round();
    }

    private void decide() {
      String leader = "";
      long epoch = Long.MIN_VALUE;
      for (String node : cluster.nodes()) {
        NodeStatus status = answers.get(node);
        if (status != null && status.leads() && status.epoch() > epoch) {
          leader = node;
          epoch = status.epoch();
        }
      }
      if (!leader.isEmpty()) {
        finish(leader);
      }
    }

    private void finish(String leader) {
      if (!over) {
        over = true;
        found.accept(leader);
      }
    }
  }
}
