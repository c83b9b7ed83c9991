package dev.assay.search.crash;

import dev.assay.batch.Shard;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.Status;
import dev.assay.search.crash.Corpus.Reachable;
import dev.assay.search.trial.Crash;
import dev.assay.search.trial.CrashAim;
import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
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
public final class CrashTrials implements Generator {
  /** Extra cost for a point that only a crash has revealed, and for a repeated call. */
  private static final double DEEPER = 3;

  /** Extra cost for a point per trial that missed it, and for a call that produced a finding. */
  private static final int FRUITLESS = 4;

  /** Extra cost for a crash during the first start, when there is no data to lose. */
  private static final double EMPTY = 0.5;

  /** Extra cost for a crash that a computed state stands for. */
  private static final double COMPUTED = 6;

  private final Target target;
  private final Shard shard;
  private final Corpus corpus;
  private final StateTrials states;
  private final LearningTrials learning;

  private final Map<Feature, Integer> uses = new HashMap<>();
  private final Map<String, Integer> misses = new HashMap<>();
  private final Map<String, Status> results = new HashMap<>();
  private boolean hadStretches;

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

  public CrashTrials(
      Target target, Shard shard, Corpus corpus, StateTrials states, LearningTrials learning) {
    this.learning = learning;
    this.target = target;
    this.shard = shard;
    this.corpus = corpus;
    this.states = states;
  }

  /** The cheapest crash; null once every crash of this shard was tried twice. */
  @Override
  public @Nullable Job next(Turn turn) {
    // Stretches leave a short search no time to finish learning, and its verdict needs a crash.
    if (!learning.isDone() && !hadStretches) {
      return null;
    }
    Reachable best = null;
    Crash how = Crash.KILL;
    double least = Double.MAX_VALUE;
    for (Reachable each : corpus.points()) {
      for (Crash crash : Crash.values()) {
        CrashAim aim = new CrashAim(crash, each.point());
        if (isLive(each, crash, turn.omission())
            && uses(Likeness.POINT, aim) < 2
            && isMine(each, aim)) {
          double cost = cost(aim) + (each.basic() ? 0 : DEEPER) + turn.random().nextDouble();
          if (cost < least) {
            least = cost;
            best = each;
            how = crash;
          }
        }
      }
    }
    if (best == null) {
      return null;
    }
    Target allowed = turn.omission().from(target);
    Trial trial = new CrashMutator(how, best.point(), allowed, turn.random()).mutate(best.trial());
    return new Job(Purpose.CRASH, trial, 0, false, null, new CrashAim(how, best.point()));
  }

  private int uses(Likeness likeness, CrashAim aim) {
    return uses.getOrDefault(likeness.of(aim), 0);
  }

  private double cost(CrashAim aim) {
    CrashPoint point = aim.point();
    double cost =
        aim.crash().cost(point, uses(Likeness.KIND, aim))
            + (point.phase().equals(Phases.FIRST_START) ? EMPTY : 0)
            + (point.repeated() ? DEEPER : 0)
            + (isComputed(point, aim.crash()) ? COMPUTED : 0)
            - (lacksDamage(aim) ? DEEPER : 0)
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
    return !each.trial().steps().isEmpty()
        && crash.fits(each.point(), target)
        && omission.allows(crash, each.point())
        && omission.allows(each.trial())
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

  /** No other generator damages files, so each such fault comes early, once. */
  private boolean lacksDamage(CrashAim aim) {
    return (aim.crash() == Crash.BIT_FLIP || aim.crash() == Crash.TRUNCATION)
        && uses(Likeness.KIND, aim) == 0;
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
    hadStretches |= !job.trial().stretches().isEmpty();

    if (job.aim() != null) {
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

  /** All points, with the result of each crash there; none if the search tries no crashes. */
  public List<SearchSummary.Point> table() {
    List<SearchSummary.Point> rows = new ArrayList<>();
    for (Reachable each : target.triesCrashes() ? corpus.points() : List.<Reachable>of()) {
      CrashPoint point = each.point();
      Map<String, Status> tried = new TreeMap<>(states.results(point.key()));
      for (Crash crash : Crash.values()) {
        Optional.ofNullable(results.get(new CrashAim(crash, point).key()))
            .ifPresent(status -> tried.put(crash.word(), status));
      }
      rows.add(
          new SearchSummary.Point(
              point.phase(), point.role(), point.event(), point.previous(), tried));
    }
    return rows;
  }
}
