package dev.assay.core.runner;

import dev.assay.core.generator.Generators;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.function.Consumer;

/** Launches the cluster, waits until it serves, and runs the workload's set-up on every node. */
final class SetUpPhase extends Phase {
  private final StatusWatch watch;
  private final MainPhase main;
  private final Consumer<String> failed;
  private boolean launched;

  /** {@code failed} gets the reason if the cluster does not start, and must end the run. */
  SetUpPhase(RunContext context, MainPhase main, Consumer<String> failed) {
    super(context);
    this.watch = context.watch();
    this.main = main;
    this.failed = failed;
  }

  @Override
  void begin() {
    main.beforeStart(() -> run.cluster().start(problem -> turns.post(() -> launched(problem))));
    after(
        settings.startNanos(),
        () -> {
          if (!launched) {
            failed.accept(tooLate("launch did not finish"));
          }
        });
  }

  private void launched(String problem) {
    if (!isActive() || launched) {
      return;
    }
    if (main.hasStepsLeft()) {
      after(LOOK_NANOS, () -> launched(problem));
      return;
    }
    if (!problem.isEmpty()) {
      failed.accept(problem);
      return;
    }
    launched = true;
    journal.event("phase", "set-up");
    watch.awaitHealth(() -> startUnrecorded(setUp(), _ -> {}, this::finish));
    watch.start();
    after(
        settings.startNanos(),
        () -> failed.accept(tooLate("some nodes did not serve") + watch.summary(clients)));
  }

  private Generator setUp() {
    Generator once = Generators.untilOk(Operation.SET_UP);
    Generator setUp = Generators.phases(once, Generators.eachNode(once));
    // A client's set-up includes the standard probe.
    Operation probe = run.workload().probe();
    return probe.equals(Operation.PROBE) ? setUp : Generators.phases(setUp, Probes.of(probe));
  }

  private String tooLate(String what) {
    return what + " within " + settings.startNanos() / 1_000_000_000 + " s";
  }
}
