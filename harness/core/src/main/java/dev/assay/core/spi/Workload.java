package dev.assay.core.spi;

import dev.assay.checker.judge.WorkloadKind;
import dev.assay.core.run.Seed;
import java.util.List;
import java.util.Optional;

/** What clients do. What must hold is declared by name, for the checkers to find. */
public interface Workload {
  /** The name on the command line. */
  String name();

  /**
   * The kinds of operation ({@code f}) that must each succeed at least once in a run that is to say
   * anything.
   */
  default List<String> kinds() {
    return WorkloadKind.named(name()).operations();
  }

  /** What the checkers need to see besides; new for each run. */
  default RequiredCoverage showing() {
    return RequiredCoverage.NOTHING;
  }

  /**
   * An operation that prepares the system and can be done again at any time. The runner does it
   * before the main phase, first by one process and then on every node, until it succeeds; and
   * again after healing, as a probe of whether a node serves. It is no part of the history, and
   * must not touch what the workload is about.
   */
  Generator setUp();

  /** The main phase, without end: the runner limits it in time. */
  Generator main(Seed seed, int concurrency);

  /**
   * The final phase, after healing: every node is read once more, by a process of its own, until it
   * answers.
   *
   * @param keys the keys of the main phase's operations, or as many of them as shall be read
   */
  Generator finalReads(List<String> keys);

  /** Present if the system may lag behind in the final phase; new for each run. */
  default Optional<Convergence> convergence() {
    return Optional.empty();
  }

  /** A client that carries the operations out on a session. */
  Client client(Coordination session);
}
