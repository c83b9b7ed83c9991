package dev.assay.checker.situation;

import static dev.assay.checker.situation.Situation.FRESH;
import static dev.assay.checker.situation.Situation.LAG;
import static dev.assay.checker.situation.Situation.ORPHAN;
import static dev.assay.checker.situation.Situation.RECOVERY;
import static dev.assay.checker.situation.Situation.RETURN;
import static dev.assay.checker.situation.Situation.SNAPSHOT;
import static dev.assay.checker.situation.Situation.SUCCESSION;
import static dev.assay.history.fault.FaultKind.CLIENT_CUT;
import static dev.assay.history.fault.FaultKind.CLIENT_DELAY;
import static dev.assay.history.fault.FaultKind.CLIENT_KILL;
import static dev.assay.history.fault.FaultKind.CLIENT_LOST_REPLY;
import static dev.assay.history.fault.FaultKind.CLIENT_PAUSE;
import static dev.assay.history.fault.FaultKind.CLIENT_RESET;
import static dev.assay.history.fault.FaultKind.KILL;
import static dev.assay.history.fault.FaultKind.PARTITION;
import static dev.assay.history.fault.FaultKind.PAUSE;
import static dev.assay.history.fault.FaultKind.POWER_LOSS;

import dev.assay.checker.lease.Habit;
import dev.assay.checker.situation.Situation.Length;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Reach;
import dev.assay.checker.situation.Situation.Who;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.history.fault.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives the situations that a system can have from the dimensions of a {@link Situation}. The
 * faults that remove a node or a client are combined with every dimension, for each job. Any other
 * kind has one row for the first job with holders, and one for the first job without.
 */
public final class SituationTable {
  public static final int LEAST_VOTERS_FOR_FAILOVER = 3;

  private static final List<FaultKind> REMOVALS = List.of(PARTITION, KILL, PAUSE);
  private static final List<FaultKind> CLIENT_REMOVALS =
      List.of(CLIENT_CUT, CLIENT_KILL, CLIENT_PAUSE);

  /** These have done all their work when they are proven. */
  private static final Set<FaultKind> INSTANT =
      Set.of(CLIENT_RESET, CLIENT_LOST_REPLY, FaultKind.RESET, FaultKind.DISK_ERROR);

  /** These need steps around them, which other trials provide. They have a row only if claimed. */
  private static final Set<FaultKind> ELABORATE =
      Set.of(
          FaultKind.ACTION,
          FaultKind.BIT_FLIP,
          FaultKind.CORE,
          FaultKind.DISK_ROLLBACK,
          FaultKind.DISK_WIPE,
          FaultKind.LATE_REQUEST,
          FaultKind.MEMBERSHIP,
          FaultKind.RING_CHANGE,
          FaultKind.ROLLBACK,
          FaultKind.ROLLING_RESTART,
          FaultKind.UPGRADE);

  /** The lasting faults that are put beneath the required situations. */
  private static final List<FaultKind> LASTING =
      List.of(FaultKind.CLOCK_JUMP, FaultKind.DELAY, FaultKind.DISK_SLOW, CLIENT_DELAY);

  private final Subject subject;
  private final Map<Situation, Row> rows = new LinkedHashMap<>();

  /** How a job's clients behave. Faults can hit only {@code resident} ones. */
  public record Use(WorkloadJob job, boolean resident, boolean holders, List<Habit> habits) {}

  /**
   * What decides which situations a system can have.
   *
   * @param kinds the kinds of fault that may be injected
   * @param claimed those {@linkplain Situation#faultOf faults} among them that a claim covers
   * @param ranked whether there are several nodes, which report their leader
   * @param pinned whether each client uses only its own node
   * @param failsOver whether the others are claimed to serve without one node
   * @param blackouts whether all nodes may lose power at once
   */
  public record Subject(
      List<Use> uses,
      List<String> kinds,
      List<String> claimed,
      int nodes,
      boolean ranked,
      boolean pinned,
      boolean failsOver,
      boolean blackouts) {}

  /** In the order in which they are covered. */
  public enum Tier {
    /** A search that has not reached it is not valid. */
    REQUIRED,
    /** Another removal of a node or a client, or a fault of a client's requests. */
    SINGLE,
    /** Another kind of fault, which may not apply to the server. */
    KIND,
    PAIR,
    /** It needs the cues of a stretch, so only chains and walks aim at it. */
    CHAIN
  }

