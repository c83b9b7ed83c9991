package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.cluster.disk.CallLog;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.Abilities;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.Status;
import dev.assay.search.crash.CrashPointReader;
import dev.assay.search.finding.Findings;
import dev.assay.search.finding.WaiverCheck;
import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.FaultFamilies;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.NonVoters;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Scope;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trace;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whatever the server and its files are like, every generator proposes only trials whose schedule
 * parses to the trial's own plan, and which a journal gives back. {@code -Dassay.searches=N} tries
 * more servers.
 */
final class GeneratorPropertyTest {
  private static final int TRIALS = 40;
  private static final List<String> FILES =
      List.of(
          "",
          " ",
          "wal 1.log",
          "10.0.0.1:7000.db",
          "a/b/c",
          "données",
          "日志",
          "a+b",
          "#1",
          "x=y",
          "true",
          "-7",
          "000123",
          "line\nbreak",
          "*",
          "tab\t",
          "x".repeat(255));
  private static final List<String> CALLS =
      List.of("create", "write", "sync", "rename", "truncate", "delete");

  @Test
  @Tag("slow")
  void everyTrialIsAScheduleThatParsesToItsPlan() {
    long first = Long.getLong("assay.seed", new SecureRandom().nextInt(1_000_000));
    int searches = Integer.getInteger("assay.searches", 10);
    // A crash state has no schedule, and a finding's trials repeat those of the others.
    Set<Purpose> untested = EnumSet.noneOf(Purpose.class);
    untested.addAll(new OneLane(Searches.virtual(), new Shard(1, 1)).generators.all.keySet());
    untested.removeAll(List.of(Purpose.STATE, Purpose.SHRINK));
    for (int at = 0; at < searches || (!untested.isEmpty() && at < 1_000); at++) {
      try {
        search(new SplittableRandom(first + at), untested);
      } catch (RuntimeException | AssertionError failure) {
        throw new AssertionError("-Dassay.seed=" + (first + at), failure);
      }
    }
    assertThat(untested).as("-Dassay.seed=" + first).isEmpty();
  }

  /** Each generator has its turn, whatever its share. */
  private static void search(RandomGenerator random, Set<Purpose> untested) {
    Hostings hostings = hostings(random);
    Target target = hostings.combined();
    var generators = new Generators(hostings, new Shard(1, 1), new Findings(WaiverCheck.NONE));
    List<Generator> all = List.copyOf(generators.all.values());
    for (int turn = 0; turn < TRIALS; turn++) {
      Generator next =
          switch (random.nextInt(4)) {
            case 0 -> generators.learning;
            case 1 -> generators.crashes;
            default -> any(all, random);
          };
      Job job = next.next(new Generator.Turn(omission(target, random), _ -> true, random));
      if (job != null) {
        job = generators.placed(job);
        check(hostings.of(job.trial()), job.trial());
        untested.remove(job.purpose());
        generators.started(job);
        var _ = generators.ended(outcome(job, hostings.of(job.trial()), random));
      }
    }
  }

  private static void check(Target target, Trial trial) {
    String text = new TrialSchedule(target, trial).text();
    assertThat(target.kinds()).as(text).containsAll(trial.kinds());
    List<PlannedFault> parsed = parsed(target, trial);
    List<PlannedFault> meant = trial.scheduled();
    assertThat(parsed).as(text).hasSameSizeAs(meant);
    for (int at = 0; at < meant.size(); at++) {
      PlannedFault one = meant.get(at);
      PlannedFault read = parsed.get(at);
      assertThat(List.of(read.kind(), read.atNanos(), read.durationNanos()))
          .as(text)
          .isEqualTo(List.of(one.kind(), one.atNanos(), one.durationNanos()));
      // Parsing adds defaults, and may remove nothing.
      for (String name : one.parameters().keySet()) {
        assertThat(read.texts(name)).as(name + " in " + text).isEqualTo(one.texts(name));
      }
    }
    assertThat(new TrialSchedule(target, Trial.read(trial.stored())).text()).isEqualTo(text);
  }

  private static List<PlannedFault> parsed(Target target, Trial trial) {
    try {
      return new TrialSchedule(target, trial).run(1).plan();
    } catch (IllegalStateException malformed) {
      throw new AssertionError(new TrialSchedule(target, trial).text(), malformed);
    }
  }

