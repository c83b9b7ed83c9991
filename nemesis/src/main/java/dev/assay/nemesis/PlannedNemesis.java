package dev.assay.nemesis;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.FaultKind.Track;
import dev.assay.checker.fault.FaultKind.Trait;
import dev.assay.checker.fault.Parameters;
import dev.assay.checker.history.Events;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.NodeGroups;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Stretch;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Nemesis;
import dev.assay.nemesis.ReplayPlan.ReplayedMoment;
import java.util.ArrayDeque;
import java.util.EnumMap;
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
 * Executes a fault plan. Confined to the driver.
 *
 * <p>A fault waits until the previous one on its track has ended, however long healing takes, so
 * the nodes that are down at any time belong to a single fault. Only the faults of a {@linkplain
 * PlanStep stepwise} plan or a {@link Stretch} overlap as written.
 */
public final class PlannedNemesis implements Nemesis {
  private static final long ATTEMPT_PAUSE_NANOS = 500_000_000;

  /** How long a fault looks for a connection or a file; a restarted node has them by then. */
  private static final long SEARCH_NANOS = 10_000_000_000L;

  /** Retries end well before the runner's deadline for an injection, which hides their reason. */
  private static final long RETRY_NANOS = 30_000_000_000L;

  /** Limits the wait for a client entry from the earlier run, which may not recur. */
  private static final long MOST_LINE_NANOS = 1_000_000_000;

  private final Cluster cluster;
  private final Driver driver;
  private final NodeGroups groups;
  private final Roles roles;
  private final @Nullable ClientLines lines;
  private final Set<String> optional;
  private final Map<Track, TrackQueue> queues = new EnumMap<>(Track.class);
  private final Map<Integer, Active> active = new TreeMap<>();

  /** A fault from the call of begin until end completes. */
  private static final class Active {
    private final PlannedFault fault;
    private final FaultKind kind;
    private Consumer<Map<String, Object>> begun;
    private long sinceNanos;
    private long waitedNanos;
    private @Nullable FaultAction action;

    /** The evidence of the last attempt that led to a retry. */
    private @Nullable Evidence failed;

    private @Nullable Evidence restarted;
    private @Nullable Flapping flapping;
    private @Nullable Rolling rolling;

    /** Runs when the rolling action has reached all nodes. */
    private @Nullable Runnable afterwards;

    /** The fault with its actual nodes, which may replace planned ones of the same role. */
    private PlannedFault cast;

    /** The injections that were started and not skipped. Without any, there is nothing to heal. */
    private int injections;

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

  /** Only a replay of an earlier run's timing needs {@code lines}. */
  public PlannedNemesis(
      Cluster cluster, Driver driver, List<PlannedFault> plan, @Nullable ClientLines lines) {
    this(cluster, driver, plan, lines, Set.of());
  }

  /** The run may do without the {@code optional} kinds if they do not apply to the server. */
  public PlannedNemesis(
      Cluster cluster,
      Driver driver,
      List<PlannedFault> plan,
      @Nullable ClientLines lines,
      Set<String> optional) {
    this.optional = new TreeSet<>(optional);
    this.cluster = cluster;
    this.driver = driver;
    this.groups = NodeGroups.of(cluster);
    this.roles = new Roles(cluster, driver, plan);
    this.lines = lines;
  }

  @Override
  public void begin(PlannedFault fault, Consumer<Map<String, Object>> done) {
    FaultKind kind = FaultKind.named(fault.kind());
    Active begun = new Active(fault, kind, done, driver.now());
    active.put(fault.id(), begun);
    if (Stretch.includes(fault)) {
      // The runner has chosen the moment and the nodes, and a retry would miss that moment.
      begun.attempts = kind.mostAttempts();
      inject(begun, fault.texts(Parameters.ORDER).getFirst());
    } else if (fault.has(PlanStep.STEPWISE)) {
      roles.awaitStart(fault, obstacle -> step(begun, obstacle));
    } else {
      queue(kind).acquire(fault.id(), () -> find(begun));
    }
  }

  private void step(Active begun, String obstacle) {
    if (!obstacle.isEmpty()) {
      begun.answer(notApplied(begun.fault, "begin", obstacle));
      return;
    }
    begun.cast = roles.cast(begun.fault);
    begun.begun = roles.whenServing(begun.fault, PlanStep.SERVE, begun.begun);
    begun.sinceNanos = driver.now();
    find(begun);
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
    } else if (begun.kind.hitsLeader() || begun.fault.has(Parameters.LEADER)) {
      findLeader(begun, leader -> inject(begun, leader));
    } else {
      inject(begun, "");
    }
  }

