package dev.assay.engine.cover;

import dev.assay.checker.lease.Habit;
import dev.assay.checker.situation.Situation;
import dev.assay.checker.situation.Situation.Length;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Reach;
import dev.assay.checker.situation.Situation.Who;
import dev.assay.checker.situation.SituationTable;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Amid;
import dev.assay.core.plan.ClientRole;
import dev.assay.core.plan.Consequence;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Serving;
import dev.assay.core.run.StartDate;
import dev.assay.engine.FaultSchedule;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.workloads.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Writes the steps that bring situations about, and end when their consequences have been seen. */
final class SituationSteps {
  /** Shorter than an election of any server that we know. */
  private static final long BRIEF_MILLIS = 40;

  /** The length of a fault that has no consequence to wait for. */
  private static final long USUAL_MILLIS = 1_000;

  /** The time in which a node without a disk must have copied the others' data. */
  private static final long REFILL_MILLIS = 3_000;

  /** Far beyond any lease, and so seen by whatever compares it with the wall clock. */
  private static final long JUMP_MILLIS = 3_600_000;

  /** The clients work for this long before the first step, and after the last. */
  private static final long LEAD_MILLIS = 200;

  /** The first holders keep their locks without a fault, as only then is a loss a violation. */
  private static final int CALM_LEASES = 2;

  /** About how long a failover and the recovery from it take. */
  private static final long FAILOVER_MILLIS = 3_000;

  /** The time without faults in which the clients show their habits, such as a quiet period. */
  private static final int HABIT_LEASES = 16;

  private static final int STALLS = 4;

  private static final long MILLI = 1_000_000;
  private static final long STEP_MILLIS = PlanCodec.STEP_NANOS / MILLI;

  private final CoverScope scope;
  private final RandomGenerator random;
  private final int locks;
  private final SortedMap<Integer, PlannedFault> healed = new TreeMap<>();
  private long clockMillis = LEAD_MILLIS;
  private int begun;
  private int deposals;
  private long waitMillis;

  private SituationSteps(CoverScope scope, String workload, int clients, RandomGenerator random) {
    this.scope = scope;
    // A fault of a shared program hits several locks by itself.
    boolean shared = scope.traits().extras(workload).contains(Habit.SHARING.word());
    this.locks = shared ? 1 : Workloads.of(workload).map(it -> it.locks(clients)).orElse(1);
    this.random = random;
  }

  /** The run of these rows. Those that hit a client come first, on all locks at once. */
  static CoverRun run(
      CoverScope scope, String workload, int clients, List<Row> rows, RandomGenerator random) {
    var steps = new SituationSteps(scope, workload, clients, random);
    boolean renews = scope.traits().hasHolders(workload) && !scope.traits().lease().builtIn();
    if (renews && rows.getFirst().tier() == Tier.REQUIRED) {
      steps.clockMillis += CALM_LEASES * steps.lease();
    }
    List<Row> together = new ArrayList<>();
    for (Row row : rows.stream().filter(SituationSteps::needsOnlyOneLock).toList()) {
      together.add(row);
      // A short fault cannot wait for the next client.
      if (together.size() == steps.locks || row.situation().length() == Length.SHORT) {
        steps.atOnce(together);
        together.clear();
      }
    }
    steps.atOnce(together);
    rows.stream()
        .filter(row -> !needsOnlyOneLock(row) && !row.kinds().isEmpty())
        .forEach(steps::add);
    if (rows.stream().anyMatch(row -> row.kinds().isEmpty())) {
      steps.clockMillis += HABIT_LEASES * steps.lease();
    }
    return new CoverRun(
        scope,
        workload,
        clients,
        List.copyOf(rows),
        List.copyOf(steps.healed.values()),
        steps.clockMillis + LEAD_MILLIS,
        steps.waitMillis);
  }

  private static boolean needsOnlyOneLock(Row row) {
    Situation situation = row.situation();
    return situation.hitsClient() && situation.who() != Who.CLIENT && row.firstKind().isEmpty();
  }

