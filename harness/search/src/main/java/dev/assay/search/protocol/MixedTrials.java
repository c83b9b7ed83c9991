package dev.assay.search.protocol;

import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.Seed;
import dev.assay.engine.FaultSchedule;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultKind.Track;
import dev.assay.history.fault.Parameters;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSetup;
import dev.assay.search.trial.UnprovenFaults;
import dev.assay.search.trial.WorkloadTurns;
import dev.assay.workloads.Workloads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Proposes sequences of faults that aim at no moment, under many concurrent operations. The first
 * ones test a claim on partial partitions.
 */
public final class MixedTrials implements Generator {
  /** The faults of a mix. Those that restart no node are cheap, so there are more of them. */
  private static final List<Track> MIX =
      List.of(
          Track.NETWORK,
          Track.NETWORK,
          Track.NETWORK,
          Track.CLOCK,
          Track.PROCESS,
          Track.PROCESS,
          Track.DISK);

  /** These need steps around them, which other generators provide. */
  private static final List<FaultKind> UNMIXED =
      List.of(FaultKind.MEMBERSHIP, FaultKind.BIT_FLIP, FaultKind.TRUNCATE, FaultKind.LATE_REQUEST);

  /** These choose their own nodes. */
  private static final List<FaultKind> CHOOSING =
      List.of(FaultKind.KILL_ALL, FaultKind.CORE, FaultKind.RING_CHANGE);

  /** A mix also has up to this many kinds that no trial of the search has had. */
  private static final int UNTRIED = 12;

  /** The length of a fault that need not outlast an election, and the least of one that must. */
  private static final long BRIEF_MILLIS = 1_500;

  /** Where elections are slow, a mix has only as many outages as fit into this time. */
  private static final long MOST_OUTAGE_MILLIS = 15_000;

  private static final long PAUSE_MILLIS = 400;

  /** On virtual time no threads race, and the operations are most of a mix's cost. */
  private static final long VIRTUAL_RATE = 20;

  private final Target target;
  private final UnprovenFaults unproven;
  private final BooleanSupplier learned;
  private final List<Trial> partial;

  private final WorkloadTurns workloads;

  /** The mixes with each workload and kind of fault. */
  private final Map<List<String>, Integer> uses = new HashMap<>();

  private final Set<String> tried = new HashSet<>();
  private int mixes;

  /** The shortest election of a learning trial; 0 if there was none. */
  private long electionMillis;

  /**
   * The mixes are costly, and begin once the search has {@code learned} how long an election takes.
   */
  public MixedTrials(Target target, UnprovenFaults unproven, BooleanSupplier learned) {
    this.learned = learned;
    this.target = target;
    this.unproven = unproven;
    this.partial = partialPartitions(target);
    this.workloads = new WorkloadTurns(target, new Seed(target.place().seed()).fork("mixes"));
  }

  /** Each partial partition that may disturb the leader, for longer than the claimed time. */
  private static List<Trial> partialPartitions(Target target) {
    long millis = target.scope().partialMillis();
    List<Trial> cuts = new ArrayList<>();
    if (millis == 0 || target.minority() == 0) {
      return cuts;
    }
    Trial start = Trial.of(target.prefer("register")).work(2 * PAUSE_MILLIS);
    for (String node : target.roles(false).subList(0, 2)) {
      for (boolean inbound : List.of(true, false)) {
        cuts.add(
            start.begin(
                FaultKind.PARTITION_ONEWAY, List.of(node), Map.of(Parameters.INBOUND, inbound)));
      }
    }
    cuts.add(2, start.begin(FaultKind.PARTITION_BRIDGE, target.roles(false).subList(1, 2)));
    cuts.removeIf(cut -> !target.kinds().containsAll(cut.kinds()));
    cuts.replaceAll(cut -> cut.work(millis * 3 / 2).end().work(PAUSE_MILLIS));
    return cuts;
  }

  @Override
  public @Nullable Job next(Turn turn) {
    Trial trial =
        partial.stream()
            .filter(cut -> turn.omission().allows(cut) && !unproven.isFutile(cut))
            .findFirst()
            .orElseGet(
                () -> electionMillis > 0 || learned.getAsBoolean() ? mix(turn) : Trial.of(""));
    return trial.faults().isEmpty() ? null : new Job(Purpose.MIX, trial);
  }

