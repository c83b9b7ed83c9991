package dev.assay.core.runner;

import dev.assay.core.spi.Driver;
import java.util.List;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A real-time driver: one thread runs the tasks in time order. */
public final class RealTimeDriver implements Driver, AutoCloseable {
  private static final long CLOSE_MILLIS = 5_000;

  /** The {@link #currentTask} of a driver that waits for one. */
  public static final long IDLE = -1;

  private final DelayQueue<Task> tasks = new DelayQueue<>();
  private final AtomicLong sequence = new AtomicLong();
  private final long origin;
  private final Consumer<Throwable> crashed;
  private final Thread thread;
  private volatile boolean closed;
  private volatile long currentTask = IDLE;

  private record Task(Driver clock, long nanos, long sequence, Runnable action) implements Delayed {
    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(nanos - clock.now(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      Task that = (Task) other;
      int byTime = Long.compare(nanos, that.nanos);
      return byTime != 0 ? byTime : Long.compare(sequence, that.sequence);
    }
  }

  /**
   * Starts a driver whose time 0 is now. If a task throws, the driver calls {@code crashed} on its
   * own thread and continues.
   */
  public RealTimeDriver(Consumer<Throwable> crashed) {
    this(System.nanoTime(), crashed);
  }

  /** Starts a driver whose time 0 is {@code origin}, a value of {@link System#nanoTime}. */
  public RealTimeDriver(long origin, Consumer<Throwable> crashed) {
    this.origin = origin;
    this.crashed = crashed;
    this.thread = Thread.ofPlatform().name("assay-driver").daemon().start(this::run);
  }

  @Override
  public long now() {
    return System.nanoTime() - origin;
  }

  @Override
  public void post(Runnable task) {
    at(now(), task);
  }

  @Override
  public void at(long nanos, Runnable task) {
    if (!closed) {
      tasks.add(new Task(this, nanos, sequence.getAndIncrement(), task));
    }
  }

  /** A number that identifies the running task, or {@link #IDLE}. */
  public long currentTask() {
    return currentTask;
  }

  /** What the driver is executing, innermost call first. */
  public List<StackTraceElement> stack() {
    return List.of(thread.getStackTrace());
  }

  /** Gives up on a stalled driver: interrupts its task, and runs no other. Does not wait. */
  public void abandon() {
    closed = true;
    thread.interrupt();
  }

  /** Stops the thread after its current task, and drops pending tasks. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    tasks.clear();
    tasks.add(new Task(this, now(), 0, () -> {})); // Wakes the thread.
    if (!Thread.currentThread().equals(thread)) {
      try {
        thread.join(CLOSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void run() {
    while (!closed) {
      try {
        Task task = tasks.take();
        if (!closed) {
          currentTask = task.sequence();
          task.action().run();
        }
      } catch (Throwable e) {
        // Includes interrupts, since no task may stop this thread.
        crashed.accept(e);
      } finally {
        currentTask = IDLE;
      }
    }
  }
}