  /** The last fault is healed first, because a heal waits for the latest fault's consequence. */
  private void atOnce(List<Row> rows) {
    List<PlannedFault> faults = new ArrayList<>();
    for (Row row : rows) {
      faults.add(faults.isEmpty() ? begin(row) : begin(row, Consequence.RECOVER));
    }
    if (!rows.isEmpty()) {
      last(rows.getLast());
      faults.reversed().forEach(this::heal);
    }
  }

  private void add(Row row) {
    switch (row.situation().beneath()) {
      case "" -> IntStream.range(0, times(row)).forEach(_ -> single(row));
      case Situation.RECOVERY -> {
        single(removal(row, Place.LEADER), Serving.REJOIN);
        single(row, Consequence.RECOVER, Amid.NAME);
      }
      case Situation.RETURN -> {
        // Among the first leader and these successors, some node leads twice.
        for (; deposals < scope.place().nodes(); deposals++) {
          single(removal(row, Place.LEADER));
        }
        single(row);
      }
      case Situation.ORPHAN -> orphan(row);
      case Situation.LAG -> handOver(removal(row, Place.FOLLOWER), row);
      case Situation.SUCCESSION -> handOver(removal(row, Place.LEADER), row);
      default -> {
        PlannedFault lasting = beneath(FaultKind.named(row.firstKind()));
        single(row);
        heal(lasting);
      }
    }
  }

  /** Only a session that stays away from a stalled leader can show that it was ended early. */
  private int times(Row row) {
    boolean cheap = scope.place().cluster().equals(StartDate.CLUSTER);
    return cheap && row.situation().stallsSessions() ? STALLS : 1;
  }

  /** The first node stays out until the others have written, and the leader is removed. */
  private void handOver(Row first, Row second) {
    PlannedFault earlier = begin(first, Consequence.OUTLAST);
    last(first);
    PlannedFault later = begin(second);
    heal(earlier);
    end(second, later);
  }

  /** The holder stays dead until the node is back, and its lock must then be granted. */
  private void orphan(Row pair) {
    String kind = pair.firstKind();
    var killing =
        new Situation(
            pair.situation().job(), Who.HOLDER, Place.ANY, Reach.OWN, kind, Length.ANY, "");
    PlannedFault dead = begin(new Row(killing, pair.tier(), kind));
    single(pair, Consequence.RECOVER, Amid.NAME);
    heal(dead);
  }

  /** The first fault of a pair removes a node until the others have written. */
  private static Row removal(Row pair, Place place) {
    String kind = pair.firstKind();
    return new Row(
        new Situation(pair.situation().job(), Who.CLIENT, place, Reach.OWN, kind, Length.LONG, ""),
        pair.tier(),
        kind);
  }

  private PlannedFault beneath(FaultKind kind) {
    PlannedFault fault =
        inject(kind.word(), figures(kind, false)).with(Consequence.RECOVER, patienceMillis());
    Place place = scope.traits().namesLeader() ? Place.LEADER : Place.ANY;
    return kind.hitsClient()
        ? fault.with(PlanCodec.ROLES, List.of(ClientRole.ALL.word()))
        : fault.with(Amid.NAME, new Amid(Who.CLIENT, place).text());
  }

  private void single(Row row, String... skipped) {
    end(row, begin(row, skipped));
  }

  /** {@code skipped} names the waits that the fault does without. */
  private PlannedFault begin(Row row, String... skipped) {
    Situation situation = row.situation();
    FaultKind kind = FaultKind.named(row.kind());
    boolean outlasts = situation.length() == Length.LONG;
    Map<String, Object> parameters = figures(kind, outlasts && situation.isOfLease());
    parameters.put(Consequence.RECOVER, patienceMillis());
    parameters.put(Amid.NAME, new Amid(situation.who(), situation.place()).text());
    List<String> roles = roles(row, kind);
    if (!roles.isEmpty()) {
      parameters.put(PlanCodec.ROLES, roles);
    }
    if (situation.beneath().equals(Habit.POOL.word())) {
      parameters.put(Habit.ONE_CONNECTION, true);
    }
    if (outlasts) {
      parameters.put(Consequence.OUTLAST, patienceMillis());
    }
    // A restart that may have lost data is complete before the next fault comes.
    if (restarts(row)) {
      parameters.put(Serving.REJOIN, scope.place().nodeNames());
    }
    parameters.keySet().removeAll(List.of(skipped));
    return inject(row.kind(), parameters);
  }

