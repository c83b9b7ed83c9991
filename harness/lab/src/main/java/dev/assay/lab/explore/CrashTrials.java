package dev.assay.lab.explore;

import dev.assay.lab.Shard;
import dev.assay.lab.explore.Coverage.Reachable;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.report.suite.ExploreTable;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Proposes live crashes. Each has features, such as "a kill at this call" or "an I/O error on this
 * file in this phase", and the next crash is the one whose features were tried least. So the search
 * covers each call and each phase once before it tries their combinations.
 */
final class CrashTrials implements TrialSource {
  /** Extra cost for a point that only a crash has revealed, and for a repeated call. */
  private static final double DEEPER = 3;

  /** Extra cost for a point per trial that missed it, and for a call that produced a finding. */
  private static final int FRUITLESS = 4;

  /** Extra cost for a crash during the first start, when there is no data to lose. */
  private static final double EMPTY = 0.5;

  /** A crash that costs more than this resembles one that was already tried. */
  private static final double FAMILIAR = 6;

  /** At most this many crashes precede the end of learning. */
  private static final int MOST_EARLY = 3;

  private final Target target;
  private final Shard shard;
  private final Coverage coverage;
  private final StateTrials states;
  private final LearningTrials learning;
  private final Map<Feature, Integer> uses = new HashMap<>();
  private final Map<String, Integer> misses = new HashMap<>();
  private final Map<String, Status> results = new HashMap<>();
  private boolean hadStretches;
  private int running;
  private double lastCost;

  /** What two crashes of one kind may have in common. */
  private enum Likeness {
    POINT(1_000),
    CALL_AND_PREVIOUS(1.5),
    FILE_AND_CONTEXT(3),
    CALL(1.5),
    PHASE_AND_ROLE(0.3),
    /** {@link Crash#cost} prices this one. */
    KIND(0);

    /** The cost per earlier crash with this likeness. */
    private final double cost;

    Likeness(double cost) {
      this.cost = cost;
    }

    Feature of(CrashAim aim) {
      CrashPoint point = aim.point();
      String call = point.event().isEmpty() ? "end of " + point.phase() : point.event();
      List<String> values =
          switch (this) {
            case POINT -> List.of(point.key());
            case CALL_AND_PREVIOUS -> List.of(call, point.previous());
            case FILE_AND_CONTEXT -> List.of(point.file(), point.context());
            case CALL -> List.of(call);
            case PHASE_AND_ROLE -> List.of(point.phase(), point.role());
            case KIND -> List.of();
          };
      return new Feature(aim.crash(), this, values);
    }
  }

  private record Feature(Crash crash, Likeness likeness, List<String> values) {}

  CrashTrials(
      Target target, Shard shard, Coverage coverage, StateTrials states, LearningTrials learning) {
    this.target = target;
    this.shard = shard;
    this.coverage = coverage;
    this.states = states;
    this.learning = learning;
  }

  /** Whether the latest proposal resembled no tried crash. */
  boolean inFirstPass() {
    return lastCost <= FAMILIAR;
  }

  /**
   * Stretches leave a short search little time. But a valid result needs one crash point, and
   * nothing else tries a failed write-back.
   */
  @Override
  public boolean isUrgent(Turn turn) {
    boolean lacksPoint =
        !states.isOn() && results.size() < MOST_EARLY && !results.containsValue(Status.VALID);
    return hadStretches && running == 0 && (lacksPoint || canFailFirstWriteBack(turn));
  }

  private boolean canFailFirstWriteBack(Turn turn) {
    for (Reachable each : coverage.points()) {
      CrashAim aim = new CrashAim(Crash.FAILED_WRITE_BACK, each.point());
      if (lacksFailedWriteBack(aim)
          && isLive(each, aim.crash(), turn.omission())
          && isMine(each, aim)) {
        return true;
      }
    }
    return false;
  }

  /** The cheapest crash; null once every crash of this shard was tried twice. */
  @Override
  public @Nullable Job next(Turn turn) {
    if (!learning.isDone() && !isUrgent(turn)) {
      return null;
    }
    Reachable best = null;
    Crash how = Crash.KILL;
    lastCost = Double.MAX_VALUE;
    for (Reachable each : coverage.points()) {
      for (Crash crash : Crash.values()) {
        CrashAim aim = new CrashAim(crash, each.point());
        if (isLive(each, crash, turn.omission())
            && uses(Likeness.POINT, aim) < 2
            && isMine(each, aim)) {
          double cost = cost(aim) + (each.basic() ? 0 : DEEPER) + turn.random().nextDouble();
          if (cost < lastCost) {
            lastCost = cost;
            best = each;
            how = crash;
          }
        }
      }
    }
    if (best == null) {
      return null;
    }
    Script script = how.at(best.point(), best.script(), target, turn.random());
    return new Job(Purpose.CRASH, script, 0, false, null, new CrashAim(how, best.point()));
  }