  /** A situation, with the kind of fault that brings it about; empty if a habit does. */
  public record Row(Situation situation, Tier tier, String kind) {
    /** The kind of fault that comes first in a pair; else empty. */
    public String firstKind() {
      return switch (situation.beneath()) {
        case RECOVERY -> KILL.word();
        case ORPHAN -> CLIENT_KILL.word();
        case RETURN, LAG, SUCCESSION, FRESH, SNAPSHOT -> PARTITION.word();
        default -> Habit.of(situation.beneath()).isPresent() ? "" : situation.beneath();
      };
    }

    /** The kinds of fault that it needs. */
    public List<String> kinds() {
      return Stream.of(firstKind(), kind).filter(it -> !it.isEmpty()).toList();
    }
  }

  private SituationTable(Subject subject) {
    this.subject = subject;
  }

  /** By tier, and within a tier the short ones first. */
  public static List<Row> of(Subject subject) {
    SituationTable table = new SituationTable(subject);
    for (Use use : subject.uses) {
      table.required(use);
      if (use.holders) {
        use.habits.forEach(habit -> table.ofHabit(use.job, habit));
        table.ofHolders(use.job);
        table.ofOrphan(use.job);
      } else {
        table.ofData(use);
      }
      if (table.isFirst(use)) {
        table.otherKinds(use);
        table.pairs(use.job);
      }
    }
    return table.withSomeRequired().stream()
        .sorted(
            Comparator.comparing(Row::tier)
                .thenComparing(row -> row.situation.length() == Length.LONG))
        .toList();
  }

  /** With only unusual kinds of fault, the first of them must be tested. */
  private List<Row> withSomeRequired() {
    List<Row> all = new ArrayList<>(rows.values());
    if (!all.isEmpty() && all.stream().noneMatch(row -> row.tier == Tier.REQUIRED)) {
      all.set(0, new Row(all.getFirst().situation, Tier.REQUIRED, all.getFirst().kind));
    }
    return all;
  }

  private boolean isFirst(Use use) {
    return subject.uses.stream()
        .filter(it -> it.holders == use.holders)
        .limit(1)
        .anyMatch(use::equals);
  }

  private void required(Use use) {
    Who who = use.holders ? Who.HOLDER : Who.CLIENT;
    Place leader = subject.ranked ? Place.LEADER : Place.ANY;
    Length length = use.holders || subject.failsOver ? Length.LONG : Length.ANY;
    for (FaultKind kind : REMOVALS) {
      if (use.holders && subject.ranked && !subject.pinned) {
        add(Tier.REQUIRED, use.job, who, Place.ANY, Reach.LEADER, kind.word(), length);
      } else {
        add(Tier.REQUIRED, use.job, who, leader, Reach.OWN, kind.word(), length);
      }
    }
    if (use.job == WorkloadJob.SESSIONS && !use.holders && subject.ranked) {
      add(Tier.REQUIRED, use.job, who, leader, Reach.OWN, FaultKind.DISK_SLOW.word(), Length.LONG);
    }
    boolean onlyResident = use.resident && subject.uses.stream().noneMatch(Use::holders);
    if (use.holders || (onlyResident && isFirst(use))) {
      for (FaultKind kind : CLIENT_REMOVALS) {
        add(Tier.REQUIRED, use.job, who, places().getLast(), Reach.OWN, kind.word(), Length.LONG);
      }
    }
    for (String fault : subject.claimed) {
      boolean blackout = fault.equals(POWER_LOSS.word()) && subject.blackouts;
      if (blackout && use.holders) {
        add(Tier.REQUIRED, use.job, who, Place.ANY, Reach.ALL, fault, Length.ANY);
      } else if (!FaultKind.named(fault).hitsClient()
          && (blackout || use.equals(subject.uses.getFirst()))) {
        Reach reach = blackout ? Reach.ALL : Reach.OWN;
        add(Tier.REQUIRED, use.job, Who.CLIENT, Place.ANY, reach, fault, Length.ANY);
      }
    }
  }

  /** The roles that a client's node can be known to have. */
  private List<Place> places() {
    return subject.ranked && subject.pinned
        ? List.of(Place.LEADER, Place.FOLLOWER)
        : List.of(Place.ANY);
  }