  private void findLeader(Active begun, Consumer<String> found) {
    List<String> nodes = groups.nodes(begun.fault.group());
    StatusPoll.findLeader(cluster, driver, nodes, begun.kind.hitsLeader(), found);
  }

  /** Finds the leader before awaiting the entry, so that no status query delays the fault. */
  private void replay(Active begun, ReplayedMoment then) {
    Consumer<String> found =
        leader -> {
          boolean special = begun.kind.hitsLeader() || begun.fault.has(Parameters.LEADER);
          // Histories record only the main group's leaders.
          String main = begun.fault.group().isEmpty() ? leader : "";
          begun.cast = special ? begun.fault : then.recast(begun.fault, main);
          Runnable strike = () -> inject(begun, special ? leader : "");
          if (lines == null || then.line().isEmpty()) {
            strike.run();
          } else {
            lines.await(
                then.line(),
                then.now(then.node(), main),
                MOST_LINE_NANOS,
                () -> driver.at(driver.now() + then.delayNanos(), strike));
          }
        };
    findLeader(begun, found);
  }

  /** Waits for the trigger, for at most the fault's duration. */
  private void await(Active begun, Trigger trigger) {
    long nanos = begun.fault.durationNanos();
    cluster.awaitMoment(
        trigger.moment(),
        nanos,
        node ->
            driver.post(() -> {
              if (node.isEmpty()) {
                queue(begun.kind).release(begun.fault.id());
                String why = "the trigger '" + trigger.moment() + "' did not occur within ";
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
      begun.answer(notApplied(begun.fault, "begin", "no node reported being the leader"));
      return;
    }
    FaultAction action = Targets.resolve(begun.cast, groups, cluster.reachesPeers(), special);
    begun.action = action;
    begun.waitedNanos = driver.now() - begun.sinceNanos;
    if (begun.kind.rolls()) {
      begun.rolling =
          new Rolling(cluster, driver, action, evidence -> rolled(begun, action, evidence));
      begun.rolling.next();
      return;
    }
    attempt(begun, action);
  }

  /**
   * Retries a fault that was not proven, as part of the same fault. A reset needs connections and
   * damage needs a file, which a starting node may not have yet. A fault of idle links, such as
   * those between followers, moves to other links. Links are healed first, since their proof
   * compares with their earlier state.
   */
  private boolean injectAgain(Active begun, FaultAction action, Evidence evidence) {
    Object idle = evidence.details().get(Events.IDLE);
    boolean again =
        !evidence.proven()
            && !isFutile(begun, evidence)
            && !begun.ending
            && ++begun.attempts < begun.kind.mostAttempts();
    if (again) {
      begun.failed = evidence;
      FaultAction retry = idle == null ? action : elsewhere(begun, action);
      Runnable next =
          () -> driver.at(driver.now() + ATTEMPT_PAUSE_NANOS, () -> attempt(begun, retry));
      if (begun.kind.worsensLinks() && !evidence.wasSkipped()) {
        cluster.heal(action, _ -> driver.post(next));
      } else {
        next.run();
      }
    }
    return again;
  }

  private boolean isFutile(Active begun, Evidence evidence) {
    Map<String, Object> details = evidence.details();
    long spentNanos = driver.now() - begun.sinceNanos - begun.waitedNanos;
    return Events.IDLE_ALL.equals(details.get(Events.IDLE))
        || Events.INAPPLICABLE_ALWAYS.equals(details.get(Events.INAPPLICABLE))
        || details.containsKey(Events.BYPASS)
        || spentNanos >= (evidence.wasInapplicable() ? SEARCH_NANOS : RETRY_NANOS);
  }

  /** The same fault with the node order rotated by one, unless it targets the leader. */
  private FaultAction elsewhere(Active begun, FaultAction action) {
    if (begun.kind.hitsLeader()) {
      return action;
    }
    begun.cast = Targets.rotated(begun.cast, groups);
    return Targets.resolve(begun.cast, groups, cluster.reachesPeers(), "");
  }

  private void attempt(Active begun, FaultAction action) {
    if (!begun.ending) {
      begun.action = action;
      begun.injections++;
      cluster.inject(action, evidence -> driver.post(() -> injected(begun, action, evidence)));
    }
  }

  private void injected(Active begun, FaultAction action, Evidence latest) {
    begun.injections -= latest.wasSkipped() ? 1 : 0;
    Evidence evidence =
        latest.wasSkipped() && begun.injections > 0 ? Evidence.unproven(latest.proof()) : latest;
    if (injectAgain(begun, action, evidence)) {
      return;
    }
    if (evidence.wasSkipped()) {
      begun.answer(report(begun.fault, "begin", action, evidence));
      return;
    }
    List<String> back =
        begun.kind.has(Trait.BRIEF) && !Stretch.includes(begun.fault)
            ? action.nodes()
            : Targets.early(begun.cast, action);
    if (begun.ending || back.isEmpty()) {
      begun.answer(report(begun.fault, "begin", action, evidence));
      flap(begun, action);
      return;
    }
    cluster.heal(
        action.on(back),
        healed ->
            driver.post(() -> {
              if (begun.kind.has(Trait.BRIEF)) {
                begun.restarted = healed;
              }
              Evidence both = Evidence.all(List.of(evidence, healed), "; then: ");
              begun.answer(report(begun.fault, "begin", action, both));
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

  @Override
  public void end(PlannedFault fault, Consumer<Map<String, Object>> healed) {
    Consumer<Map<String, Object>> done = roles.whenServing(fault, PlanStep.REJOIN, healed);
    @Nullable Active ended = active.remove(fault.id());
    if (ended == null) {
      done.accept(notApplied(fault, "end", "nothing to heal: the fault was not active"));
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
            ? notApplied(fault, "begin", "the fault's time ran out before it took effect")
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
    if (action == null || (restarted == null && ended.injections == 0)) {
      queue(ended.kind).release(fault.id());
      done.accept(notApplied(fault, "end", "the fault never took effect"));
    } else if (restarted != null) {
      queue(ended.kind).release(fault.id());
      done.accept(report(fault, "end", action, restarted));
    } else {
      cluster.heal(
          action,
          evidence ->
              driver.post(() -> {
                queue(ended.kind).release(fault.id());
                Flapping flapped = ended.flapping;
                Evidence all = flapped == null ? evidence : evidence.with("flaps", flapped.turns);
                done.accept(report(fault, "end", action, all));
              }));
    }
  }

  private static Map<String, Object> notApplied(PlannedFault fault, String phase, String why) {
    Map<String, Object> value = fault.fields(phase, Evidence.skipped(why));
    value.put("nodes", List.of());
    value.put("links", List.of());
    return value;
  }

  private Map<String, Object> report(
      PlannedFault fault, String phase, FaultAction action, Evidence evidence) {
    Map<String, Object> value = fault.fields(phase, evidence);
    if (phase.equals("begin")
        && !evidence.wasSkipped()
        && fault.parameters().get(Parameters.FLAP_MILLIS) instanceof Number millis) {
      value.put(Parameters.FLAP_MILLIS, millis);
      value.put(
          "proof",
          "%s; then flapping: the links were alternately healed and cut, every %s ms"
              .formatted(evidence.proof(), millis));
    }
    if (evidence.wasInapplicable() && optional.contains(fault.kind())) {
      value.put(Events.OPTIONAL, true);
    }
    value.put("nodes", action.nodes());
    value.put(
        "links", action.links().stream().map(link -> List.of(link.from(), link.to())).toList());
    // Observed values override requested ones: replayed damage may hit another byte.
    evidence.details().forEach(value::putIfAbsent);
    action.parameters().forEach(value::putIfAbsent);
    return value;
  }

  /** Admits one fault at a time to a track, in arrival order. */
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

    /** Removes a fault that has ended or no longer needs the track. */
    void release(int fault) {
      boolean held = !waiting.isEmpty() && waiting.element().fault() == fault;
      waiting.removeIf(other -> other.fault() == fault);
      if (held && !waiting.isEmpty()) {
        waiting.element().task().run();
      }
    }
  }

  /** Alternately heals and reapplies a cut until it is stopped. Confined to the driver. */
  private final class Flapping {
    private final FaultAction action;
    private final long periodNanos;
    private boolean closed = true;
    private boolean stopped;

    /** How often the cut was healed or reapplied. */
    private long turns;

    /** Starts with the cut in effect, and first heals it after one period. */
    Flapping(FaultAction action, long periodNanos) {
      this.action = action;
      this.periodNanos = periodNanos;
      later();
    }

    /** Makes no more changes; one that was already requested may still take effect. */
    void stop() {
      stopped = true;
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
}
