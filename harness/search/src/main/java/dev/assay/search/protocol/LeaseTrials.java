package dev.assay.search.protocol;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.run.Variety;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.nemesis.ClientFaultDraws;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSetup;
import dev.assay.search.trial.UnprovenFaults;
import dev.assay.search.trial.WorkloadTurns;
import dev.assay.workloads.BuiltInWorkload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes trials whose clients hold leases. Each has a few disturbances, with calm periods for
 * their consequences. Some have no fault, and grow longer, because a lease may also be lost to a
 * timer or a counter.
 */
public final class LeaseTrials implements Generator {
  /** At first, one trial in this many has no fault. */
  private static final int CALM = 8;

  private static final int FIRST_CALM_LEASES = 20;
  private static final long MOST_CALM_MILLIS = 1_800_000;

  /** A later fault may repair the damage of an earlier one, such as a lock that is stuck. */
  private static final int MOST_DISTURBANCES = 8;

  private static final int MOST_ON_REAL_TIME = 2;

  /** For the workloads without locks, whose operations would otherwise be most of the cost. */
  private static final long RATE = 10;

  /** These need steps around them, or could destroy data together with the next disturbance. */
  private static final Set<FaultKind> UNSUITED =
      Set.of(
          FaultKind.CORE,
          FaultKind.BIT_FLIP,
          FaultKind.TRUNCATE,
          FaultKind.DISK_WIPE,
          FaultKind.DISK_ROLLBACK);

  private final Target target;
  private final UnprovenFaults unproven;
  private final WorkloadTurns turns;
  private int trials;

  public LeaseTrials(Target target, UnprovenFaults unproven) {
    this.target = target;
    this.unproven = unproven;
    this.turns = new WorkloadTurns(target, new Seed(target.place().seed()).fork("leases"));
  }

  @Override
  public @Nullable Job next(Turn turn) {
    Target allowed = turn.omission().from(target);
    LeaseClaims lease = target.lease();
    List<String> workloads =
        allowed.workloads().stream().filter(it -> !lease.builtIn() || target.locks(it)).toList();
    if (!lease.isClaimed() || workloads.isEmpty()) {
      return null;
    }
    RandomGenerator random = turn.random();
    Trial start = start(turns.inOrder(workloads).getFirst(), random);
    if (isCalm()) {
      long millis = (lease.millis() * FIRST_CALM_LEASES) << Math.min(10, 2 * (trials / CALM));
      Job calm = new Job(Purpose.LEASE, start.work(Math.min(MOST_CALM_MILLIS, millis)));
      if (turn.fits().test(calm)) {
        return calm;
      }
    }
    List<String> kinds = kinds(allowed);
    Job few = random.nextBoolean() ? disturbed(start, few(kinds, random), turn) : null;
    return few != null ? few : disturbed(start, kinds, turn);
  }

  /** Calm trials are alike once they have their full length, so they then become ever rarer. */
  private boolean isCalm() {
    int round = trials / CALM;
    return trials % CALM == 1 && (round < 4 || Integer.bitCount(round) == 1);
  }

  /** Half of the trials have another number of clients, since contention selects other code. */
  private Trial start(String workload, RandomGenerator random) {
    RunSpec place = target.place();
    Integer clients =
        target.locks(workload) && random.nextBoolean()
            ? random.nextInt(2, Math.max(3, place.concurrency() + 1))
            : null;
    Long rate = place.rate() > 0 ? null : RATE;
    Variety drawn = target.isDeterministic() ? Variety.draw(random) : Variety.USUAL;
    Trial trial = Trial.of(workload).with(new TrialSetup(null, clients, rate, drawn, null));
    Variety varied = Objects.requireNonNull(target.varied(trial, random).shape().variety());
    List<String> extras = new ArrayList<>(varied.features().extras());
    extras.add(BuiltInWorkload.LEASES);
    return trial.with(new TrialSetup(null, clients, rate, varied.withExtras(extras), null));
  }

  private List<String> kinds(Target allowed) {
    return unproven.worthTrying(allowed.kinds(), false).stream()
        .filter(word -> !UNSUITED.contains(FaultKind.named(word)) && !FaultKind.named(word).rolls())
        .toList();
  }

  /**
   * One or two faults of clients, and up to two of the server. They then meet each other often, and
   * no outage repairs their damage.
   */
  private static List<String> few(List<String> kinds, RandomGenerator random) {
    List<String> shuffled = new ArrayList<>(kinds);
    Collections.shuffle(shuffled, random);
    Predicate<String> ofClient = it -> FaultKind.named(it).hitsClient();
    List<String> ofServer = kinds.stream().filter(ofClient.negate()).toList();
    return Stream.concat(
            shuffled.stream().filter(ofClient).limit(1 + random.nextInt(2)),
            Stream.generate(() -> ClientFaultDraws.ofServer(ofServer, FaultKind::named, random))
                .limit(ofServer.isEmpty() ? 0 : random.nextInt(3)))
        .distinct()
        .toList();
  }

  private @Nullable Job disturbed(Trial start, List<String> kinds, Turn turn) {
    RandomGenerator random = turn.random();
    long lease = target.lease().millis();
    boolean holders =
        target.catalog().named(start.workload()) instanceof BuiltInWorkload ours
            && ours.hasHolders();
    var clients = new ClientFaultDraws(lease, holders);
    List<String> groups =
        kinds.stream().map(it -> QualifiedName.parse(it).group()).distinct().toList();
    int wanted =
        target.isDeterministic()
            ? random.nextInt(MOST_DISTURBANCES / 2, MOST_DISTURBANCES + 1)
            : MOST_ON_REAL_TIME;
    Trial trial = start.work(random.nextLong(lease / 2, 3 * lease));
    Job job = null;
    // A draw is empty if the search lacks its faults.
    for (int draws = 0;
        draws < 10 * MOST_DISTURBANCES && wanted > 0 && !groups.isEmpty();
        draws++) {
      var group = new DisturbedGroup(target, groups.get(random.nextInt(groups.size())), kinds);
      Trial longer = group.disturb(trial, clients, random);
      if (!longer.equals(trial)) {
        wanted--;
        trial = longer.work(random.nextLong(lease / 2, 4 * lease));
        Job next = new Job(Purpose.LEASE, trial.work(lease));
        if (job != null && !turn.fits().test(next)) {
          break;
        }
        job = next;
      }
    }
    return job;
  }

  @Override
  public void started(Job job) {
    if (job.purpose() == Purpose.LEASE) {
      trials++;
      turns.started(job.trial());
    }
  }
}
