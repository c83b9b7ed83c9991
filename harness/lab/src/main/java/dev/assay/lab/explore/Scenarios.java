package dev.assay.lab.explore;

import static dev.assay.core.plan.Serving.REJOIN;
import static dev.assay.core.plan.Serving.SERVE;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.Parameters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The situations in which a replicated server makes disk writes that normal operation does not. */
record Scenarios(Target target, List<String> roles) {
  static final String KILL = FaultKind.KILL.word();
  static final String FIRST_START = "first start";
  static final String NORMAL = "normal operation";
  static final String SUSTAINED = "sustained writes with a bare quorum";
  static final String ACROSS_PAGES = "a write across two pages";
  static final String AFTER_UNSYNCED = "recovery from a kill before a sync";
  static final String RESTART = "restart of all nodes";

  /** Long enough for some acknowledged writes. */
  static final long WORK_MILLIS = 400;

  /** At the busy rate, more writes than most servers keep in memory for a follower. */
  private static final long LONG_ABSENCE_MILLIS = 4_000;

  /** A node that keeps no data may serve before it has caught up. */
  private static final long REFILL_MILLIS = 3_000;

  /** The scripts from which the explorer learns. */
  static List<Script> basic(Target target) {
    Script start = Script.of(target.basicWorkload()).work(WORK_MILLIS);
    Scenarios scenarios = new Scenarios(target, target.roles(false));
    List<Script> all = scenarios.after(start);
    if (target.computesStates()) {
      if (target.minority() > 0 && target.can(FaultKind.PARTITION_ONE)) {
        all.add(scenarios.reliedOn(scenarios.deposedLeader(start)));
      }
      // Its control must pass before any crash state is tried.
      all.sort(Comparator.comparing(script -> !isSustained(script)));
      all.sort(
          Comparator.comparing(
              script -> script.steps().stream().noneMatch(step -> step.phase().equals(RESTART))));
    }
    return all;
  }

  /** Whether a script only writes at the busy rate, with one restart. */
  static boolean isSustained(Script script) {
    return script.busy()
        && script.faults().size() == 1
        && script.kinds().contains(KILL)
        && script.steps().stream()
            .allMatch(step -> step.phase().isEmpty() || step.phase().equals(SUSTAINED));
  }

  /**
   * Sustained writes for longer. A minority is down meanwhile, since a node's loss of data shows
   * only if no other node of a majority has them.
   */
  static Script sustained(Target target, Script earlier, long millis) {
    Scenarios scenarios = new Scenarios(target, target.roles(false));
    List<String> away = scenarios.roles.reversed().subList(0, Math.max(1, target.minority()));
    Script start = earlier.first(0).work(WORK_MILLIS);
    Script down =
        target.minority() == 0
            ? start.work(millis).begin(KILL, away)
            : start
                .begin(KILL, away)
                .set(SERVE, target.without(away))
                .phase(SUSTAINED)
                .work(millis);
    return scenarios.rejoin(down.end(), "");
  }

  /** Each partial partition that may disturb the leader, for longer than the claimed time. */
  static List<Script> partialPartitions(Target target) {
    long millis = target.reach().partialMillis();
    if (millis == 0 || target.minority() == 0) {
      return List.of();
    }
    Script start = Script.of(target.prefer("register")).work(2 * WORK_MILLIS);
    List<Script> cuts = new ArrayList<>();
    for (String node : target.roles(false).subList(0, 2)) {
      if (target.can(FaultKind.PARTITION_ONEWAY)) {
        Script cut = start.begin(FaultKind.PARTITION_ONEWAY.word(), List.of(node));
        cuts.addAll(List.of(cut.set(Parameters.INBOUND, true), cut.set(Parameters.INBOUND, false)));
      }
    }
    if (target.can(FaultKind.PARTITION_BRIDGE)) {
      cuts.add(
          cuts.size() / 2,
          start.begin(FaultKind.PARTITION_BRIDGE.word(), target.roles(false).subList(1, 2)));
    }
    return cuts.stream().map(cut -> cut.work(millis * 3 / 2).end().work(WORK_MILLIS)).toList();
  }

