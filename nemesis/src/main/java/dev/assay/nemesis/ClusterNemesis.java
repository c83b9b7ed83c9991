package dev.assay.nemesis;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.Aim;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.Injection;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Nemesis;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultKind.Effect;
import dev.assay.history.fault.FaultKind.Track;
import dev.assay.history.fault.FaultKind.Trait;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Injects and heals faults through a cluster, and retries those that it cannot prove. */
public final class ClusterNemesis implements Nemesis {
  private static final long ATTEMPT_PAUSE_NANOS = 500_000_000;

  /** How long a fault looks for a connection or a file; a restarted node has them by then. */
  private static final long SEARCH_NANOS = 10_000_000_000L;

  /** Retries end well before the runner's deadline for an injection, which hides their reason. */
  private static final long RETRY_NANOS = 30_000_000_000L;

  /** How long a fault that loses data waits until an earlier one's node has caught up. */
  private static final long CATCH_UP_NANOS = 5_000_000_000L;

  private final ClusterView view;
  private final LostData lost;
  private final Cluster cluster;
  private final Driver driver;
  private final Set<String> optional;
  private final Map<Integer, Active> active = new TreeMap<>();

  /** A fault from the call of begin until end is called. */
  private final class Active {
    private final Injection fault;
    private final FaultKind kind;
    private final Consumer<FaultReport> begun;
    private final long sinceNanos = driver.now();
    private Aim aim;
    private FaultAction action;

    /** The evidence of the last attempt that led to a retry. */
    private @Nullable Evidence failed;

    private @Nullable Evidence restarted;
    private @Nullable Flapping flapping;
    private @Nullable Rolling rolling;

    /** Runs when the rolling action has reached all nodes. */
    private @Nullable Runnable afterwards;

    /** The injections that were started and not skipped. Without any, there is nothing to heal. */
    private int injections;

    /** Why it hits other nodes than it was aimed at; else empty. */
    private String diverted = "";

    private int attempts;
    private boolean answered;
    private boolean ending;

    private Active(Injection fault, Consumer<FaultReport> begun) {
      this.fault = fault;
      this.kind = FaultKind.named(fault.kind());
      this.begun = begun;
      this.aim = fault.aim();
      FaultAction aimed =
          kind.hitsClient()
              ? Targets.ofClients(fault, view.clients().leaseNanos())
              : Targets.action(fault, aim, view.groups(), cluster.reachesPeers());
      this.action = kind == FaultKind.ACTION ? Targets.maintenance(fault, aimed, view) : aimed;
    }

    /** Answers the call of begin, unless that was done; {@code back} have been restarted. */
    private void answer(Evidence evidence, List<String> back) {
      boolean stops = kind.track() == Track.PROCESS && kind.effect() != Effect.UNSETTLES;
      List<String> stopped =
          action.nodes().stream().filter(node -> stops && !back.contains(node)).toList();
      if (!answered) {
        answered = true;
        begun.accept(new FaultReport(withLosses(explained(evidence)), action, stopped));
      }
    }

    private boolean erases() {
      return action.nodes().stream().anyMatch(node -> lost.isLimited(kind, node));
    }

    /** Adds what the checkers must know about nodes that lack data. */
    private Evidence withLosses(Evidence seen) {
      List<String> behind = new ArrayList<>(lost.behind());
      behind.removeAll(kind.effect() == Effect.STOPS ? action.nodes() : List.of());
      Evidence all = new Evidence(seen.proven(), seen.proof() + diverted, seen.details());
      all = behind.isEmpty() ? all : all.with(Events.STILL_DOWN, behind);
      return erases() && !seen.wasSkipped() ? all.with(FaultFields.ERASES, true) : all;
    }

    /** These kinds cut only within a group, whose nodes may talk to other groups alone. */
    private boolean isIdleWithinGroup(Evidence evidence) {
      return (kind == FaultKind.PARTITION_RING || kind == FaultKind.PARTITION_BRIDGE)
          && !cluster.otherGroups().isEmpty()
          && Events.IDLE_CUT.equals(evidence.details().get(Events.IDLE));
    }

    private Evidence explained(Evidence evidence) {
      boolean refused = kind == FaultKind.ACTION && !evidence.proven();
      if ((refused || evidence.wasInapplicable() || isIdleWithinGroup(evidence))
          && optional.contains(fault.kind())) {
        return evidence.with(Events.OPTIONAL, true);
      }
      if (evidence.wasSkipped()
          || !(fault.parameters().get(Parameters.FLAP_MILLIS) instanceof Number millis)) {
        return evidence;
      }
      String proof =
          "%s; then flapping: the links were alternately healed and cut, every %s ms"
              .formatted(evidence.proof(), millis);
      return new Evidence(evidence.proven(), proof, evidence.details())
          .with(Parameters.FLAP_MILLIS, millis);
    }
  }

  /** The run may do without the {@code optional} kinds if they do not apply to the server. */
  public ClusterNemesis(ClusterView view, Set<String> optional) {
    this.view = view;
    this.cluster = view.cluster();
    this.driver = view.driver();
    this.optional = new TreeSet<>(optional);
    this.lost = new LostData(view);
    view.listen(lost);
  }

