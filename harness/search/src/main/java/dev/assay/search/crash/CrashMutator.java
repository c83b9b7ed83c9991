package dev.assay.search.crash;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.NodeSignal;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.WithNext;
import dev.assay.engine.FaultSchedule;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import dev.assay.search.trial.Crash;
import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Turns a trial of the corpus into one that reaches a crash point, injects a fault there, and then
 * exposes the damage.
 */
public record CrashMutator(Crash crash, CrashPoint point, Target target, RandomGenerator random) {
  private static final long SPARE_MILLIS = 3_000;

  /** How long clients work after an error, or while a node falls behind. */
  private static final long AFFECTED_MILLIS = 1_200;

  private static final String RESTART = "restart";

  public Trial mutate(Trial base) {
    return switch (crash) {
      case BIT_FLIP, TRUNCATION -> damage(healed(base.first(point.step() + 1), ""));
      case FAILED_WRITE_BACK ->
          failedWriteBack(base.first(1).working(millis -> Math.min(millis, Scenarios.WORK_MILLIS)));
      default -> exposed(struck(reach(base)));
    };
  }

  private String recovery() {
    return "recovery from " + crash.word();
  }

  private List<String> victim() {
    return List.of(point.node());
  }

  /** The steps up to the point, with a fault that waits for it. */
  private Trial reach(Trial base) {
    if (point.event().isEmpty()) {
      return base.first(point.step() + 1).work(Scenarios.WORK_MILLIS);
    }
    Trial armed =
        armed(
            point.phase().equals(Phases.FIRST_START)
                ? base.first(0).duringStart()
                : base.first(point.step() < 0 ? 1 : point.step()));
    if (point.step() < 0) {
      return armed;
    }
    // The node cannot serve while its call is blocked, so the step must not wait for it to serve.
    Step cause = base.steps().get(point.step());
    Trial waiting = armed.when(new WithNext());
    return cause instanceof Step.Begin it
        ? waiting.begin(it.fault().kind(), Trial.roles(it.fault()), it.fault().parameters())
        : waiting.end(cause.id());
  }

  private Trial armed(Trial before) {
    long wait =
        Math.min(PlanCodec.MOST_WAIT_MILLIS, (2 * point.delayMillis() + SPARE_MILLIS) / 100 * 100);
    Map<String, Object> parameters = new TreeMap<>(Map.of(FaultAction.WAIT_MILLIS, wait));
    if (!point.atDiskCall()) {
      return before
          .begin(crash.kind(), victim(), parameters)
          .when(new NodeSignal(new Role(point.node()), point.event(), wait * 1_000_000));
    }
    parameters.put(FaultAction.AT, point.event());
    if (point.repeated() && !point.previous().isEmpty()) {
      parameters.put(FaultAction.AFTER, point.previous());
    }
    if (crash == Crash.LASTING_ERROR) {
      parameters.put(RESTART, false);
    }
    boolean fails = crash.kind() == FaultKind.DISK_ERROR;
    return before.begin(fails ? crash.kind() : FaultKind.DISK_SLOW, victim(), parameters);
  }

  /** Injects the fault unless it is the one that waited, and releases a blocked call. */
  private Trial struck(Trial reached) {
    Trial trial = reached;
    if (point.event().isEmpty() || (point.atDiskCall() && crash.kind() != FaultKind.DISK_ERROR)) {
      trial = trial.begin(crash.kind(), crash == Crash.BLACKOUT ? target.roles(false) : victim());
    }
    for (Fault hold : trial.open()) {
      trial = hold.definition() == FaultKind.DISK_SLOW ? trial.end(hold.id()) : trial;
    }
    return trial;
  }

  private Trial exposed(Trial struck) {
    boolean down = stops(crash.kind());
    boolean started = !struck.plan().runsDuringStart();
    Trial trial = down ? struck : struck.work(AFFECTED_MILLIS);
    boolean othersDown = stopped(trial).count() > (down ? 1 : 0);
    boolean may = (down || crash == Crash.ERROR) && started && target.minority() > 0;
    if (may && target.can(FaultKind.KILL) && (othersDown || random.nextInt(down ? 4 : 2) == 0)) {
      return takeOver(trial);
    }
    if (crash == Crash.ERROR && started && target.canBlackOut()) {
      // What the error has kept from the disk is still in the node's memory.
      trial = trial.begin(FaultKind.POWER_LOSS, target.roles(false));
    }
    return healed(trial, recovery());
  }

