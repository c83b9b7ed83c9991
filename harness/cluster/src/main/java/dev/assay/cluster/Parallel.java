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

  /** Runs the task for all elements concurrently, and returns when all have finished. */
  public static <T> void each(Collection<? extends T> all, Task<T> task)
      throws IOException, InterruptedException {
    List<Future<Boolean>> running = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (T one : all) {
        running.add(
            threads.submit(() -> {
              task.run(one);
              return true;
            }));
      }
      for (Future<Boolean> future : running) {
        future.get();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failed) {
        throw failed;
      }
      throw new IllegalStateException(e.getCause());
    }
  }
}
