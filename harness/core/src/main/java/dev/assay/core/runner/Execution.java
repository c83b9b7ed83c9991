package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.core.runner.Runner.RunCompletion;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A run that a stage executes: a {@link Runner} or a {@link CrashRecovery}. */
public interface Execution {
  /**
   * Starts the run; call once. The result completes exceptionally on a harness bug, or with an
   * {@code OutputException} if the history cannot be written.
   */
  CompletableFuture<RunCompletion> start();

  /** Aborts the run, leaving a complete history up to this point. Thread-safe. */
  void cancel();

  /** Records an event that only the stage can observe. Thread-safe. */
  void note(Actor actor, String event, Map<String, Object> value);

  /** Ends the main phase now, if it is running, as if its time were up. Thread-safe. */
  default void enough() {}

  /** The longest that the main phase may last after its time limit. */
  default long mostOvertimeNanos() {
    return 0;
  }
}