  /** A sequence of faults, of the kinds that were tried least with the workload. */
  private Trial mix(Turn turn) {
    RandomGenerator random = turn.random();
    Target allowed = turn.omission().from(target);
    // The bugs of a service's own API may need no fault, but many concurrent calls.
    List<String> special =
        Workloads.special().stream().filter(allowed.workloads()::contains).toList();
    String workload =
        mixes < special.size()
            ? special.get(mixes)
            : workloads.next(allowed.workloads(), mixes - special.size());
    Trial trial = Trial.of(workload);
    if (target.isDeterministic()) {
      trial = trial.with(new TrialSetup(null, null, VIRTUAL_RATE, null, null));
    } else if (random.nextBoolean()) {
      trial = trial.withBusyClients();
    }
    trial = target.varied(trial, random).work(2 * PAUSE_MILLIS);
    long outage = Math.clamp(electionMillis * 5 / 4, BRIEF_MILLIS, PlanCodec.MOST_WAIT_MILLIS);
    long outages = 0;
    for (FaultKind kind : kinds(workload, allowed, random)) {
      boolean brief = kind.effect() == FaultKind.Effect.WEAKENS;
      if (brief || outages < MOST_OUTAGE_MILLIS * (tried.contains(kind.word()) ? 1 : 2)) {
        Map<String, Object> figures = FaultSchedule.figures(kind, random);
        long deadline = figures.get(Parameters.DEADLINE_MILLIS) instanceof Long it ? it : 0;
        outages += brief ? 0 : outage;
        trial =
            trial
                .begin(kind, victims(kind, random), figures)
                .work(deadline + (brief ? BRIEF_MILLIS : outage))
                .end()
                .untilServing(target.roles(false))
                .work(PAUSE_MILLIS);
      }
    }
    return trial;
  }

  /** Among the least used kinds of a track, it prefers one that always hits the leader. */
  private Set<FaultKind> kinds(String workload, Target allowed, RandomGenerator random) {
    List<String> words = unproven.worthTrying(allowed.kinds(), false);
    List<FaultKind> possible =
        shuffled(List.of(FaultKind.values()), random).stream()
            .filter(kind ->
                words.contains(kind.word()) && !UNMIXED.contains(kind) && !kind.hitsClient())
            .filter(kind -> target.keepsData() || !kind.has(FaultKind.Trait.RESTARTS))
            .sorted(
                Comparator.comparingInt((FaultKind kind) -> uses(workload, kind.word()))
                    .thenComparing(kind -> !kind.hitsLeader() && kind != FaultKind.CLOCK_JUMP))
            .toList();
    Set<FaultKind> kinds = new LinkedHashSet<>();
    possible.stream().filter(it -> !tried.contains(it.word())).limit(UNTRIED).forEach(kinds::add);
    for (Track track : shuffled(MIX, random)) {
      possible.stream()
          .filter(kind -> kind.track() == track && !kinds.contains(kind))
          .findFirst()
          .ifPresent(kinds::add);
    }
    return kinds;
  }

  /** The first leader, half of the time. A clock jump hits all nodes, including any leader. */
  private List<String> victims(FaultKind kind, RandomGenerator random) {
    List<String> roles = target.roles(false);
    if (kind.hitsLeader() || kind.rolls() || CHOOSING.contains(kind)) {
      return List.of();
    }
    boolean mayHitAll = kind == FaultKind.POWER_LOSS || kind.track() == Track.CLOCK;
    if (kind == FaultKind.CLOCK_JUMP || (mayHitAll && random.nextBoolean())) {
      return roles;
    }
    return List.of(roles.get(random.nextBoolean() ? 0 : random.nextInt(roles.size())));
  }

  private int uses(String... names) {
    return uses.getOrDefault(List.of(names), 0);
  }

  private static <T> List<T> shuffled(List<T> all, RandomGenerator random) {
    List<T> copy = new ArrayList<>(all);
    Collections.shuffle(copy, random);
    return copy;
  }

  @Override
  public void started(Job job) {
    Trial trial = job.trial().unplaced();
    tried.addAll(trial.kinds());
    if (job.purpose() == Purpose.MIX && !partial.remove(trial)) {
      mixes++;
      workloads.started(trial);
      trial.kinds().forEach(kind -> uses.merge(List.of(trial.workload(), kind), 1, Integer::sum));
    }
  }

  @Override
  public void ended(Outcome outcome) {
    long election =
        outcome.job().purpose() == Purpose.LEARN ? outcome.feedback().electionMillis() : 0;
    if (election > 0 && (electionMillis == 0 || election < electionMillis)) {
      electionMillis = election;
    }
  }
}
