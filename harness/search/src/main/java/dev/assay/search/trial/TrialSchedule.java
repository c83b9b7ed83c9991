package dev.assay.search.trial;

import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Variety;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.system.Descriptions;
import java.util.Objects;

/** A trial as it runs on a target: its cluster, its clients and its schedule file. */
public record TrialSchedule(Target target, Trial trial) {
  /** Enough for some writes between any two steps. */
  private static final long USUAL_RATE = 100;

  private static final long BUSY_FACTOR = 4;

  /** On virtual time, cues ask for the operations that matter, and others only cost time. */
  private static final long WATCHING_RATE = 10;

  public String text() {
    RunSpec spec = sized();
    Variety usual = Variety.USUAL.withExtras(target.extras(trial.workload()));
    boolean archives = target.isDeterministic() && target.runsJvms();
    return "workload=%s\nnodes=%d\nconcurrency=%d\nrate=%d\n%s%s%s%s"
        .formatted(
            trial.workload(),
            spec.nodes(),
            spec.concurrency(),
            rate(),
            Objects.requireNonNullElse(trial.shape().variety(), usual)
                .withClassArchive(archives)
                .lines(),
            target.watchesDisks() && trial.seeksCrashPoints()
                ? PlanCodec.WATCH_DISKS + "=true\n"
                : "",
            trial.plan().runsDuringStart() ? PlanCodec.DURING_START + "=true\n" : "",
            trial.lines());
  }

  /**
   * A larger cluster has as many clients per node. Stretches on virtual time usually have only a
   * reader and a writer per node, since the clients' starts are much of their cost.
   */
  public RunSpec sized() {
    int nodes = Objects.requireNonNullElse(trial.shape().nodes(), target.place().nodes());
    int usual =
        nodes == target.place().nodes()
            ? target.place().concurrency()
            : Math.ceilDiv(target.place().concurrency(), target.place().nodes()) * nodes;
    int clients = trial.plan().needsEvents() && !trial.busy() ? Math.min(usual, 2 * nodes) : usual;
    return target
        .place()
        .withNodes(nodes)
        .withConcurrency(Objects.requireNonNullElse(trial.shape().clients(), clients));
  }

  private long rate() {
    if (trial.shape().rate() != null) {
      return trial.shape().rate();
    }
    if (trial.plan().needsEvents()) {
      return WATCHING_RATE;
    }
    long usual = target.place().rate() > 0 ? (long) Math.ceil(target.place().rate()) : USUAL_RATE;
    if (!trial.stretches().isEmpty() && target.place().rate() == 0) {
      // Stretches leave clients idle for most of the time.
      return 0;
    }
    return trial.busy() ? BUSY_FACTOR * usual : usual;
  }

  /** A trial runs the text of its schedule, so a saved schedule is exactly the one tested. */
  public ScriptedRun run(long seed) {
    RunSpec spec = sized().withWorkload(trial.workload()).withRate((double) rate()).withSeed(seed);
    return FaultSchedule.generated(text(), spec, Descriptions.nodeGroups(spec));
  }
}
