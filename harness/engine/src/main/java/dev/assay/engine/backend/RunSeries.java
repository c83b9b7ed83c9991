package dev.assay.engine.backend;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * What the runs of one command reuse: the recorders in their sandboxes, at most one for each
 * concurrent run, and the servers' versions. Thread-safe.
 */
public final class RunSeries implements AutoCloseable {
  private static final ScopedValue<RunSeries> CURRENT = ScopedValue.newInstance();
  private static final int MOST_VERSIONS = 100;

  private final Queue<SandboxedRecorder> idle = new ConcurrentLinkedQueue<>();
  private final Map<List<?>, String> versions = new ConcurrentHashMap<>();
  private final AtomicBoolean begun = new AtomicBoolean();
  private volatile boolean closed;

  /** Makes the runs that {@code work} executes on this thread part of the series. */
  public <R, X extends Throwable> R call(ScopedValue.CallableOp<R, X> work) throws X {
    return ScopedValue.where(CURRENT, this).call(work);
  }

  static Optional<RunSeries> current() {
    return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
  }

  /** Returns true at the first call only. */
  boolean begin() {
    return !begun.getAndSet(true);
  }

  String version(List<?> server, Supplier<String> query) {
    if (versions.size() >= MOST_VERSIONS) {
      versions.clear();
    }
    return versions.computeIfAbsent(server, _ -> query.get());
  }

  Optional<SandboxedRecorder> take() {
    return Optional.ofNullable(idle.poll());
  }

  void keep(SandboxedRecorder recorder) {
    idle.add(recorder);
    if (closed) {
      close();
    }
  }

  /** Stops the idle recorders. One that is still in use stops after its run. */
  @Override
  public void close() {
    closed = true;
    for (SandboxedRecorder each = idle.poll(); each != null; each = idle.poll()) {
      each.stop();
    }
  }
}
