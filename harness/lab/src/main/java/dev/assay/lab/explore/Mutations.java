package dev.assay.lab.explore;

import static dev.assay.checker.fault.FaultKind.Track.CLOCK;
import static dev.assay.checker.fault.FaultKind.Track.DISK;
import static dev.assay.checker.fault.FaultKind.Track.NETWORK;
import static dev.assay.checker.fault.FaultKind.Track.PROCESS;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.FaultKind.Track;
import dev.assay.core.plan.Serving;
import dev.assay.core.plan.WithNext;
import dev.assay.engine.FaultSchedule;
import dev.assay.lab.explore.Script.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Random scripts, and variations of scripts that reached something new.
 *
 * @param outageMillis a time that outlasts a leader election
 * @param ignored whether the server appears to ignore a kind of clock fault
 * @param uses how often a workload was run with a kind of fault, by {@link #pair}
 */
record Mutations(
    Target target,
    long outageMillis,
    Predicate<String> ignored,
    ToIntFunction<String> uses,
    RandomGenerator random) {
  /** The faults of a mix. Those that restart no node are cheap, so there are more of them. */
  private static final List<Track> MIX =
      List.of(NETWORK, NETWORK, NETWORK, CLOCK, PROCESS, PROCESS, DISK);

  /** Where elections are slow, a mix has only as many outages as fit into this time. */
  private static final long MOST_OUTAGE_MILLIS = 15_000;

  /** The length of a fault that need not outlast an election. */
  private static final long BRIEF_MILLIS = 1_200;

  /** These need steps around them, which {@link Scenarios} and {@link Crash} provide. */
  private static final List<FaultKind> UNMIXED =
      List.of(FaultKind.CORE, FaultKind.MEMBERSHIP, FaultKind.BIT_FLIP, FaultKind.TRUNCATE);

  /** Longer scripts are not extended, nor searched for crash points. */
  static final int MOST_STEPS = 30;

  static String pair(String workload, String kind) {
    return workload + " with " + kind;
  }

  /** Draws random parameters for the last step's fault. */
  static Script withFigures(Script script, FaultKind kind, RandomGenerator random) {
    Script drawn = script;
    for (Map.Entry<String, Object> figure : FaultSchedule.figures(kind, random).entrySet()) {
      drawn = drawn.set(figure.getKey(), figure.getValue());
    }
    return drawn;
  }

  /** A sequence of faults, of the kinds that were tried least with the workload. */
  Script mixed(String workload) {
    Script script =
        new Script(workload, random.nextBoolean(), false, List.of())
            .work(2 * Scenarios.WORK_MILLIS);
    long outages = 0;
    for (Track track : shuffled(MIX)) {
      FaultKind kind = leastUsed(script, track).orElse(null);
      boolean brief = kind != null && kind.effect() == FaultKind.Effect.WEAKENS;
      if (kind != null && (brief || outages < MOST_OUTAGE_MILLIS)) {
        outages += brief ? 0 : outageMillis;
        script =
            begin(script, kind)
                .work(brief ? BRIEF_MILLIS : outageMillis)
                .end()
                .set(Serving.REJOIN, target.roles(false))
                .work(Scenarios.WORK_MILLIS);
      }
    }
    return script;
  }

  /** Skips kinds that the script has. On a tie, prefers a kind that always hits the leader. */
  private Optional<FaultKind> leastUsed(Script script, Track track) {
    return shuffled(List.of(FaultKind.values())).stream()
        .filter(kind -> kind.track() == track && target.can(kind) && !kind.rolls())
        .filter(kind -> !UNMIXED.contains(kind) && !script.kinds().contains(kind.word()))
        .filter(kind -> track != CLOCK || !ignored.test(kind.word()))
        .filter(kind -> target.keepsData() || !kind.has(FaultKind.Trait.RESTARTS))
        .min(
            Comparator.comparingInt(
                    (FaultKind kind) -> uses.applyAsInt(pair(script.workload(), kind.word())))
                .thenComparing(kind -> !kind.hitsLeader() && kind != FaultKind.CLOCK_JUMP));
  }

  /**
   * Aims at the first leader half of the time. A clock jump hits all nodes, including any leader.
   */
  private Script begin(Script script, FaultKind kind) {
    List<String> roles = target.roles(false);
    List<String> hit = List.of(random.nextBoolean() ? roles.getFirst() : any(roles));
    if (kind.hitsLeader() || kind == FaultKind.KILL_ALL) {
      hit = List.of();
    } else if (kind == FaultKind.POWER_LOSS || kind.track() == CLOCK) {
      hit = random.nextBoolean() || kind == FaultKind.CLOCK_JUMP ? roles : hit;
    }
    return withFigures(script.begin(kind.word(), hit), kind, random);
  }

  /** Changes the workload, overlays a network or clock fault, or appends a scenario. */
  Script vary(Script script) {
    int way = script.duringStart() || script.steps().size() > MOST_STEPS ? 0 : random.nextInt(3);
    boolean healthy =
        script.faults().stream().noneMatch(fault -> fault.parameters().containsKey("restart"));
    if (way == 0 || !healthy) {
      return script.withWorkload(any(target.workloads()));
    }
    Scenarios scenarios = new Scenarios(target, shuffled(target.roles(false)));
    Optional<FaultKind> kind = leastUsed(script, random.nextBoolean() ? NETWORK : CLOCK);
    return way == 1 || kind.isEmpty() || !target.keepsData()
        ? any(scenarios.after(script))
        : overlaid(script, kind.get());
  }

  /** The fault spans one step and the work after it, and that step does not wait for nodes. */
  private Script overlaid(Script script, FaultKind kind) {
    List<Step> steps = script.steps();
    List<Integer> places =
        IntStream.range(1, steps.size())
            .filter(at -> !steps.get(at).works())
            .filter(at -> !steps.get(at).parameters().containsKey(WithNext.NAME))
            .filter(at -> !steps.get(at - 1).parameters().containsKey(WithNext.NAME))
            .boxed()
            .toList();
    if (places.isEmpty()) {
      return script;
    }
    int at = any(places);
    Step covered = steps.get(at);
    Map<String, String> parameters = new TreeMap<>(covered.parameters());
    parameters.keySet().removeAll(List.of(Serving.SERVE, Serving.REJOIN));
    Script varied = script.first(at).plus(begin(script, kind).steps().getLast());
    varied = varied.plus(covered.with(parameters, "")).work(outageMillis);
    varied = varied.end(script.next()).work(outageMillis);
    return varied.withSteps(
        Stream.concat(varied.steps().stream(), steps.stream().skip(at + 1)).toList());
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private <T> List<T> shuffled(List<T> all) {
    List<T> copy = new ArrayList<>(all);
    Collections.shuffle(copy, random);
    return copy;
  }
}
