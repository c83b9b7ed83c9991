package dev.assay.plugin.app;

import java.time.Duration;
import java.util.Optional;

/** The workload {@code lock}. */
public interface Locks {
  /** Empty if the lock was not granted within this time. */
  Optional<Hold> acquire(String name, Duration wait) throws Exception;
}