  /** The last of the other nodes, as many as may be down. */
  private List<String> behind() {
    List<String> others = otherVoters();
    return others.subList(others.size() - target.minority(), others.size());
  }

  private List<String> otherVoters() {
    return target.without(victim()).stream().filter(target.voters()::contains).toList();
  }

  private Trial lagging(Trial start) {
    return behind().isEmpty()
        ? start
        : start.begin(FaultKind.KILL, behind()).untilServing(target.without(behind()));
  }

  /** A node that retries its failed syncs acknowledges writes, and lacks them after a restart. */
  private Trial failedWriteBack(Trial start) {
    Map<String, Object> failing = Map.of(Parameters.FAILING, Parameters.WRITE_BACK);
    return takeOver(lagging(start).begin(crash.kind(), victim(), failing).work(AFFECTED_MILLIS));
  }

  /**
   * Damages the file of a point while its node is the only member of a quorum with the latest
   * writes. A correct node refuses to serve; a faulty node replicates the damage, which then
   * outlasts the repair of the file. The nodes that are down hold an intact copy of every write.
   */
  private Trial damage(Trial start) {
    List<String> others = otherVoters();
    List<String> away = others.subList(0, target.minority());
    Trial lagging = lagging(start);
    // The latest writes are probably near the end of the file.
    long millionths = (long) (999_999 * (1 - Math.pow(random.nextDouble(), 2)));
    Map<String, Object> parameters = new TreeMap<>(FaultSchedule.figures(crash.kind(), random));
    parameters.put("millionths", millionths);
    // The end of a phase names no file, so the fault draws one.
    if (!point.file().isEmpty()) {
      parameters.put("named", point.file());
    }
    Trial handedOn =
        lagging
            .work(AFFECTED_MILLIS)
            .begin(FaultKind.KILL, away)
            .begin(crash.kind(), victim(), parameters)
            .end(start.nextId())
            .untilServing(target.without(away))
            .work(Scenarios.WORK_MILLIS)
            .end(lagging.nextId())
            .untilServing(others);
    return healed(handedOn.work(Scenarios.WORK_MILLIS), recovery());
  }

  private static boolean stops(FaultKind kind) {
    return kind == FaultKind.KILL || kind == FaultKind.POWER_LOSS;
  }

  private static Stream<Fault> stopped(Trial trial) {
    return trial.open().stream().filter(fault -> stops(fault.definition()));
  }

  /** Ends all faults, and waits until all nodes serve. */
  private Trial healed(Trial trial, String phase) {
    Trial healed = trial;
    while (!healed.open().isEmpty()) {
      healed = healed.end();
    }
    boolean waits =
        !trial.plan().runsDuringStart()
            && !trial.open().isEmpty()
            && trial.open().stream().noneMatch(fault -> fault.parameters().containsKey(RESTART));
    return (waits ? healed.untilServing(target.roles(false)).phase(phase) : healed)
        .work(Scenarios.WORK_MILLIS);
  }

  /**
   * Kills the up-to-date nodes, so that the victim and those that were down form the quorum. No
   * node loses synced data, so a correct server loses nothing.
   */
  private Trial takeOver(Trial trial) {
    Set<String> quorum = new LinkedHashSet<>(victim());
    stopped(trial).forEach(fault -> quorum.addAll(Trial.roles(fault)));
    List<String> away = new ArrayList<>(target.without(List.copyOf(quorum)));
    quorum.retainAll(target.voters());
    away.retainAll(target.voters());
    while (2 * quorum.size() <= target.voters().size()) {
      quorum.add(away.removeLast());
    }
    boolean changing =
        trial.open().stream()
            .map(Fault::definition)
            .anyMatch(kind -> kind == FaultKind.MEMBERSHIP || kind == FaultKind.UPGRADE);
    if (changing || away.isEmpty()) {
      return healed(trial, recovery());
    }
    Trial alone = trial.begin(FaultKind.KILL, away);
    for (Fault fault : trial.open().reversed()) {
      alone = alone.end(fault.id());
    }
    Trial served =
        alone.untilServing(List.copyOf(quorum)).phase(recovery() + " with a bare quorum");
    return healed(served.work(Scenarios.WORK_MILLIS), "");
  }
}