  private int uses(Likeness likeness, CrashAim aim) {
    return uses.getOrDefault(likeness.of(aim), 0);
  }

  private double cost(CrashAim aim) {
    CrashPoint point = aim.point();
    double cost =
        aim.crash().cost(point, uses(Likeness.KIND, aim))
            + (point.phase().equals(Scenarios.FIRST_START) ? EMPTY : 0)
            + (point.repeated() ? DEEPER : 0)
            + (isComputed(point, aim.crash()) ? FAMILIAR : 0)
            - (lacksFailedWriteBack(aim) ? Likeness.POINT.cost : 0)
            - (lacksKill(aim) ? Likeness.POINT.cost / 2 : 0)
            + misses.getOrDefault(point.key(), 0);
    for (Likeness likeness : Likeness.values()) {
      cost += likeness.cost * uses(likeness, aim);
    }
    return cost;
  }

  /** Computed states replace the crashes of all nodes, and those of a single-node cluster. */
  private boolean isLive(Reachable each, Crash crash, Omission omission) {
    return !each.script().steps().isEmpty()
        && crash.fits(each.point(), target)
        && omission.allows(crash, each.point())
        && omission.allows(each.script())
        && !(isComputed(each.point(), crash)
            && (crash == Crash.BLACKOUT || target.place().nodes() == 1));
  }

  private boolean isComputed(CrashPoint point, Crash crash) {
    return (crash == Crash.POWER_LOSS
            || crash == Crash.BLACKOUT
            || (crash == Crash.KILL && states.coversKills()))
        && states.covers(point.key());
  }

  /** A first kill at a point without a state precedes other crashes, in three trials of four. */
  private boolean lacksKill(CrashAim aim) {
    return aim.crash() == Crash.KILL
        && states.isOn()
        && !states.covers(aim.point().key())
        && 4 * uses(Likeness.KIND, aim) <= 3 * results.size();
  }

  /** No computed state stands for this crash, so it comes first, once. */
  private boolean lacksFailedWriteBack(CrashAim aim) {
    return aim.crash() == Crash.FAILED_WRITE_BACK && uses(Likeness.KIND, aim) == 0;
  }

  /** Basic points are divided among the shards. A deeper one belongs to the shard that found it. */
  private boolean isMine(Reachable each, CrashAim aim) {
    return !each.basic() || Math.floorMod(aim.key().hashCode(), shard.parts()) == shard.index() - 1;
  }

  @Override
  public void started(Job job) {
    hadStretches |= job.purpose() == Purpose.STRETCH;
    if (job.aim() != null) {
      running++;
      for (Likeness likeness : Likeness.values()) {
        uses.merge(likeness.of(job.aim()), 1, Integer::sum);
      }
    }
  }

  @Override
  public void ended(Outcome outcome) {
    CrashAim aim = outcome.job().aim();
    if (aim == null) {
      return;
    }
    running--;
    Status status = outcome.status();
    if (status == Status.INVALID) {
      uses.merge(Likeness.CALL_AND_PREVIOUS.of(aim), FRUITLESS, Integer::sum);
      uses.merge(Likeness.KIND.of(aim), 1, Integer::sum);
    } else if (!outcome.proven()) {
      misses.merge(aim.point().key(), FRUITLESS, Integer::sum);
      status = Status.NOT_RUN;
    }
    results.merge(
        aim.key(),
        status,
        (one, other) -> one == Status.INVALID || other == Status.NOT_RUN ? one : other);
  }

  /** All points, with the result of each crash there; none if the system keeps no data. */
  List<ExploreTable.Point> table() {
    List<ExploreTable.Point> rows = new ArrayList<>();
    for (Reachable each : target.keepsData() ? coverage.points() : List.<Reachable>of()) {
      CrashPoint point = each.point();
      Map<String, Status> tried = new TreeMap<>(states.results(point.key()));
      for (Crash crash : Crash.values()) {
        Optional.ofNullable(results.get(new CrashAim(crash, point).key()))
            .ifPresent(status -> tried.put(crash.word, status));
      }
      rows.add(
          new ExploreTable.Point(
              point.phase(), point.role(), point.event(), point.previous(), tried));
    }
    return rows;
  }
}
