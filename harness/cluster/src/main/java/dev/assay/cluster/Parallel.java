package dev.assay.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs blocking tasks concurrently. */
public final class Parallel {
  private Parallel() {}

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
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<R> future :
          all.stream().map(one -> threads.submit(() -> query.of(one))).toList()) {
        results.add(future.get());
      }
      return results;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failed) {
        throw failed;
      }
      throw new IllegalStateException(e.getCause());
    }
  }
}
