package dev.assay.core.runner;

import dev.assay.core.spi.Driver;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A virtual-time driver: the clock stands still while a task runs, then jumps to the next task.
 * Single-threaded; tasks with equal times run in submission order.
 */
public class VirtualTimeDriver implements Driver {
  private final TaskQueue tasks = new TaskQueue();
  private long now;
  private long executed;

  @Override
  public final long now() {
    return now;
  }

  @Override
  public final void post(Runnable task) {
    at(now, task);
  }

  @Override
  public final void at(long nanos, Runnable task) {
    tasks.add(Math.max(nanos, now), task);
  }

  /** Runs the tasks due up to the limit until {@code done} holds, and returns whether it does. */
  public final boolean runUntil(BooleanSupplier done, long limitNanos) {
    while (!done.getAsBoolean()) {
      if (tasks.isEmpty() || tasks.firstTime() > limitNanos) {
        return false;
      }
      now = Math.max(now, tasks.firstTime());
      executed++;
      tasks.remove().run();
    }
    return true;
  }

  /** Advances the clock. Tasks that it passes run late. */
  protected final void advanceTo(long nanos) {
    now = Math.max(now, nanos);
  }

  /** How many tasks have run. */
  protected final long executed() {
    return executed;
  }

  /** How many tasks have been submitted. */
  protected final long given() {
    return tasks.inserted;
  }

  /**
   * A binary heap of tasks, ordered by time and then by insertion. The keys are in primitive
   * arrays, since a simulation spends much of its time comparing them.
   */
  static final class TaskQueue {
    private long[] times = new long[64];
    private long[] sequences = new long[64];
    private @Nullable Runnable[] tasks = new @Nullable Runnable[64];
    private long inserted;
    private int size;

    boolean isEmpty() {
      return size == 0;
    }

    /** The time of the first task; there must be one. */
    long firstTime() {
      return times[0];
    }

    void add(long nanos, Runnable task) {
      if (size == times.length) {
        times = Arrays.copyOf(times, size * 2);
        sequences = Arrays.copyOf(sequences, size * 2);
        tasks = Arrays.copyOf(tasks, size * 2);
      }
      int hole = size++;
      long sequence = inserted++;
      // Equal times keep insertion order, so only a strictly earlier task moves up.
      while (hole > 0 && nanos < times[(hole - 1) / 2]) {
        move((hole - 1) / 2, hole);
        hole = (hole - 1) / 2;
      }
      put(hole, nanos, sequence, task);
    }

    /** Removes the first task; there must be one. */
    Runnable remove() {
      Runnable first = tasks[0];
      if (first == null) {
        throw new IllegalStateException("no task is queued");
      }
      size--;
      Runnable last = tasks[size];
      tasks[size] = null;
      if (size > 0 && last != null) {
        sink(times[size], sequences[size], last);
      }
      return first;
    }

    /** Sifts a task down from the root. */
    private void sink(long nanos, long sequence, Runnable task) {
      int hole = 0;
      while (2 * hole + 1 < size) {
        int child = 2 * hole + 1;
        if (child + 1 < size && before(child + 1, times[child], sequences[child])) {
          child++;
        }
        if (!before(child, nanos, sequence)) {
          break;
        }
        move(child, hole);
        hole = child;
      }
      put(hole, nanos, sequence, task);
    }

    private boolean before(int index, long nanos, long sequence) {
      return times[index] < nanos || (times[index] == nanos && sequences[index] < sequence);
    }

    private void move(int from, int to) {
      times[to] = times[from];
      sequences[to] = sequences[from];
      tasks[to] = tasks[from];
    }

    private void put(int index, long nanos, long sequence, Runnable task) {
      times[index] = nanos;
      sequences[index] = sequence;
      tasks[index] = task;
    }
  }
}
