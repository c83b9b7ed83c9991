package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import java.util.List;
import java.util.Optional;

/**
 * Runs a workload's {@linkplain WorkloadTracker#observers observers} beside its clients. They have
 * their own connections, so a client that is replaced takes no watch with it.
 */
final class Observers {
  /** One per node, and so many more that even a single node has readers of several paces. */
  private static final int EXTRA = 2;

  /** Their process numbers start near this one, far from those of the clients. */
  private static final int FIRST_PROCESS = Actor.Client.FIRST_OBSERVER;

  private Observers() {}

  /** Starts them; empty if the workload has none. */
  static Optional<ClientStage> start(
      WorkloadTracker tracker,
      Runner.RunParts parts,
      RunnerTasks turns,
      Journal journal,
      long operationNanos) {
    List<String> nodes = parts.cluster().nodes();
    int slots = nodes.size() + EXTRA;
    var settings =
        new Scheduler.Settings(
            slots, Math.ceilDiv(FIRST_PROCESS, slots) * slots, nodes, operationNanos);
    Optional<Generator> generator =
        tracker.observers(
            new Seed(parts.spec().seed()).fork("observers"),
            (entry, notice) -> {
              if (entry.actor() instanceof Actor.Client(int process, _)) {
                var _ = journal.noticed(process, String.valueOf(entry.node()), "", notice);
              }
            });
    Journal unrecorded = new Journal(parts.driver(), _ -> {});
    Optional<ClientStage> stage =
        generator.map(
            it -> new ClientStage(turns, parts, settings, it, unrecorded, () -> {}, () -> {}));
    stage.ifPresent(ClientStage::start);
    return stage;
  }
}
