package dev.assay.lab.explore;

import dev.assay.lab.Shard;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Outcome.Seen;
import dev.assay.report.suite.ExploreTable;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the search's coverage and chooses the next trial. Each trial has features, such as "a kill
 * at this call" or "an I/O error on this file in this phase", and the next crash is the one whose
 * features were tried least. So the search covers each call and each phase once before it tries
 * their combinations.
 */
final class Frontier {
  private static final int MOST_POINTS = 5_000;
  private static final int MOST_TEMPLATES = 100_000;
  private static final int MOST_KEPT = 1_000;

  /** The weights of the features that {@link #features} returns, in the same order. */
  private static final double[] WEIGHTS = {1_000, 1.5, 3, 1.5, 0.3};

  /** Extra cost for a point that only a crash has revealed, and for a repeated call. */
  private static final double DEEPER = 3;

  /** Extra cost for a point per trial that missed it, and for a call that produced a finding. */
  private static final int FRUITLESS = 4;

  /** Extra cost for a crash during the first start, when there is no data to lose. */
  private static final double EMPTY = 0.5;

  /** A crash that costs more than this resembles one that was already tried. */
  private static final double FAMILIAR = 6;

  /** A clock fault is dropped once it was unproven in this many trials in a row. */
  private static final int MOST_CLOCK_MISSES = 2;

  private static final long SLOW_WORK_MILLIS = 2_000;
  private static final long LEAST_OUTAGE_MILLIS = 1_500;

  final Target target;
  private final Shard shard;
  final SwarmTrials swarm;
  final StateFrontier states;
  private final List<Script> unlearned;
  private final Map<String, Reachable> points = new LinkedHashMap<>();
  private final Map<String, Integer> uses = new HashMap<>();
  private final Map<String, Status> results = new HashMap<>();
  private final Set<Integer> templates = new HashSet<>();
  private final Set<String> roles = new HashSet<>();
  private final List<Script> kept = new ArrayList<>();
  private final Map<Purpose, Long> spentMillis = new EnumMap<>(Purpose.class);
  private long electionMillis = Long.MAX_VALUE;
  private double lastCost;
  private long leftMillis;
  private int learning;
  private final Set<Script> relearned = new HashSet<>();
  private boolean clockProven;
  private Omission omission = Omission.NONE;

  /** A point, and the script that reached it, which is empty after a computed crash. */
  private record Reachable(CrashPoint point, Script script, boolean basic) {}

  Frontier(Target target, Shard shard) {
    this.target = target;
    this.shard = shard;
    this.states = new StateFrontier(target, shard);
    this.swarm = new SwarmTrials(target, shard);
    this.unlearned = new ArrayList<>(Scenarios.basic(target));
  }

  /**
   * {@link SwarmTrials} take their share first. In a short search, two fault mixes follow the
   * learning. While unfamiliar crashes remain, mixes get an eighth of the time. After that, mixes
   * get two fifths and variations one fifth.
   */
  Job next(RandomGenerator random) {
    return isSwarmDue() ? swarm.next() : nextWithoutStretches(random);
  }

  Job nextWithoutStretches(RandomGenerator random) {
    if (!unlearned.isEmpty()) {
      // Stretches leave a short search little time, and a valid result needs one crash point.
      boolean early =
          !states.isOn()
              && swarm.hasRun()
              && results.size() < 3
              && !results.containsValue(Status.VALID);
      Job first = early ? crash(random) : null;
      return first != null ? first : learn().orElseThrow();
    }
    long outage =
        electionMillis == Long.MAX_VALUE
            ? LEAST_OUTAGE_MILLIS
            : Math.clamp(electionMillis * 5 / 4, LEAST_OUTAGE_MILLIS, 20_000);
    Target allowed = omission.from(target);
    Mutations mutations = new Mutations(allowed, outage, this::ignored, this::uses, random);
    long all =
        spentMillis.values().stream().mapToLong(Long::longValue).sum() - spent(Purpose.LEARN);
    boolean familiar = lastCost > FAMILIAR;
    boolean mix =
        (uses(Purpose.MIX.name()) < 2 && leftMillis < TrialChooser.LONG_SEARCH.toMillis())
            || spent(Purpose.MIX) < (familiar ? 2 * all / 5 : all / 8);
    Job crash = mix || (familiar && spent(Purpose.VARY) < all / 5) ? null : crash(random);
    if (crash != null) {
      return crash;
    }
    List<Script> bases = kept.stream().filter(omission::allows).toList();
    if (mix || bases.isEmpty()) {
      return withPairs(Purpose.MIX, mutations.mixed(workload(allowed, random)));
    }
    return withPairs(Purpose.VARY, mutations.vary(mutations.any(bases)));
  }

