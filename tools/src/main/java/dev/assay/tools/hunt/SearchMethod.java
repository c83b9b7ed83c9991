package dev.assay.tools.hunt;

import dev.assay.batch.Capacity;
import dev.assay.batch.PlannedRun;
import dev.assay.batch.Trials;
import dev.assay.checker.judge.Judgement;
import dev.assay.core.run.Seed;
import dev.assay.engine.Backend;
import dev.assay.engine.RunListener;
import dev.assay.engine.backend.Backends;
import dev.assay.testbed.bugs.BugHosting;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.sim.FaultPlans;
import dev.assay.testbed.sim.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** How a backend searches for seeded bugs. */
sealed interface SearchMethod {
  static SearchMethod on(Backend backend) {
    return switch (BugHosting.of(backend)) {
      case SIMULATOR -> new InMemory();
      case REAL_NODES -> new OnNodes(backend);
    };
  }

  /** The defaults of a search; {@code where} names the system in reports. */
  record Setup(String where, int parallelRuns, int baseSeeds) {}

  Setup setup();

  /** The most runs per base seed; 0 if the target cannot be tested. */
  int budget(SearchTarget target);

  /** One run of a search. Throws {@link IllegalArgumentException} if a fault is impossible. */
  PlannedRun run(SearchTarget target, long base, int index);

  Judgement execute(PlannedRun run, Path out, RunListener listener)
      throws IOException, InterruptedException;

  /** The clock for the processor time of runs on this thread; constant if it is unknown. */
  long cpuNanos();

  /** Whether a run's failure ends all searches, and not only its own. */
  boolean isFatal(Throwable failure);

  /** Simulated runs of consecutive seeds, which write no files and ignore invariants. */
  record InMemory() implements SearchMethod {
    @Override
    public Setup setup() {
      return new Setup("the simulated reference server", Capacity.ofMachine().simulations(), 3);
    }

    @Override
    public int budget(SearchTarget target) {
      return target.seeds();
    }

    @Override
    public PlannedRun run(SearchTarget target, long base, int index) {
      return new PlannedRun(target.spec(base + index), List.of());
    }

    @Override
    public Judgement execute(PlannedRun run, Path out, RunListener listener) {
      return Simulation.run(run.spec(), FaultPlans.of(run.spec()), Simulation.Inside.IGNORED)
          .judgement();
    }

    @Override
    public long cpuNanos() {
      return Trials.cpuNanos();
    }

    @Override
    public boolean isFatal(Throwable failure) {
      return false;
    }
  }

  /** Ordinary runs on real nodes. */
  record OnNodes(Backend backend) implements SearchMethod {
    /** Real runs are not deterministic, so a bug gets this many runs per base seed. */
    static final int TRIES = 6;

    /** Too short for stretches, so that the printed command repeats the same timed plan. */
    private static final SearchRunner.Load LOAD = new SearchRunner.Load(10, 0, 19_000);

    @Override
    public Setup setup() {
      String nodes = backend.equals(Backends.PROCESS) ? "processes" : "containers";
      return new Setup("the reference server's " + nodes, 1, 1);
    }

    @Override
    public int budget(SearchTarget target) {
      return target.where().contains(backend.name()) ? TRIES : 0;
    }

    @Override
    public PlannedRun run(SearchTarget target, long base, int index) {
      return LOAD.run(
          target, backend, index == 0 ? base : SearchRunner.draw(new Seed(base), index));
    }

    @Override
    public Judgement execute(PlannedRun run, Path out, RunListener listener)
        throws IOException, InterruptedException {
      return run.run(out, listener).judgement();
    }

    @Override
    public long cpuNanos() {
      return 0;
    }

    /** Ctrl-C or a full disk, for example. */
    @Override
    public boolean isFatal(Throwable failure) {
      return !(failure instanceof IOException || failure instanceof IllegalStateException);
    }
  }
}