  private static Hostings hostings(RandomGenerator random) {
    int nodes = 1 + random.nextInt(9);
    boolean keepsData = random.nextInt(5) > 0;
    boolean leader = random.nextBoolean();
    Target all = Searches.target(nodes, keepsData);
    LeaseClaims lease =
        any(List.of(LeaseClaims.NONE, LeaseClaims.OF_SESSIONS, LeaseClaims.of(500)), random);
    Stream<String> ofClients =
        Stream.of(FaultKind.values())
            .filter(kind -> kind.hitsClient() && lease.isClaimed())
            .map(FaultKind::word);
    double share = any(List.of(1.0, 1.0, 0.7, 0.2), random);
    List<String> kinds =
        Stream.of(all.kinds().stream(), Stream.of("action-compact", "action-a-1"), ofClients)
            .flatMap(it -> it)
            .filter(kind -> leader || !FaultKind.named(kind).hitsLeader())
            .filter(kind -> random.nextDouble() < share)
            .toList();
    Abilities.Tunable tunable = tunable(any(List.of(0, 0, 20, 5_000), random));
    long partial = any(List.of(0L, 300L, 60_000L), random);
    var scope =
        new Scope(
            false,
            partial,
            nodes < 5 && random.nextBoolean(),
            true,
            Map.of(),
            Scope.Sharing.NONE,
            tunable,
            new NonVoters(),
            new Scope.Clients(_ -> partial == 0 ? 0 : 100_000, List.of()),
            Searches.traits(lease));
    RunSpec place =
        all.place().withSeed(random.nextInt(1_000_000)).withConcurrency(1 + random.nextInt(40));
    List<String> workloads =
        any(List.of(all.workloads(), List.of("lock"), List.of("revisions", "set")), random);
    return hostings(
        new Target(place, workloads, kinds, leader, all.states(), all.catalog(), scope), random);
  }

  private static Hostings hostings(Target real, RandomGenerator random) {
    Target virtual =
        new Target(
            real.place().withCluster("virtual"),
            real.workloads(),
            real.kinds().stream().filter(Predicate.not(Searches.REAL_ONLY::contains)).toList(),
            real.namesLeader(),
            real.states(),
            real.catalog(),
            real.scope());
    return any(
        List.of(
            Hostings.only(real),
            Hostings.only(virtual),
            Hostings.sharing(virtual, real, random.nextBoolean())),
        random);
  }

  private static Abilities.Tunable tunable(int outrun) {
    return new Abilities.Tunable() {
      @Override
      public Map<String, List<String>> choices() {
        return outrun == 0 ? Map.of() : Map.of("snap.count-1", List.of("10", "1.5x"));
      }

      @Override
      public int writesToOutrun(Map<String, String> settings) {
        return outrun;
      }
    };
  }

  private static Omission omission(Target target, RandomGenerator random) {
    return random.nextInt(4) > 0 || target.kinds().isEmpty()
        ? Omission.NONE
        : new Omission(Set.of(FaultFamilies.of(any(target.kinds(), random))), Set.of(), Set.of());
  }

  /** A valid trial with random crash points in each phase, as {@link CrashPointReader} has them. */
  private static Outcome outcome(Job job, Target target, RandomGenerator random) {
    Trial trial = job.trial();
    Map<Integer, String> phases = new TreeMap<>(trial.phases());
    phases.put(-1, random.nextBoolean() ? Phases.NORMAL : Phases.FIRST_START);
    List<CrashPoint> points = new ArrayList<>();
    if (!trial.plan().runsDuringStart() && trial.steps().size() <= CrashPointReader.MOST_STEPS) {
      phases.forEach((step, phase) -> points.add(point(phase, step, target, random)));
    }
    long election = any(List.of(0L, 200L, 90_000L), random);
    Feedback seen = Feedback.of(points, List.of(), "0", election, null);
    if (target.isDeterministic()) {
      long writes = random.nextInt(3_000);
      var trace =
          new Trace(random.nextInt(200_000), 3, random.nextBoolean(), writes % 2 == 0, writes);
      seen = seen.with(trace, Activity.NONE);
    }
    // Some trial shows that the last nodes do not vote.
    List<String> nodes = target.place().nodeNames();
    if (random.nextInt(2 * TRIALS) == 0) {
      seen = seen.withNonVoters(nodes.subList(1 + random.nextInt(nodes.size()), nodes.size()));
    }
    return Outcome.of(job, Status.VALID, true, "", random.nextInt(20_000)).with(seen);
  }

  private static CrashPoint point(String phase, int step, Target target, RandomGenerator random) {
    String signal = random.nextBoolean() ? "log:Loading*snap-shot" : "role:leader";
    String event =
        step >= 0 && random.nextInt(4) == 0 ? "" : target.watchesDisks() ? call(random) : signal;
    return new CrashPoint(
        phase,
        random.nextBoolean() ? "leader" : "follower",
        any(target.roles(phase.equals(Phases.FIRST_START)), random),
        event,
        random.nextBoolean() || !target.watchesDisks() ? "" : call(random),
        "",
        random.nextBoolean(),
        step,
        random.nextInt(100_000));
  }

  private static String call(RandomGenerator random) {
    return any(CALLS, random) + ":" + CallLog.pattern(any(FILES, random));
  }

  private static <T> T any(List<T> all, RandomGenerator random) {
    return all.get(random.nextInt(all.size()));
  }
}
