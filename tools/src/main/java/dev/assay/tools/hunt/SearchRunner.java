package dev.assay.tools.hunt;

import dev.assay.batch.PlannedRun;
import dev.assay.batch.RunFindings;
import dev.assay.batch.Trials;
import dev.assay.cluster.Capabilities;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.Backend;
import dev.assay.engine.RunListener;
import dev.assay.engine.define.RunRequest;
import dev.assay.nemesis.FaultKinds;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.tools.detection.Attempts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Searches for many targets from several base seeds, in the simulator or on real nodes. {@code
 * trial} executes one run and is called on many threads.
 */
record SearchRunner(Backend backend, Trials.Trial<PlannedRun, RunFindings> trial) {

  /** Real runs write to {@code out}. Simulated ones write no files and ignore invariants. */
  static SearchRunner on(Backend backend, Path out, RunListener listener) {
    SearchMethod method = SearchMethod.on(backend);
    return new SearchRunner(
        backend, run -> RunFindings.of(run.spec(), method.execute(run, out, listener)));
  }

  /** Derives the base seeds from one seed. */
  static List<Long> bases(long seed, int count) {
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
  List<SearchScore> run(
      List<SearchTarget> targets, List<Long> bases, Trials trials, Consumer<BugSearch> progress)
      throws IOException, InterruptedException {
    SearchMethod method = SearchMethod.on(backend);
    List<SearchScore> scores = new ArrayList<>();
    for (SearchTarget target : targets) {
      int seeds = method.budget(target);
      String lacking = lacking(target);
      var searches =
          bases.stream()
              .map(base ->
                  new BugSearch(
                      target, base, seeds, lacking, index -> attempt(target, base, index)));
      scores.add(new SearchScore(target, searches.toList()));
    }
    List<BugSearch> longestFirst =
        scores.stream()
            .flatMap(score -> score.searches().stream())
            .sorted(Comparator.comparingInt(search -> -method.budget(search.target())))
            .toList();
    Attempts.run(longestFirst, trials, progress);
    return scores;
  }

  /** Why the target's faults are impossible on this machine; empty if they are possible. */
  private String lacking(SearchTarget target) {
    try {
      var _ = SearchMethod.on(backend).run(target, 0, 0);
      return "";
    } catch (IllegalArgumentException impossible) {
      return String.valueOf(impossible.getMessage());
    }
  }

  /** Repeats an invalid run without the bug; if still invalid, it is a false alarm or other bug. */
  private BugSearch.Tried attempt(SearchTarget target, long base, int index)
      throws IOException, InterruptedException {
    SearchMethod method = SearchMethod.on(backend);
    PlannedRun run = method.run(target, base, index);
    RunFindings seen = null;
    long cpu = 0;
    try {
      long before = method.cpuNanos();
      seen = trial.run(run);
      cpu = method.cpuNanos() - before;
      boolean control = seen.invalid() && !target.isControl();
      PlannedRun without = new PlannedRun(run.spec().withBug(""), run.faultWords());
      return new BugSearch.Tried(seen, control ? trial.run(without) : null, "", cpu);
    } catch (IOException | RuntimeException | StackOverflowError broken) {
      if (method.isFatal(broken)) {
        throw broken;
      }
      String why =
          broken instanceof IOException
              ? "" + broken.getMessage()
              : "seed " + run.spec().seed() + ": " + broken;
      return new BugSearch.Tried(seen, null, why, cpu);
    }
  }

  /** The load on real nodes; {@code rate} is total operations per second, 0 for no limit. */
  record Load(int clients, double rate, long millis) {
    private static final int NODES = 3;

    /** The bug's declared run. Throws {@link IllegalArgumentException} if a fault is impossible. */
    PlannedRun run(SearchTarget target, Backend backend, long seed) {
      Capabilities can = backend.capabilities(RunSpec.Own.NONE);
      var means = new FaultKinds.Means(can.actions(), can.lacking(), true, true);
      List<String> kinds = FaultKinds.expand(target.real().faults(), NODES, means);
      RunSpec spec = RunRequest.DEFAULTS.withCluster(backend.name()).withNodes(NODES);
      spec = spec.withWorkload(target.scenario().workload()).withClients(clients, rate, millis);
      spec = spec.withBug(target.name()).withSettings(target.real().settings());
      return new PlannedRun(spec.withFaults(kinds).withSeed(seed), target.real().faults());
    }
  }
}
