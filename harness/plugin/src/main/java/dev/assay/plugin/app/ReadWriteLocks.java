package dev.assay.plugin.app;

import java.time.Duration;
import java.util.Optional;

/** The workload {@code rw-lock}. A result is empty if the lock was not granted in time. */
public interface ReadWriteLocks {
  Optional<Hold> acquireRead(String name, Duration wait) throws Exception;

  Optional<Hold> acquireWrite(String name, Duration wait) throws Exception;
}
