package dev.assay.nemesis;

import dev.assay.core.plan.Plan;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fits a run's fault timing, fault kinds and time limit to each other and to the system. {@code
 * asked} is the user's timing; with {@code limitGiven}, the limit is the user's and must not grow.
 */
public record FaultFit(FaultPolicy asked, boolean limitGiven) {
  /** Keeps the time limit and requests no timing. */
  public static final FaultFit NONE = new FaultFit(FaultPolicy.DEFAULT, true);

  private static final TimeRange DURATION = new TimeRange(1_000, 5_000);
  private static final TimeRange INTERVAL = new TimeRange(1_000, 3_000);

  /** Leaves restarted nodes time to fetch their data. */
  private static final TimeRange CATCH_UP = new TimeRange(3_000, 6_000);

  private static final int LEAST_TURNS = 3;
  private static final long MILLIS_PER_CALM_KIND = 10_000;

  private static final String NO_DATA =
      "the system keeps no data across restarts, so a fault restarts at most a minority of the"
          + " nodes, and begins only when all nodes are serving";

  /** The defaults of a system with this failover time: faults outlast it by 10 to 50 %. */
  public static FaultPolicy usual(long failoverMillis, boolean keepsData) {
    if (failoverMillis <= DURATION.mostMillis()) {
      return keepsData ? FaultPolicy.DEFAULT : new FaultPolicy(DURATION, CATCH_UP, false);
    }
    long millis = Math.min(failoverMillis, TimeRange.LONGEST_MILLIS / 2);
    long pause = Math.max(wholeSeconds(millis / 5), keepsData ? 0 : CATCH_UP.leastMillis());
    return new FaultPolicy(
        new TimeRange(wholeSeconds(millis * 11 / 10), wholeSeconds(millis * 3 / 2)),
        new TimeRange(pause, 2 * pause),
        keepsData);
  }

  /**
   * The run with its policy, its time limit, and the kinds that it has time for. Default times that
   * do not fit a given limit are dropped.
   *
   * @param words kinds and groups, as the user named them
   * @param usual the system's defaults
   * @throws IllegalArgumentException if the given times do not fit the given limit
   */
  public RunSpec applied(RunSpec spec, List<String> words, FaultPolicy usual) {
    RunSpec timed = timed(spec, words, usual);
    Duration limit = Duration.ofMillis(timed.timeLimitMillis());
    return timed.faultPolicy().paced()
        ? timed
        : timed.withFaults(
            Shortlist.withKill(
                words, spec.faults(), Shortlist.of(words, spec.faults(), limit, spec.seed())));
  }

  /** Like {@link #applied}, but a run without fault timing keeps all its kinds. */
  public RunSpec timed(RunSpec spec, List<String> words, FaultPolicy usual) {
    FaultPolicy policy =
        asked
            .over(
                suitedTo(spec, usual).over(new FaultPolicy(DURATION, INTERVAL, usual.keepsData())))
            .steadyIf(spec.faultPolicy().steady());
    long limit = spec.timeLimitMillis();
    boolean paced = (asked.paced() || usual.paced()) && !spec.faults().isEmpty();
    int named = Shortlist.named(words, spec.faults()).size();
    long ample = ample(policy, spec, named);
    if (paced && !limitGiven) {
      limit = Math.max(limit, ample);
    }
    long room = limit - RandomPlan.reservedMillis(spec, policy);
    if (paced && room >= Math.max(1, named) * RandomPlan.leastTurnMillis(policy)) {
      int turns = Math.clamp(room / meanTurn(policy), 1, spec.faults().size());
      List<String> kinds = Shortlist.of(words, spec.faults(), turns, spec.seed());
      // With given times, a seed keeps its plan.
      kinds = asked.paced() ? kinds : Shortlist.withKill(words, spec.faults(), kinds);
      return spec.withFaultPolicy(policy).withTimeLimitMillis(limit).withFaults(kinds);
    }
    if (paced && asked.paced()) {
      throw new IllegalArgumentException(noRoom(policy, spec, named));
    }
    return spec.withFaultPolicy(
        new FaultPolicy(TimeRange.NONE, TimeRange.NONE, usual.keepsData())
            .steadyIf(policy.steady()));
  }

  /**
   * Most power losses leave no quorum, so a slow system needs its failover time after them, and not
   * during them.
   */
  private FaultPolicy suitedTo(RunSpec spec, FaultPolicy usual) {
    return !asked.paced()
            && usual.keepsData()
            && spec.faults().equals(List.of(FaultKind.POWER_LOSS.word()))
        ? new FaultPolicy(usual.interval(), usual.duration(), true).steadyIf(usual.steady())
        : usual;
  }