  boolean isSwarmDue() {
    return swarm.isDue(spentMillis.values().stream().mapToLong(Long::longValue).sum());
  }

  /** The next learning trial, if any is left. */
  Optional<Job> learn() {
    return unlearned.stream()
        .findFirst()
        .map(script -> new Job(Purpose.LEARN, script, List.of(), 0));
  }

  /** Restricts all choices until the next call, except those of learning trials. */
  void omit(Omission omitted) {
    omission = omitted;
    swarm.omit(omitted);
    states.omit(omitted);
  }

  void timeLeft(long millis) {
    leftMillis = millis;
    swarm.timeLeft(millis);
  }

  private long spent(Purpose purpose) {
    return spentMillis.getOrDefault(purpose, 0L);
  }

  private int uses(String feature) {
    return uses.getOrDefault(feature, 0);
  }

  /**
   * The register workload reveals the most anomaly types, so it gets every other mix. The ephemeral
   * workload is next, since only sessions reveal how clock faults affect timeouts.
   */
  private String workload(Target allowed, RandomGenerator random) {
    String register = allowed.prefer("register");
    List<String> all = new ArrayList<>(allowed.workloads());
    Collections.shuffle(all, random);
    all.addFirst(allowed.prefer("ephemeral", all.getFirst()));
    return uses(register) <= uses(Purpose.MIX.name()) / 2
        ? register
        : Collections.min(all, Comparator.comparingInt(this::uses));
  }

  private static Job withPairs(Purpose purpose, Script script) {
    List<String> features = new ArrayList<>(List.of(purpose.name()));
    if (purpose == Purpose.MIX) {
      features.add(script.workload());
      script.kinds().forEach(kind -> features.add(Mutations.pair(script.workload(), kind)));
    }
    return new Job(purpose, script, features, 0);
  }

  private static List<String> features(CrashPoint point, Crash crash) {
    String call = point.event().isEmpty() ? "end of " + point.phase() : point.event();
    return List.of(
        crash + "@" + point.key(),
        crash + " call " + call + " after " + point.previous(),
        crash + " file " + point.file() + " after " + point.context(),
        crash + " call " + call,
        crash + " in " + point.phase() + "|" + point.role(),
        crash.name(),
        point.key());
  }

  /** Describes a crash trial. */
  static String describe(Job job) {
    String[] parts = job.features().getFirst().split("[@|]", -1);
    String when = parts[3].isEmpty() ? "the end of the phase" : parts[3];
    return "%s on the %s at %s (phase: %s)"
        .formatted(Crash.valueOf(parts[0]).word, parts[2], when, parts[1]);
  }

  /** The cheapest crash trial; null once every crash of this shard was tried twice. */
  private @Nullable Job crash(RandomGenerator random) {
    Reachable best = null;
    Crash how = Crash.KILL;
    double least = Double.MAX_VALUE;
    for (Reachable each : points.values()) {
      CrashPoint point = each.point();
      for (Crash crash : Crash.values()) {
        List<String> features = isLive(each, crash) ? features(point, crash) : List.of();
        if (features.isEmpty()
            || uses(features.getFirst()) > 1
            || !isMine(each, features.getFirst())) {
          continue;
        }
        double cost =
            crash.cost(point, uses(crash.name()))
                + random.nextDouble()
                + (each.basic() ? 0 : DEEPER)
                + (point.phase().equals(Scenarios.FIRST_START) ? EMPTY : 0)
                + (point.repeated() ? DEEPER : 0)
                + overlap(point, crash)
                + uses("missed " + point.key());
        for (int at = 0; at < WEIGHTS.length; at++) {
          cost += WEIGHTS[at] * uses(features.get(at));
        }
        if (cost < least) {
          least = cost;
          best = each;
          how = crash;
        }
      }
    }
    lastCost = least;
    if (best == null) {
      return null;
    }
    Script script = how.at(best.point(), best.script(), target, random);
    return new Job(Purpose.CRASH, script, features(best.point(), how), 0);
  }

