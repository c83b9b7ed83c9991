package dev.assay.testbed.search;

import dev.assay.cluster.Capabilities;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.RunListener;
import dev.assay.engine.backend.Backend;
import dev.assay.engine.define.RunRequest;
import dev.assay.lab.PlannedRun;
import dev.assay.lab.RunFindings;
import dev.assay.lab.Trials;
import dev.assay.nemesis.FaultKinds;
import dev.assay.testbed.bugs.Hunt;
import dev.assay.testbed.bugs.HuntTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Searches for many targets from several base seeds, in the simulator or on real nodes. Each search
 * gets one worker before any gets a second, the longest first. {@code look} executes one run and is
 * called on many threads.
 */
public record HuntRunner(Backend backend, Trials.Trial<PlannedRun, RunFindings> look) {

  /** Real runs write to {@code out}. Simulated ones write no files and ignore invariants. */
  public static HuntRunner on(Backend backend, Path out, RunListener listener) {
    SearchMethod method = SearchMethod.on(backend);
    return new HuntRunner(
        backend, run -> RunFindings.of(run.spec(), method.execute(run, out, listener)));
  }

  /** Derives the base seeds from one seed. */
  public static List<Long> bases(long seed, int count) {
    return LongStream.range(0, count)
        .mapToObj(number -> draw(new Seed(seed).fork("bases"), number))
        .toList();
  }

  static long draw(Seed from, long number) {
    return from.fork(number).random().nextInt(Integer.MAX_VALUE);
  }

  /**
   * Returns the scores in target order. A broken run ends only its own search. {@code progress}
   * receives each search once it is decided.
   */
  public List<HuntScore> run(
      List<HuntTarget> targets, List<Long> bases, Trials trials, Consumer<Chase> progress)
      throws IOException, InterruptedException {
    List<HuntScore> scores = new ArrayList<>();
    for (HuntTarget target : targets) {
      int seeds = SearchMethod.on(backend).budget(target);
      String lacking = lacking(target);
      var chases = bases.stream().map(base -> new Chase(target, base, seeds, lacking));
      scores.add(new HuntScore(target, chases.toList()));
    }
    List<Chase> order =
        scores.stream()
            .flatMap(score -> score.chases().stream())
            .sorted(Comparator.comparingInt(chase -> -chase.seeds()))
            .toList();
    order.stream().filter(Chase::decided).forEach(progress);
    trials.run(
        () ->
            order.stream()
                .filter(Chase::waiting)
                .min(Comparator.comparingInt(Chase::running))
                .map(chase -> chase.start(trials.elapsedNanos()))
                .orElse(null),
        this::attempt,
        (attempt, tried) -> {
          if (attempt.chase().finish(attempt.index(), tried, trials.elapsedNanos())) {
            progress.accept(attempt.chase());
          }
        });
    return scores;
  }

  /** Why the target's faults are impossible on this machine; empty if they are possible. */
  private String lacking(HuntTarget target) {
    try {
      var _ = SearchMethod.on(backend).run(target, 0, 0);
      return "";
    } catch (IllegalArgumentException impossible) {
      return String.valueOf(impossible.getMessage());
    }
  }

  /** Repeats an invalid run without the bug; if still invalid, it is a false alarm or other bug. */
  private Chase.Tried attempt(Chase.Attempt attempt) throws IOException, InterruptedException {
    HuntTarget target = attempt.chase().target();
    SearchMethod method = SearchMethod.on(backend);
    PlannedRun run = method.run(target, attempt.chase().base(), attempt.index());
    RunFindings seen = null;
    long cpu = 0;
    try {
      long before = method.cpuNanos();
      seen = look.run(run);
      cpu = method.cpuNanos() - before;
      boolean control = seen.invalid() && target instanceof Hunt;
      PlannedRun without = new PlannedRun(run.spec().withBug(""), run.faultWords());
      return new Chase.Tried(seen, control ? look.run(without) : null, "", cpu);
    } catch (IOException | RuntimeException | StackOverflowError broken) {
      if (method.isFatal(broken)) {
        throw broken;
      }
      String why =
          broken instanceof IOException
              ? "" + broken.getMessage()
              : "seed " + run.spec().seed() + ": " + broken;
      return new Chase.Tried(seen, null, why, cpu);
    }
  }

  /** The load on real nodes; {@code rate} is total operations per second, 0 for no limit. */
  record Load(int clients, double rate, long millis) {
    private static final int NODES = 3;

    /** The bug's declared run. Throws {@link IllegalArgumentException} if a fault is impossible. */
    PlannedRun run(Hunt hunt, Backend backend, long seed) {
      Capabilities can = backend.capabilities(RunSpec.Own.NONE);
      var means = new FaultKinds.Means(can.actions(), can.lacking(), true, true);
      List<String> kinds = FaultKinds.expand(hunt.realFaults(), NODES, means);
      RunSpec spec = RunRequest.DEFAULTS.withCluster(backend.name()).withNodes(NODES);
      spec = spec.withWorkload(hunt.scene().workload()).withClients(clients, rate, millis);
      spec = spec.withBug(hunt.name()).withSettings(hunt.realSettings());
      return new PlannedRun(spec.withFaults(kinds).withSeed(seed), hunt.realFaults());
    }

    Map<String, Object> json() {
      return new TreeMap<>(
          Map.of("concurrency", (long) clients, "rate", rate, "timeLimitMillis", millis));
    }
  }
}
