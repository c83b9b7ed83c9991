package dev.assay.lab.explore;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.Parameters;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.NodeSignal;
import dev.assay.core.plan.Serving;
import dev.assay.core.plan.WithNext;
import dev.assay.lab.explore.Script.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The fault that is injected into a node at a crash point. */
enum Crash {
  KILL(FaultKind.KILL, "kill", 0.12),
  POWER_LOSS(FaultKind.POWER_LOSS, "power loss", 0.25),

  /** All nodes lose power, so that only synced data survives. */
  BLACKOUT(FaultKind.POWER_LOSS, "cluster-wide power loss", 0.25),

  /** The call fails, the node continues or exits, and it is restarted later. */
  ERROR(FaultKind.DISK_ERROR, "I/O error", 0.2),

  /** Like {@link #ERROR} without the restart: the other nodes must replace their leader. */
  LASTING_ERROR(FaultKind.DISK_ERROR, "I/O error without restart", 1),

  /** Every sync with data fails while the node completes a bare quorum, which then relies on it. */
  FAILED_WRITE_BACK(FaultKind.DISK_ERROR, "failed write-back", 0.1),

  /** The node's connections break while its disk call is blocked. */
  RESET(FaultKind.RESET, "reset", 0.3),

  /** Only in files in which the system claims to detect damage. */
  BIT_FLIP(FaultKind.BIT_FLIP, "bit flip", 0.12),
  TRUNCATION(FaultKind.TRUNCATE, "truncation", 1);

  private static final long MOST_WAIT_MILLIS = 20_000;
  private static final long SPARE_MILLIS = 3_000;

  /** How long clients work after an error, or while a node falls behind. */
  private static final long AFFECTED_MILLIS = 1_200;

  /** Added to the cost of a crash that leaves the same files as one at a neighbouring call. */
  private static final double REDUNDANT = 8;

  /** Subtracted from the cost where recovery often fails: a file is empty or was never synced. */
  private static final double SUSPECT = 1;

  private final FaultKind kind;
  final String word;

  /** Cost per use. A crash's share of the trials is inversely proportional to it. */
  private final double cost;

  Crash(FaultKind kind, String word, double cost) {
    this.kind = kind;
    this.word = word;
    this.cost = cost;
  }

  String family() {
    return FaultFamilies.of(kind.word());
  }

  boolean fits(CrashPoint point, Target target) {
    boolean started = !point.phase().equals(Scenarios.FIRST_START);
    return target.can(kind)
        && target.keepsData()
        && switch (this) {
          case KILL, POWER_LOSS -> true;
          case BLACKOUT -> point.event().isEmpty() && target.place().nodes() > 1;
          case ERROR -> point.atDiskCall();
          case LASTING_ERROR ->
              point.atDiskCall()
                  && point.phase().equals(Scenarios.NORMAL)
                  && point.role().equals("leader")
                  && target.minority() > 0;
          case FAILED_WRITE_BACK ->
              point.event().startsWith("sync:")
                  && point.phase().equals(Scenarios.NORMAL)
                  && !point.repeated();
          case RESET -> point.atDiskCall() && started;
          case BIT_FLIP, TRUNCATION ->
              started
                  && target.minority() > 0
                  && (point.event().isEmpty() || point.event().startsWith("sync:"));
        };
  }

  /**
   * A crash with a lower cost is tried sooner. A sync changes nothing that a killed process can
   * see, and only a sync changes what survives a power loss.
   *
   * @param uses how often this crash was tried anywhere
   */
  double cost(CrashPoint point, int uses) {
    boolean sync = point.event().startsWith("sync:");
    boolean redundant =
        point.atDiskCall()
            && (this == POWER_LOSS ? !sync : sync && (this == KILL || this == RESET));
    boolean empty = this == KILL && point.previous().equals("create:" + point.file());
    boolean unsynced = this == POWER_LOSS && point.event().isEmpty() && !point.previous().isEmpty();
    return cost * (1 + uses) + (redundant ? REDUNDANT : 0) - (empty || unsynced ? SUSPECT : 0);
  }

  /**
   * The script that reaches a point of {@code base}, crashes there, and then exposes the damage.
   */
  Script at(CrashPoint point, Script base, Target target, RandomGenerator random) {
    if (this == BIT_FLIP || this == TRUNCATION) {
      return damage(point, healed(base.first(point.step() + 1), target, ""), target, random);
    }
    if (this == FAILED_WRITE_BACK) {
      return failedWriteBack(
          point.node(), base.first(1).workingAtMost(Scenarios.WORK_MILLIS), target);
    }
    List<String> node = this == BLACKOUT ? target.roles(false) : List.of(point.node());
    Script script = reach(point, base);
    if (point.event().isEmpty() || (point.atDiskCall() && kind != FaultKind.DISK_ERROR)) {
      script = script.begin(kind.word(), node);
    }
    for (Step hold : script.open()) {
      script = hold.kind().equals(FaultKind.DISK_SLOW.word()) ? script.end(hold.fault()) : script;
    }
    boolean down = this == KILL || kind == FaultKind.POWER_LOSS;
    script = down ? script : script.work(AFFECTED_MILLIS);
    boolean othersDown = script.open().stream().filter(Crash::stops).count() > (down ? 1 : 0);
    boolean may = (down || this == ERROR) && !script.duringStart() && target.minority() > 0;
    String phase = "recovery from " + word;
    if (may && (othersDown || random.nextInt(down ? 4 : 2) == 0)) {
      return takeOver(script, point.node(), target, phase);
    }
    if (this == ERROR && !script.duringStart() && target.can(FaultKind.POWER_LOSS)) {
      // What the error has kept from the disk is still in the node's memory.
      script = script.begin(POWER_LOSS.kind.word(), target.roles(false));
    }
    return healed(script, target, phase);
  }