  private void ofData(Use use) {
    List<Place> places =
        subject.ranked ? List.of(Place.LEADER, Place.FOLLOWER) : List.of(Place.ANY);
    for (FaultKind kind : Stream.concat(REMOVALS.stream(), Stream.of(POWER_LOSS)).toList()) {
      for (Place place : places) {
        Length length = subject.failsOver ? Length.LONG : Length.ANY;
        add(Tier.SINGLE, use.job, Who.CLIENT, place, Reach.OWN, kind.word(), length);
      }
      if (subject.ranked && subject.failsOver && (kind == PARTITION || kind == PAUSE)) {
        add(Tier.SINGLE, use.job, Who.CLIENT, Place.LEADER, Reach.OWN, kind.word(), Length.SHORT);
      }
      add(Tier.SINGLE, use.job, Who.CLIENT, Place.ANY, Reach.ALL, kind.word(), Length.ANY);
    }
    if (use.resident && use.job == WorkloadJob.WATCHES) {
      ofClient(use.job, Who.CLIENT);
    }
  }

  private void ofHabit(WorkloadJob job, Habit habit) {
    HabitSituations.rows(job, habit).forEach(it -> rows.put(it, new Row(it, Tier.SINGLE, "")));
    List<FaultKind> kinds =
        switch (habit) {
          case SHARING -> CLIENT_REMOVALS;
          case POOL -> List.of(CLIENT_DELAY);
          case CANCELLATION, REENTRANCY, QUIET, RACES -> List.of();
        };
    List<Who> states =
        habit == Habit.POOL && job != WorkloadJob.SESSIONS
            ? List.of(Who.HOLDER, Who.WAITER, Who.ACQUIRER)
            : List.of(Who.HOLDER);
    for (FaultKind kind : kinds) {
      for (Who who : states) {
        var pair =
            new Situation(job, who, Place.ANY, Reach.OWN, kind.word(), Length.LONG, habit.word());
        kindFor(pair).ifPresent(it -> rows.put(pair, new Row(pair, Tier.SINGLE, it)));
      }
    }
  }

  private void ofHolders(WorkloadJob job) {
    // A member waits for nothing.
    for (Who who : List.of(Who.HOLDER, Who.WAITER, Who.ACQUIRER, Who.RELEASER)) {
      if (who != Who.WAITER || job != WorkloadJob.SESSIONS) {
        ofClient(job, who);
        ofNodes(job, who);
      }
    }
  }

  /** The lease must expire although the node that kept its time has died. */
  private void ofOrphan(WorkloadJob job) {
    Place place = subject.ranked ? Place.LEADER : Place.ANY;
    var pair = new Situation(job, Who.CLIENT, place, Reach.OWN, KILL.word(), Length.ANY, ORPHAN);
    // The orphaned lock may be the only one, so the kind must find the leader without a write.
    (subject.ranked ? ofLeader(KILL.word()).findFirst() : kindFor(pair))
        .filter(_ -> subject.kinds.contains(CLIENT_KILL.word()))
        .ifPresent(kind -> rows.put(pair, new Row(pair, Tier.PAIR, kind)));
  }

  private void ofClient(WorkloadJob job, Who who) {
    for (Place place : places()) {
      for (FaultKind kind : List.of(CLIENT_RESET, CLIENT_LOST_REPLY)) {
        add(Tier.SINGLE, job, who, place, Reach.OWN, kind.word(), Length.ANY);
      }
      for (FaultKind kind : List.of(CLIENT_CUT, CLIENT_KILL, CLIENT_PAUSE, CLIENT_DELAY)) {
        for (Length length : lengths(who, kind)) {
          add(Tier.SINGLE, job, who, place, Reach.OWN, kind.word(), length);
        }
      }
    }
  }

  private void ofNodes(WorkloadJob job, Who who) {
    if (who == Who.ACQUIRER || who == Who.RELEASER) {
      places().forEach(it -> add(Tier.SINGLE, job, who, it, Reach.OWN, KILL.word(), Length.LONG));
      return;
    }
    for (FaultKind kind : Stream.concat(REMOVALS.stream(), Stream.of(POWER_LOSS)).toList()) {
      for (Length length : lengths(who, kind)) {
        places().forEach(it -> add(Tier.SINGLE, job, who, it, Reach.OWN, kind.word(), length));
        add(Tier.SINGLE, job, who, places().getLast(), Reach.LEADER, kind.word(), length);
        add(Tier.SINGLE, job, who, Place.ANY, Reach.ALL, kind.word(), length);
      }
    }
  }

  /** Only a holder has something to keep through a short fault, unless that kills it. */
  private static List<Length> lengths(Who who, FaultKind kind) {
    return who == Who.HOLDER && kind != CLIENT_KILL
        ? List.of(Length.SHORT, Length.LONG)
        : List.of(Length.LONG);
  }