  /** Each scenario that is possible, appended to a script after which all nodes serve. */
  List<Script> after(Script start) {
    List<Script> all = new ArrayList<>();
    if (target.minority() > 0) {
      all.add(
          rejoin(start.begin(KILL, follower()).work(WORK_MILLIS).end(), "catch-up from the log"));
      Script changed = start.begin(KILL, leader()).set(SERVE, followers()).phase("leader change");
      all.add(rejoin(changed.work(WORK_MILLIS).end(), "return of the leader"));
      if (target.can(FaultKind.PARTITION_ONE)) {
        // Writes that were never committed are best detected by comparing replicas.
        all.add(deposedLeader(start.withWorkload(target.prefer("replicas", "set", "register"))));
      }
    }
    if (!target.keepsData()) {
      return all;
    }
    // Sustained writes lead to snapshots and new log files.
    Script busy = new Script(start.workload(), true, false, start.steps());
    List<String> last = List.of(roles.getLast());
    all.add(rejoin(busy.work(LONG_ABSENCE_MILLIS / 2).begin(KILL, last).end(), ""));
    all.add(rejoin(start.begin(KILL, roles).end(), RESTART));
    if (target.minority() > 0) {
      all.add(newLeader(start, WORK_MILLIS, "catch-up from a new leader"));
      all.add(newLeader(busy, LONG_ABSENCE_MILLIS, "catch-up after a long absence"));
      all.add(restoredQuorum(start));
    }
    if (target.minority() > 1) {
      all.add(secondHand(start));
    }
    all.addAll(changes(start));
    return all;
  }

  /** Membership changes and upgrades, each at most once per script. */
  private List<Script> changes(Script start) {
    List<Script> all = new ArrayList<>();
    String membership = FaultKind.MEMBERSHIP.word();
    if (target.can(FaultKind.MEMBERSHIP) && !start.kinds().contains(membership)) {
      Script replaced = start.begin(membership, follower()).work(WORK_MILLIS).end();
      all.add(rejoin(replaced, "joining as a new member"));
    }
    String upgrade = FaultKind.UPGRADE.word();
    if (target.can(FaultKind.UPGRADE) && !start.kinds().contains(upgrade)) {
      all.add(
          rejoin(start.begin(upgrade, follower()).phase("upgrade").work(WORK_MILLIS).end(), ""));
    }
    return all;
  }

  private List<String> leader() {
    return roles.subList(0, 1);
  }

  private List<String> follower() {
    return roles.subList(1, 2);
  }

  private List<String> followers() {
    return roles.subList(1, roles.size());
  }

  private Script rejoin(Script healed, String phase) {
    return healed
        .set(REJOIN, roles)
        .phase(phase)
        .work(target.keepsData() ? WORK_MILLIS : REFILL_MILLIS);
  }

  private Script deposedLeader(Script start) {
    Script cut = start.begin(FaultKind.PARTITION_ONE.word(), leader()).set(SERVE, followers());
    return rejoin(cut.work(WORK_MILLIS).end(), "return of a deposed leader");
  }

  /** Writes are committed by a bare quorum that includes the former leader. */
  private Script reliedOn(Script start) {
    List<String> away = roles.subList(1, 1 + target.minority());
    Script bare =
        start
            .begin(KILL, away)
            .set(SERVE, target.without(away))
            .phase("bare quorum with a deposed leader");
    return rejoin(bare.work(2 * WORK_MILLIS).end(), "");
  }

  /** A node catches up and then has to lead, so that another catches up from it. */
  private Script secondHand(Script start) {
    List<String> heir = roles.subList(2, 3);
    List<String> behind = roles.subList(3, 2 + target.minority());
    List<String> ahead = new ArrayList<>(leader());
    ahead.addAll(roles.subList(2 + target.minority(), 1 + 2 * target.minority()));
    Script caughtUp =
        start
            .begin(KILL, follower())
            .work(WORK_MILLIS)
            .begin(KILL, heir)
            .work(WORK_MILLIS)
            .end()
            .set(REJOIN, heir);
    Script alone =
        caughtUp.work(WORK_MILLIS).begin(KILL, behind).work(WORK_MILLIS).begin(KILL, ahead);
    Script back =
        alone
            .end(caughtUp.next())
            .end(start.next())
            .set(REJOIN, target.without(ahead))
            .phase("catch-up from a node that caught up");
    return rejoin(back.work(WORK_MILLIS).end(), "");
  }

  /** A follower misses writes and an election. */
  private Script newLeader(Script start, long absence, String phase) {
    List<String> others = new ArrayList<>(roles);
    others.removeAll(follower());
    Script behind = start.begin(KILL, follower()).work(WORK_MILLIS);
    Script elected = behind.begin(KILL, leader()).end().set(REJOIN, others);
    return rejoin(elected.work(absence).end(), phase);
  }

  /** A follower that lacks committed writes returns when the others cannot form a quorum. */
  private Script restoredQuorum(Script start) {
    List<String> more = roles.subList(2, 2 + target.minority());
    List<String> up = new ArrayList<>(roles);
    up.removeAll(more);
    Script behind = start.begin(KILL, follower()).work(WORK_MILLIS).begin(KILL, more);
    Script back =
        behind.end(start.next()).set(REJOIN, up).phase("catch-up that restores the quorum");
    return rejoin(back.work(WORK_MILLIS).end(), "");
  }
}
