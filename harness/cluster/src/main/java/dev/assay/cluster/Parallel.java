package dev.assay.cluster;

import dev.assay.core.machine.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/** Runs blocking tasks concurrently; on virtual time, one after another. */
public final class Parallel {
  private static final ExecutorService THREADS = pool("parallel");

  private Parallel() {}

  /**
   * A pool of platform threads. Starting programs and reading {@code /proc} block the few carriers
   * of virtual threads, which would stall the proxy and the probes that are being timed.
   */
  public static ExecutorService pool(String name) {
    return Executors.newCachedThreadPool(
        Thread.ofPlatform().name(name + "-", 1).daemon().factory());
  }

  public interface Task<T> {
    void run(T one) throws IOException, InterruptedException;
  }

  public interface Query<T, R> {
    R of(T one) throws IOException, InterruptedException;
  }

  /** Runs the task for all elements concurrently, and returns when all have finished. */
  public static <T> void each(Collection<? extends T> all, Task<T> task)
      throws IOException, InterruptedException {
    var _ =
        map(
            all,
            one -> {
              task.run(one);
              return true;
            });
  }

  /** Like {@link #each}; returns the results in the order of the inputs. */
  public static <T, R> List<R> map(Collection<? extends T> all, Query<T, R> query)
      throws IOException, InterruptedException {
    List<R> results = new ArrayList<>();
    if (Machine.current().isVirtual()) {
      for (T one : all) {
        results.add(query.of(one));
      }
      return results;
    }
    Semaphore finished = new Semaphore(0);
    List<Future<R>> futures = new ArrayList<>();
    try {
      for (T one : all) {
        futures.add(
            THREADS.submit(() -> {
              try {
                return query.of(one);
              } finally {
                finished.release();
              }
            }));
      }
      for (Future<R> future : futures) {
        results.add(future.get());
      }
      return results;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failed) {
        throw failed;
      }
      throw new IllegalStateException(e.getCause());
    } finally {
      // Each task has a deadline of its own.
      finished.acquireUninterruptibly(futures.size());
    }
  }
}
