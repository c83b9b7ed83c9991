package dev.assay.search.crash;

import static dev.assay.history.fault.FaultKind.KILL;

import dev.assay.core.run.Seed;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.WorkloadTurns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** The situations in which a replicated server makes disk writes that normal operation does not. */
public record Scenarios(Target target, List<String> roles) {

  /** Long enough for some acknowledged writes. */
  static final long WORK_MILLIS = 400;

  /** At the busy rate, more writes than most servers keep in memory for a follower. */
  private static final long LONG_ABSENCE_MILLIS = 4_000;

  /** A node that keeps no data may serve before it has caught up. */
  private static final long REFILL_MILLIS = 3_000;

  /** Keeps a trial below {@link CrashPointReader#MOST_STEPS}, also with a crash added. */
  private static final int ACTIONS_PER_TRIAL = 5;

  /** It is recorded early, because its states have the most to lose. */
  private static final String RESTORED_QUORUM = "catch-up that restores the quorum";

  /** The trials from which the explorer learns. */
  public static List<Trial> basic(Target target) {
    if (!target.can(KILL)) {
      return List.of();
    }
    Trial start = Trial.of(target.basicWorkload()).work(WORK_MILLIS);
    Scenarios scenarios = new Scenarios(target, target.roles(false));
    List<Trial> all = scenarios.after(start);
    if (target.computesStates()) {
      if (target.minority() > 0 && target.can(FaultKind.PARTITION_ONE)) {
        all.add(scenarios.reliedOn(scenarios.deposedLeader(start)));
      }
      all.sort(Comparator.comparing(trial -> !trial.phases().containsValue(RESTORED_QUORUM)));
      all.sort(Comparator.comparing(trial -> !isSustained(trial)));
      // Its control must pass before any crash state is tried.
      all.sort(Comparator.comparing(trial -> !trial.phases().containsValue(Phases.RESTART)));
    }
    return all;
  }

  /**
   * One trial for each workload that the basic trials lack. Its phase has the workload's name, so
   * that it gets crash states of its own, even where the disk calls are the same.
   */
  static List<Trial> ofOtherWorkloads(Target target) {
    if (!target.triesCrashes()) {
      return List.of();
    }
    Scenarios scenarios = new Scenarios(target, target.roles(false));
    List<String> away = target.voters().reversed().subList(0, Math.max(1, target.minority()));
    List<Trial> all = new ArrayList<>();
    var order = new WorkloadTurns(target, new Seed(target.place().seed()).fork("recordings"));
    for (String workload : order.inOrder(target.workloads())) {
      String phase = Phases.OF_WORKLOAD + workload;
      Trial down = Trial.of(workload).withBusyClients().work(WORK_MILLIS).begin(KILL, away);
      if (workload.equals(target.basicWorkload())) {
        continue;
      }
      all.add(
          target.minority() == 0
              ? scenarios.rejoin(down.end(), phase).work(LONG_ABSENCE_MILLIS / 2)
              : scenarios.rejoin(
                  down.untilServing(target.without(away))
                      .phase(phase)
                      .work(LONG_ABSENCE_MILLIS / 2)
                      .end(),
                  ""));
    }
    return List.copyOf(all);
  }

  /** Whether a trial only writes at the busy rate, with one restart. */
  public static boolean isSustained(Trial trial) {
    return trial.busy()
        && trial.faults().size() == 1
        && trial.kinds().contains(KILL.word())
        && trial.phases().values().stream().allMatch(Phases.SUSTAINED::equals);
  }

  /**
   * Sustained writes for longer. A minority is down meanwhile, since a node's loss of data shows
   * only if no other node of a majority has them.
   */
  static Trial sustained(Target target, Trial earlier, long millis) {
    Scenarios scenarios = new Scenarios(target, target.roles(false));
    List<String> away = target.voters().reversed().subList(0, Math.max(1, target.minority()));
    Trial start = earlier.first(0).work(WORK_MILLIS);
    Trial down =
        target.minority() == 0
            ? start.work(millis).begin(KILL, away)
            : start
                .begin(KILL, away)
                .untilServing(target.without(away))
                .phase(Phases.SUSTAINED)
                .work(millis);
    return scenarios.rejoin(down.end(), "");
  }