  /** A node that retries its failed syncs acknowledges writes, and lacks them after a restart. */
  private Script failedWriteBack(String victim, Script start, Target target) {
    List<String> others = target.without(List.of(victim));
    List<String> behind = others.subList(others.size() - target.minority(), others.size());
    Script bare =
        behind.isEmpty()
            ? start
            : start.begin(Scenarios.KILL, behind).set(Serving.SERVE, target.without(behind));
    Script failing =
        bare.begin(kind.word(), List.of(victim))
            .set(Parameters.FAILING, Parameters.WRITE_BACK)
            .work(AFFECTED_MILLIS);
    return takeOver(failing, victim, target, "recovery from " + word);
  }

  /**
   * Damages the file of a point while its node is the only member of a quorum with the latest
   * writes. A correct node refuses to serve; a faulty node replicates the damage, which then
   * outlasts the repair of the file. The nodes that are down hold an intact copy of every write.
   */
  private Script damage(CrashPoint point, Script start, Target target, RandomGenerator random) {
    List<String> others = target.without(List.of(point.node()));
    List<String> away = others.subList(0, target.minority());
    List<String> behind = others.subList(others.size() - target.minority(), others.size());
    Script lagging = start.begin(Scenarios.KILL, behind).set(Serving.SERVE, target.without(behind));
    Script alone = lagging.work(AFFECTED_MILLIS).begin(Scenarios.KILL, away);
    // The latest writes are probably near the end of the file.
    long millionths = (long) (999_999 * (1 - Math.pow(random.nextDouble(), 2)));
    Script handedOn =
        Mutations.withFigures(alone.begin(kind.word(), List.of(point.node())), kind, random)
            .set("named", point.file())
            .set("millionths", millionths)
            .end(start.next())
            .set(Serving.REJOIN, target.without(away))
            .work(Scenarios.WORK_MILLIS)
            .end(lagging.next())
            .set(Serving.REJOIN, others);
    return healed(handedOn.work(Scenarios.WORK_MILLIS), target, "recovery from " + word);
  }

  private static boolean stops(Step fault) {
    return fault.kind().equals(KILL.kind.word()) || fault.kind().equals(POWER_LOSS.kind.word());
  }

  /** The steps up to the point, with a fault that waits for it. */
  private Script reach(CrashPoint point, Script base) {
    if (point.event().isEmpty()) {
      return base.first(point.step() + 1).work(Scenarios.WORK_MILLIS);
    }
    Script before =
        point.phase().equals(Scenarios.FIRST_START)
            ? new Script(base.workload(), false, true, List.of())
            : base.first(point.step() < 0 ? 1 : point.step());
    boolean holds = point.atDiskCall() && kind != FaultKind.DISK_ERROR;
    Script armed =
        before
            .begin((holds ? FaultKind.DISK_SLOW : kind).word(), List.of(point.node()))
            .set(point.atDiskCall() ? FaultAction.AT : NodeSignal.NAME, point.event())
            .set(FaultAction.AFTER, point.repeated() ? point.previous() : "")
            .set(
                FaultAction.WAIT_MILLIS,
                Math.min(MOST_WAIT_MILLIS, (2 * point.delayMillis() + SPARE_MILLIS) / 100 * 100))
            .set("restart", this == LASTING_ERROR ? "false" : "");
    if (point.step() < 0) {
      return armed;
    }
    // The node cannot serve while its call is blocked, so the step must not wait for it to serve.
    Step cause = base.steps().get(point.step());
    Map<String, String> parameters = new TreeMap<>(cause.parameters());
    parameters.keySet().removeAll(List.of(Serving.SERVE, Serving.REJOIN));
    int number = cause.begins() ? armed.next() : cause.fault();
    return armed.set(WithNext.NAME, true).plus(new Step(number, cause.kind(), parameters, 0, ""));
  }

  /** Ends all faults, and waits until all nodes serve. */
  private static Script healed(Script script, Target target, String phase) {
    Script healed = script;
    while (!healed.open().isEmpty()) {
      healed = healed.end();
    }
    if (script.duringStart() || script.open().isEmpty()) {
      return healed.work(Scenarios.WORK_MILLIS);
    }
    boolean restarts =
        script.open().stream().noneMatch(fault -> fault.parameters().containsKey("restart"));
    return (restarts ? healed.set(Serving.REJOIN, target.roles(false)).phase(phase) : healed)
        .work(Scenarios.WORK_MILLIS);
  }

  /**
   * Kills the up-to-date nodes, so that the victim and those that were down form the quorum. No
   * node loses synced data, so a correct server loses nothing.
   */
  private static Script takeOver(Script script, String victim, Target target, String phase) {
    if (script.open().stream().anyMatch(fault -> fault.kind().matches("membership|upgrade"))) {
      return healed(script, target, phase);
    }
    Set<String> quorum = new LinkedHashSet<>(List.of(victim));
    script.open().stream().filter(Crash::stops).forEach(fault -> quorum.addAll(fault.roles()));
    List<String> away = new ArrayList<>(target.roles(false));
    away.removeAll(quorum);
    while (2 * quorum.size() <= target.place().nodes()) {
      quorum.add(away.removeLast());
    }
    if (away.isEmpty()) {
      return healed(script, target, phase);
    }
    Script alone = script.begin(Scenarios.KILL, away);
    for (Step fault : script.open().reversed()) {
      alone = alone.end(fault.fault());
    }
    Script served =
        alone.set(Serving.REJOIN, List.copyOf(quorum)).phase(phase + " with a bare quorum");
    return healed(served.work(Scenarios.WORK_MILLIS), target, "");
  }
}