  private static boolean restarts(Row row) {
    return FaultKind.named(row.kind()).has(FaultKind.Trait.RESTARTS)
        && QualifiedName.isUnqualified(row.kind());
  }

  /** Lets the time pass for which the row's fault lasts at least. */
  private void last(Row row) {
    clockMillis += leastMillis(row.situation(), FaultKind.named(row.kind()));
    waitMillis += row.situation().hitsClient() ? lease() : FAILOVER_MILLIS;
    waitMillis += row.situation().isOfLease() ? lease() : 0;
  }

  private void end(Row row, PlannedFault fault) {
    last(row);
    heal(fault);
    clockMillis += restarts(row) && !scope.keepsData() ? REFILL_MILLIS : 0;
  }

  private PlannedFault inject(String kind, Map<String, Object> parameters) {
    var fault = new PlannedFault(++begun, kind, clockMillis * MILLI, 0, parameters);
    clockMillis += STEP_MILLIS;
    return fault;
  }

  private void heal(PlannedFault fault) {
    long nanos = clockMillis * MILLI - fault.atNanos();
    healed.put(
        fault.id(),
        new PlannedFault(fault.id(), fault.kind(), fault.atNanos(), nanos, fault.parameters()));
    clockMillis += STEP_MILLIS;
  }

  /** Empty for the node that the step's condition finds. */
  private List<String> roles(Row row, FaultKind kind) {
    String group = QualifiedName.parse(row.kind()).group();
    if (kind.hitsClient()) {
      return List.of(ClientRole.CLIENT.word());
    }
    if (!group.isEmpty()) {
      return List.of(new QualifiedName(group, "n1").toString());
    }
    boolean blackout = row.situation().reach() == Reach.ALL && kind == FaultKind.POWER_LOSS;
    return blackout ? scope.place().nodeNames() : List.of();
  }

  private long leastMillis(Situation situation, FaultKind kind) {
    if (SituationTable.isInstant(kind)) {
      return BRIEF_MILLIS;
    }
    return switch (situation.length()) {
      case SHORT -> situation.isOfLease() ? lease() * 3 / 5 : BRIEF_MILLIS;
      case LONG -> situation.isOfLease() && kind != FaultKind.DISK_SLOW ? lease() : BRIEF_MILLIS;
      case ANY -> situation.reach() == Reach.ALL ? BRIEF_MILLIS : USUAL_MILLIS;
    };
  }

  /** A delay that is meant to outlast the lease does so for each reply or sync. */
  private Map<String, Object> figures(FaultKind kind, boolean beyondLease) {
    Map<String, Object> figures = new TreeMap<>(FaultSchedule.figures(kind, random));
    switch (kind) {
      case CLIENT_DELAY -> figures.put("delayMillis", beyondLease ? lease() * 5 / 4 : lease() / 4);
      case DISK_SLOW ->
          figures.compute("syncMillis", (_, drawn) -> beyondLease ? lease() * 3 / 2 : drawn);
      case CLOCK_JUMP, CLIENT_CLOCK_JUMP ->
          figures.put("offsetMillis", random.nextBoolean() ? JUMP_MILLIS : -JUMP_MILLIS);
      case POWER_LOSS -> figures.put(FaultAction.SUDDEN, true);
      default -> {}
    }
    return figures;
  }

  private long lease() {
    return scope.traits().lease().nanosOrOfSession() / MILLI;
  }

  /** Outlasts the checkers' deadlines, so that a missing consequence becomes a violation. */
  private long patienceMillis() {
    long notice = scope.traits().lease().noticeNanos() / MILLI;
    return scope.traits().recoveryMillis() + 5 * scope.traits().lease().millis() + notice;
  }
}
