package dev.assay.engine;

import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Receives a run's progress, from the run's thread and from a timer. */
public interface RunListener {
  /** Reports one line for the user, such as the location of the run's files. Must not throw. */
  void notice(String line);

  /**
   * Reports a progress line, which replaces the previous one where lines can be overwritten. Empty
   * when progress ends. Called by a timer; must not throw.
   */
  default void status(String line) {
    if (!line.isEmpty()) {
      notice(line);
    }
  }

  /** Reports a line that says which run begins. Must not throw. */
  default void heading(String line) {
    notice(line);
  }

  /** Reports in one line that the run is too short for its faults. Must not throw. */
  default void tooShort(String line) {
    notice(line);
  }

  /** The interval between progress lines. */
  default Duration statusEvery() {
    return Duration.ofSeconds(5);
  }

  /** Directs the harness's log to this run's log file from now on. */
  default void logTo(Path file) {}

  /** Called when a run's folder exists. */
  default void created(RunFiles files) throws IOException {}

  /** How much of the nodes' data the run keeps. */
  default DataLimit dataLimit() {
    return DataLimit.configured();
  }

  /** Reports in one line that node data was dropped. Must not throw. */
  default void dataDropped(String line) {
    notice(line);
  }

  /**
   * Whether a run on virtual time should leave the processor to the runs on real time beside it.
   */
  default boolean yields() {
    return false;
  }

  /** Called when the cluster has started and the clients begin their work. Must not block. */
  default void mainPhaseBegan() {}

  /** Is given an action that ends the run as Ctrl-C does. Any thread may call that. */
  default void offerInterruption(Runnable interrupt) {}

  /**
   * Is given an action that ends the run's current stretch and skips the others. The run then heals
   * its faults and is checked as usual. Any thread may call that.
   */
  default void offerEarlyEnd(Runnable end) {}

  /** Reports the elections and proven faults so far. Called by a timer; must not throw. */
  default void reached(long elections, long faults) {}

  /** Reports what a run on virtual time has cost so far. Called by a timer; must not throw. */
  default void spent(VirtualCost cost) {}

  /** Shows the files of an interrupted trial before they are deleted. Must not throw. */
  default void discarding(RunFiles files) {}

  /** Whether the cluster stays up after a run, until the program is interrupted. */
  default boolean keep() {
    return false;
  }

  /**
   * Whether clients stop as soon as a guarantee is definitely violated. Applies only to {@link
   * EarlyStop#workloads}; simulated runs always finish.
   */
  default boolean stopEarly() {
    return false;
  }
}
