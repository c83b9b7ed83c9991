package dev.assay.core.spi;

import dev.assay.checker.judge.WorkloadKind;
import dev.assay.core.run.Seed;
import java.util.List;
import java.util.Optional;

/** The operations that clients perform. The checkers are selected by the workload's name. */
public interface Workload {
  /** The name on the command line. */
  String name();

  /** The kinds of operation ({@code f}) that must each succeed once for a conclusive run. */
  default List<String> kinds() {
    return WorkloadKind.named(name()).operations();
  }

  /** Any further coverage that the checkers need; a new instance for each run. */
  default RequiredCoverage showing() {
    return RequiredCoverage.NOTHING;
  }

  /** The generator of the main phase. It never ends: the runner applies the time limit. */
  Generator main(Seed seed, int concurrency);

  /**
   * The generator of the final phase, after healing: one process per node reads until the node
   * answers. {@code keys} are the keys of the main phase, or a sample of them.
   */
  Generator finalReads(List<String> keys);

  /** Present if the system may lag in the final phase; a new instance for each run. */
  default Optional<Convergence> convergence() {
    return Optional.empty();
  }

  /** A client that executes the operations on a session. */
  Client client(Coordination session);
}