  /** Each scenario that is possible, after a start in which all nodes serve. */
  private List<Trial> after(Trial start) {
    List<Trial> all = new ArrayList<>(maintained(start));
    if (target.minority() > 0) {
      all.add(
          rejoin(start.begin(KILL, follower()).work(WORK_MILLIS).end(), "catch-up from the log"));
      Trial changed = start.begin(KILL, leader()).untilServing(followers()).phase("leader change");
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
    Trial busy = start.withBusyClients();
    List<String> last = List.of(roles.getLast());
    all.add(rejoin(busy.work(LONG_ABSENCE_MILLIS / 2).begin(KILL, last).end(), ""));
    all.add(rejoin(start.begin(KILL, roles).end(), Phases.RESTART));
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

  /** Each maintenance action as a phase, and then a restart of the node that has performed them. */
  private List<Trial> maintained(Trial start) {
    List<String> actions = ActionNames.among(target.kinds());
    if (actions.isEmpty() || !target.keepsData()) {
      return List.of();
    }
    List<String> node = List.of(roles.getLast());
    RandomGenerator random = new Seed(target.place().seed()).fork("actions").random();
    List<Trial> all = new ArrayList<>();
    for (int from = 0; from < actions.size(); from += ACTIONS_PER_TRIAL) {
      Trial trial = start;
      for (String kind :
          actions.subList(from, Math.min(actions.size(), from + ACTIONS_PER_TRIAL))) {
        long choice = random.nextInt(ActionNames.CHOICES);
        trial =
            trial
                .begin(kind, node, Map.of(ActionNames.CHOICE, choice))
                .phase("the action " + ActionNames.name(kind))
                .work(WORK_MILLIS);
      }
      all.add(rejoin(trial.begin(KILL, node).end(), ""));
    }
    return List.copyOf(all);
  }

  private List<Trial> changes(Trial start) {
    List<Trial> all = new ArrayList<>();

    if (target.can(FaultKind.MEMBERSHIP)) {
      Trial replaced = start.begin(FaultKind.MEMBERSHIP, follower()).work(WORK_MILLIS).end();
      all.add(rejoin(replaced, "joining as a new member"));
    }

    if (target.can(FaultKind.UPGRADE)) {
      all.add(
          rejoin(
              start.begin(FaultKind.UPGRADE, follower()).phase("upgrade").work(WORK_MILLIS).end(),
              ""));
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

  private Trial rejoin(Trial healed, String phase) {
    return healed
        .untilServing(roles)
        .phase(phase)
        .work(target.keepsData() ? WORK_MILLIS : REFILL_MILLIS);
  }

  private Trial deposedLeader(Trial start) {
    Trial cut = start.begin(FaultKind.PARTITION_ONE, leader()).untilServing(followers());
    return rejoin(cut.work(WORK_MILLIS).end(), "return of a deposed leader");
  }

  /** Writes are committed by a bare quorum that includes the former leader. */
  private Trial reliedOn(Trial start) {
    List<String> away = roles.subList(1, 1 + target.minority());
    Trial bare =
        start
            .begin(KILL, away)
            .untilServing(target.without(away))
            .phase("bare quorum with a deposed leader");
    return rejoin(bare.work(2 * WORK_MILLIS).end(), "");
  }

  /** A node catches up and then has to lead, so that another catches up from it. */
  private Trial secondHand(Trial start) {
    List<String> heir = roles.subList(2, 3);
    List<String> behind = roles.subList(3, 2 + target.minority());
    List<String> ahead = new ArrayList<>(leader());
    ahead.addAll(roles.subList(2 + target.minority(), 1 + 2 * target.minority()));
    Trial caughtUp =
        start
            .begin(KILL, follower())
            .work(WORK_MILLIS)
            .begin(KILL, heir)
            .work(WORK_MILLIS)
            .end()
            .untilServing(heir);
    Trial alone =
        caughtUp.work(WORK_MILLIS).begin(KILL, behind).work(WORK_MILLIS).begin(KILL, ahead);
    Trial back =
        alone
            .end(caughtUp.nextId())
            .end(start.nextId())
            .untilServing(target.without(ahead))
            .phase("catch-up from a node that caught up");
    return rejoin(back.work(WORK_MILLIS).end(), "");
  }

  /** A follower misses writes and an election. */
  private Trial newLeader(Trial start, long absence, String phase) {
    List<String> others = new ArrayList<>(roles);
    others.removeAll(follower());
    Trial behind = start.begin(KILL, follower()).work(WORK_MILLIS);
    Trial elected = behind.begin(KILL, leader()).end().untilServing(others);
    return rejoin(elected.work(absence).end(), phase);
  }

  /** A follower that lacks committed writes returns when the others cannot form a quorum. */
  private Trial restoredQuorum(Trial start) {
    List<String> more = roles.subList(2, 2 + target.minority());
    List<String> up = new ArrayList<>(roles);
    up.removeAll(more);
    Trial behind = start.begin(KILL, follower()).work(WORK_MILLIS).begin(KILL, more);
    Trial back = behind.end(start.nextId()).untilServing(up).phase(RESTORED_QUORUM);
    return rejoin(back.work(WORK_MILLIS).end(), "");
  }
}