  @Override
  public void begin(Injection fault, Consumer<FaultReport> done) {
    Active begun = new Active(fault, done);
    active.put(fault.id(), begun);
    if (begun.kind.rolls()) {
      FaultAction action =
          begun.kind == FaultKind.ROLLBACK
              ? begun.action.with(Parameters.BACK, true)
              : begun.action;
      begun.rolling = new Rolling(view, action, evidence -> rolled(begun, evidence));
      begun.rolling.next();
    } else {
      admit(begun);
    }
  }

  /**
   * Spares the nodes that must not lose data now. If that leaves none, a fault whose moment does
   * not matter waits, and at last hits a node that lacks data already.
   */
  private void admit(Active begun) {
    List<String> aimed = begun.action.nodes();
    List<String> hit = lost.allowed(begun.kind, aimed);
    if (hit.isEmpty() && !aimed.isEmpty() && !begun.aim.exact() && !begun.ending) {
      if (lost.mayCatchUp(aimed.getFirst()) && driver.now() - begun.sinceNanos < CATCH_UP_NANOS) {
        driver.after(ATTEMPT_PAUSE_NANOS / 5, () -> admit(begun));
        return;
      }
      hit = lost.allowed(begun.kind, lost.recovering(aimed.getFirst())).stream().limit(1).toList();
    }
    List<String> spared = new ArrayList<>(aimed);
    spared.removeAll(hit);
    String why =
        "spared %s, because only a minority may lack data at once"
            .formatted(String.join(", ", spared));
    if (spared.isEmpty()) {
      attempt(begun, begun.action);
    } else if (hit.isEmpty()) {
      begun.answer(Evidence.inapplicableNow(why), List.of());
    } else {
      begun.diverted = "; " + why;
      attempt(begun, begun.action.on(hit));
    }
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
            && !begun.aim.exact()
            && ++begun.attempts < begun.kind.mostAttempts();
    if (again) {
      begun.failed = evidence;
      FaultAction retry = idle == null ? action : elsewhere(begun, action);
      Runnable next = () -> driver.after(ATTEMPT_PAUSE_NANOS, () -> attempt(begun, retry));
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
    long spentNanos = driver.now() - begun.sinceNanos;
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
    begun.aim = Targets.rotated(begun.fault, begun.aim, view.groups());
    return Targets.action(begun.fault, begun.aim, view.groups(), cluster.reachesPeers());
  }

  private void attempt(Active begun, FaultAction action) {
    if (!begun.ending) {
      begun.action = action;
      begun.injections++;
      lost.begun(action.id(), begun.kind, action.nodes());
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
      lost.skipped(action.id());
      begun.answer(evidence, List.of());
      return;
    }
    List<String> back =
        begun.kind.has(Trait.BRIEF) && !begun.aim.exact()
            ? action.nodes()
            : Targets.early(begun.fault, action);
    if (begun.ending || back.isEmpty() || begun.erases()) {
      begun.answer(evidence, List.of());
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
              begun.answer(both, back);
            }));
  }

  private void rolled(Active begun, Evidence evidence) {
    begun.rolling = null;
    begun.restarted = evidence;
    begun.answer(evidence, List.of());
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
  public void end(int id, Consumer<FaultReport> done) {
    Active ended = active.remove(id);
    if (ended == null) {
      done.accept(FaultReport.notApplied("nothing to heal: the fault was not active"));
      return;
    }
    ended.ending = true;
    if (ended.rolling != null) {
      ended.rolling.hurry();
      ended.afterwards = () -> finish(ended, done);
      return;
    }
    if (ended.failed != null) {
      ended.answer(ended.failed, List.of());
    } else if (!ended.answered) {
      ended.answered = true;
      ended.begun.accept(FaultReport.notApplied("the fault's time ran out before it took effect"));
    }
    finish(ended, done);
  }

  private void finish(Active ended, Consumer<FaultReport> done) {
    Consumer<Evidence> healed =
        evidence -> {
          lost.healed(ended.action.id());
          Evidence all = ended.erases() ? evidence.with(FaultFields.ERASES, true) : evidence;
          if (all.details().containsKey(FaultFields.IN_VAIN)
              && optional.contains(ended.fault.kind())) {
            all = all.with(Events.OPTIONAL, true);
          }
          done.accept(new FaultReport(all, ended.action, List.of()));
        };
    Flapping flapped = ended.flapping;
    if (flapped != null) {
      flapped.stop();
    }
    if (ended.restarted != null) {
      healed.accept(ended.restarted);
    } else if (ended.injections == 0) {
      lost.skipped(ended.action.id());
      done.accept(FaultReport.notApplied("the fault never took effect"));
    } else {
      cluster.heal(
          ended.action,
          evidence ->
              driver.post(() ->
                  healed.accept(
                      flapped == null ? evidence : evidence.with("flaps", flapped.turns))));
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
      driver.after(periodNanos, this::turn);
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