  /** Computed states replace the crashes of all nodes, and those of a single-node cluster. */
  private boolean isLive(Reachable each, Crash crash) {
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

  /**
   * Live trials prefer the faults that computed states lack. Up to three quarters of them kill a
   * node at a point that has no state.
   */
  private double overlap(CrashPoint point, Crash crash) {
    boolean due =
        crash == Crash.KILL
            && states.isOn()
            && !states.covers(point.key())
            && 4 * uses(crash.name()) <= 3 * results.size();
    return isComputed(point, crash) ? FAMILIAR : due ? -WEIGHTS[0] / 2 : 0;
  }

  /**
   * Basic points are divided among the shards. A deeper point belongs to the shard that found it.
   */
  private boolean isMine(Reachable each, String crash) {
    return !each.basic() || Math.floorMod(crash.hashCode(), shard.parts()) == shard.index() - 1;
  }

  /** Notes that a trial has started, so that parallel trials differ. */
  void started(Job job) {
    job.features().forEach(feature -> uses.merge(feature, 1, Integer::sum));
    if (job.state() != null) {
      states.started(job, job.state());
    } else if (job.purpose() == Purpose.LEARN) {
      learning++;
      unlearned.remove(job.script());
    } else if (job.purpose() == Purpose.SWARM) {
      swarm.started(job);
    }
  }

  /** Records a finished trial, and returns its new coverage. */
  Seen ended(Outcome outcome) {
    Job job = outcome.job();
    Seen seen = outcome.seen();
    if (job.purpose() == Purpose.SWARM) {
      swarm.ended(outcome);
    } else if (job.state() != null) {
      states.ended(outcome, job.state());
    }
    if (job.finding() > 0 || job.purpose() == Purpose.SWARM) {
      return Seen.suspecting(seen.suspects());
    }
    boolean basic = job.purpose() == Purpose.LEARN;
    if (basic && relearnsSlowly(outcome)) {
      return Seen.NOTHING;
    }
    List<StateCut> newStates =
        points.size() < MOST_POINTS ? states.add(seen.states(), basic) : List.of();
    if (job.state() != null) {
      return Seen.NOTHING.with(addPoints(job, seen), newStates);
    }
    spentMillis.merge(job.purpose(), outcome.millis(), Long::sum);
    if (basic) {
      noteLearned(outcome);
    }
    noteClocks(outcome);
    if (job.purpose() == Purpose.CRASH) {
      noteCrash(job.features(), outcome);
    }
    return newCoverage(outcome, newStates);
  }

  private Seen newCoverage(Outcome outcome, List<StateCut> newStates) {
    Job job = outcome.job();
    Seen seen = outcome.seen();
    List<CrashPoint> newPoints = addPoints(job, seen);
    List<Integer> newLines =
        seen.templates().stream()
            .filter(line -> templates.size() < MOST_TEMPLATES && templates.add(line))
            .toList();
    boolean newRoles = !seen.roles().isEmpty() && roles.add(seen.roles());
    if ((newRoles || !newPoints.isEmpty() || !newLines.isEmpty()) && outcome.proven()) {
      kept.add(job.script());
      kept.subList(0, Math.max(0, kept.size() - MOST_KEPT)).clear();
    }
    return new Seen(
        newPoints,
        newLines,
        seen.roles(),
        seen.electionMillis(),
        seen.ignoresClocks(),
        List.of(),
        newStates);
  }

  /** Beside computed states, live trials have no time for further points that only they reach. */
  private List<CrashPoint> addPoints(Job job, Seen seen) {
    boolean learned = job.purpose() == Purpose.LEARN;
    List<CrashPoint> added = new ArrayList<>();
    for (CrashPoint point : seen.points()) {
      Reachable reachable = new Reachable(point, job.script(), learned || point.step() < 0);
      boolean wanted =
          (learned && (point.step() >= 0 || target.records(job.script())))
              || !states.isOn()
              || states.covers(point.key());
      if (wanted
          && points.size() < MOST_POINTS
          && points.putIfAbsent(point.key(), reachable) == null) {
        added.add(point);
      }
    }
    return added;
  }

  /**
   * Without a verdict, too few operations have succeeded for the recording's states to lose any.
   * The scenario is then recorded once more, with more time for the clients.
   */
  private boolean relearnsSlowly(Outcome outcome) {
    Script script = outcome.job().script();
    if (outcome.status() != Status.UNKNOWN || !states.isOn() || !relearned.add(script)) {
      return false;
    }
    Script slower = script.workingAtLeast(SLOW_WORK_MILLIS);
    relearned.add(slower);
    unlearned.addFirst(slower);
    learning--;
    return true;
  }

  /** All states of a scenario depend on one recording, so a failed one gets a second try. */
  private void noteLearned(Outcome outcome) {
    Script script = outcome.job().script();
    if (outcome.seen().electionMillis() > 0) {
      electionMillis = Math.min(electionMillis, outcome.seen().electionMillis());
    }
    if (states.isOn()
        && (!outcome.proven() || outcome.status() == Status.INVALID)
        && relearned.add(script)) {
      unlearned.add(script);
    }
    if (--learning == 0 && unlearned.isEmpty()) {
      states.learned();
    }
  }

  /** All clock faults are dropped if none was ever proven, or if one kept a node from starting. */
  private void noteClocks(Outcome outcome) {
    for (String kind : outcome.job().script().clockKinds()) {
      if (outcome.seen().ignoresClocks()) {
        int all = outcome.status() == Status.ERROR ? MOST_CLOCK_MISSES : clockProven ? 0 : 1;
        uses.merge("missed clocks", all, Integer::sum);
        uses.merge("missed " + kind, 1, Integer::sum);
      } else if (outcome.proven()) {
        clockProven = true;
        uses.remove("missed " + kind);
      }
    }
  }

  private boolean ignored(String clockKind) {
    return Math.max(uses("missed clocks"), uses("missed " + clockKind)) >= MOST_CLOCK_MISSES;
  }

  private void noteCrash(List<String> features, Outcome outcome) {
    if (outcome.status() == Status.INVALID) {
      uses.merge(features.get(1), FRUITLESS, Integer::sum);
      uses.merge(features.get(WEIGHTS.length), 1, Integer::sum);
    } else if (!outcome.proven()) {
      uses.merge("missed " + features.getLast(), FRUITLESS, Integer::sum);
    }
    Status status =
        outcome.proven() || outcome.status() == Status.INVALID ? outcome.status() : Status.NOT_RUN;
    results.merge(features.getFirst(), status, Frontier::gravest);
  }

  private static Status gravest(Status one, Status other) {
    return one == Status.INVALID || other == Status.NOT_RUN ? one : other;
  }

  /** The total number of points, log templates and role sequences. */
  int coverage() {
    return points.size() + templates.size() + roles.size();
  }

  int templates() {
    return templates.size();
  }

  int roleSequences() {
    return roles.size();
  }

  /** All points, with the result of each crash there; none if the system keeps no data. */
  List<ExploreTable.Point> table() {
    List<ExploreTable.Point> rows = new ArrayList<>();
    for (Reachable each : target.keepsData() ? points.values() : List.<Reachable>of()) {
      CrashPoint point = each.point();
      Map<String, Status> tried = new TreeMap<>(states.results(point.key()));
      for (Crash crash : Crash.values()) {
        Optional.ofNullable(results.get(features(point, crash).getFirst()))
            .ifPresent(status -> tried.put(crash.word, status));
      }
      rows.add(
          new ExploreTable.Point(
              point.phase(), point.role(), point.event(), point.previous(), tried));
    }
    return rows;
  }
}