  /**
   * The run with the fewer kinds that its timed plan has time for after stretches. If the system
   * keeps no data, only that plan restarts nodes, so one of the kinds does so if possible.
   */
  public static RunSpec afterStretches(RunSpec spec, List<String> words, List<String> possible) {
    List<String> named = Shortlist.named(words, spec.faults());
    int turns = named.size() + (int) (spec.timeLimitMillis() / MILLIS_PER_CALM_KIND);
    List<String> timed =
        Shortlist.withKill(words, possible, Shortlist.of(words, spec.faults(), turns, spec.seed()));
    List<String> restarts =
        possible.stream()
            .filter(kind -> FaultKind.named(kind).has(FaultKind.Trait.RESTARTS))
            .toList();
    if (spec.faultPolicy().keepsData() || !Collections.disjoint(timed, restarts)) {
      return spec.withFaults(timed);
    }
    List<String> restart = Shortlist.of(List.of(), restarts, 1, spec.seed());
    List<String> wanted = Stream.concat(named.stream(), restart.stream()).toList();
    List<String> among = Stream.concat(timed.stream(), restart.stream()).toList();
    return spec.withFaults(
        timed.size() > named.size()
            ? Shortlist.of(wanted, among, timed.size(), spec.seed())
            : timed);
  }

  /** A schedule sets its own times and targets. */
  private static boolean isDrawn(RunDescription run) {
    return !ActionNames.without(run.spec().faults()).isEmpty() && !Plan.of(run.plan()).isSchedule();
  }

  /** The warning for a run whose faults are too short for a failover. */
  public static Optional<String> shortening(RunDescription run, FaultPolicy usual) {
    FaultPolicy policy = run.spec().faultPolicy();
    boolean slow = usual.duration().leastMillis() > DURATION.mostMillis();
    if (!slow || !policy.swarm().isEmpty() || policy.paced() || !isDrawn(run)) {
      return Optional.empty();
    }
    int named = Shortlist.named(run.faultWords(), run.spec().faults()).size();
    return Optional.of(
        "faults were shortened and may end before the system fails over: "
            + noRoom(usual, run.spec(), named));
  }

  /** Notes on a run's faults to print before it starts, one line each. */
  public static List<String> notes(RunDescription run) {
    RunSpec spec = run.spec();
    FaultPolicy policy = spec.faultPolicy();
    List<String> notes = new ArrayList<>();
    if (!policy.swarm().isEmpty()) {
      return policy.keepsData() ? List.of() : List.of(NO_DATA);
    }
    if (policy.paced()) {
      notes.add(
          "each fault lasts %s, with %s between faults; the run lasts %s"
              .formatted(
                  policy.duration(), policy.interval(), TimeRange.text(spec.timeLimitMillis())));
    }
    if (!policy.keepsData() && isDrawn(run)) {
      notes.add(NO_DATA);
    }
    long flapping =
        run.plan().stream()
            .filter(fault -> fault.parameters().containsKey(Parameters.FLAP_MILLIS))
            .count();
    if (flapping > 0) {
      notes.add(
          "flapping: %d of the %d planned faults (their links are alternately healed and cut)"
              .formatted(flapping, run.plan().size()));
    }
    return notes;
  }

  private static String noRoom(FaultPolicy policy, RunSpec spec, int named) {
    return "a run of %s is too short for %s lasting %s, spaced %s apart: use --time-limit %s"
        .formatted(
            TimeRange.text(spec.timeLimitMillis()),
            named > 1 ? named + " faults" : "a fault",
            policy.duration(),
            policy.interval(),
            TimeRange.text(ample(policy, spec, named)));
  }

  /** A time limit with room for each named kind, and for at least a few faults. */
  private static long ample(FaultPolicy policy, RunSpec spec, int named) {
    return wholeSeconds(Math.max(LEAST_TURNS, named) * meanTurn(policy))
        + RandomPlan.reservedMillis(spec, policy);
  }

  private static long meanTurn(FaultPolicy policy) {
    long most = policy.duration().mostMillis() + policy.interval().mostMillis();
    return Math.ceilDiv(RandomPlan.leastTurnMillis(policy) + most, 2);
  }

  private static long wholeSeconds(long millis) {
    return Math.ceilDiv(millis, 1_000) * 1_000;
  }
}