  private void otherKinds(Use use) {
    List<String> faults = subject.kinds.stream().map(Situation::faultOf).distinct().toList();
    for (String fault : faults) {
      FaultKind kind = FaultKind.named(fault);
      boolean listed =
          rows.keySet().stream().anyMatch(it -> it.job() == use.job && it.fault().equals(fault));
      if (listed || ELABORATE.contains(kind) || (kind.hitsClient() && !use.holders)) {
        continue;
      }
      boolean aimed =
          kind.hitsClient()
              || (QualifiedName.isUnqualified(fault)
                  && kind.target().nodes() == Target.Nodes.CHOSEN);
      Who who = use.holders && aimed ? Who.HOLDER : Who.CLIENT;
      Place place = aimed && subject.ranked && subject.pinned ? Place.LEADER : Place.ANY;
      Length length = who == Who.HOLDER && !INSTANT.contains(kind) ? Length.LONG : Length.ANY;
      add(Tier.KIND, use.job, who, place, Reach.OWN, fault, length);
    }
  }

  private void pairs(WorkloadJob job) {
    List<Row> singles =
        rows.values().stream()
            .filter(row -> row.tier == Tier.REQUIRED && row.situation.job() == job)
            .filter(row -> row.situation.length() == Length.LONG)
            .toList();
    Stream<String> lasting = LASTING.stream().map(FaultKind::word);
    Stream<String> earlier = Stream.of(LAG, SUCCESSION, RECOVERY, RETURN, FRESH, SNAPSHOT);
    for (String beneath : Stream.concat(earlier, lasting).toList()) {
      Tier tier = beneath.equals(FRESH) || beneath.equals(SNAPSHOT) ? Tier.CHAIN : Tier.PAIR;
      for (Row single : singles) {
        Situation pair = single.situation.above(beneath);
        // A recovery is too short to wait for a client, so the kind must find the leader itself.
        (beneath.equals(RECOVERY) ? ofLeader(pair.fault()).findFirst() : Optional.of(single.kind))
            .map(kind -> new Row(pair, tier, kind))
            .filter(row -> subject.kinds.contains(row.firstKind()) && isPossible(pair))
            .ifPresent(row -> rows.put(pair, row));
      }
    }
  }

  private boolean isPossible(Situation pair) {
    boolean deposes = subject.ranked && subject.failsOver && !pair.hitsClient();
    return switch (pair.beneath()) {
      case RECOVERY, FRESH, SNAPSHOT -> deposes && subject.pinned && pair.who() == Who.CLIENT;
      case RETURN -> deposes;
      case LAG, SUCCESSION -> deposes && subject.pinned;
      default -> !FaultKind.named(pair.beneath()).hitsClient() || pair.who() == Who.HOLDER;
    };
  }

  private void add(
      Tier tier, WorkloadJob job, Who who, Place place, Reach reach, String fault, Length length) {
    Situation situation = new Situation(job, who, place, reach, fault, length, "");
    kindFor(situation).ifPresent(it -> rows.putIfAbsent(situation, new Row(situation, tier, it)));
  }

  /** The first allowed kind that can hit the situation's nodes. */
  private Optional<String> kindFor(Situation situation) {
    String fault = situation.fault();
    List<String> same =
        subject.kinds.stream().filter(it -> Situation.faultOf(it).equals(fault)).toList();
    Stream<String> ofLeader = ofLeader(fault);
    Stream<String> own =
        same.stream()
            .filter(
                it -> !FaultKind.named(it).hitsLeader() && !it.equals(FaultKind.KILL_ALL.word()))
            .sorted(Comparator.comparing(it -> !it.equals(fault)));
    Stream<String> usable =
        switch (situation.reach()) {
          case OWN -> situation.place() == Place.FOLLOWER ? own : Stream.concat(own, ofLeader);
          case LEADER -> subject.ranked ? ofLeader : Stream.empty();
          case ALL ->
              same.stream()
                  .filter(it ->
                      it.equals(POWER_LOSS.word())
                          ? subject.blackouts
                          : it.equals(FaultKind.KILL_ALL.word()) && subject.nodes > 1);
        };
    return usable.findFirst();
  }

  private Stream<String> ofLeader(String fault) {
    return subject.kinds.stream()
        .filter(it -> Situation.faultOf(it).equals(fault) && FaultKind.named(it).hitsLeader());
  }

  /** Whether a fault of this kind has done all its work when it is proven. */
  public static boolean isInstant(FaultKind kind) {
    return INSTANT.contains(kind);
  }
}
