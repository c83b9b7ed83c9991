package dev.assay.batch;

import dev.assay.engine.Interruption;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.backend.RunSeries;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The loop behind every command that does many runs. It keeps up to N trials running and starts
 * none once the budget is spent or it is cancelled; it waits for those that have started. The
 * budget counts from construction and is shared by all calls.
 *
 * <p>Only {@link Trial#run} is called on worker threads. All other callbacks run on the caller's
 * thread and need no locks.
 */
public final class Trials {
  public static final int CORES = Runtime.getRuntime().availableProcessors();

  public static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

  /** A trial that outlasts the whole budget by this much is considered hung. */
  private static final Duration GRACE = Duration.ofMinutes(30);

  /** Bounds the results, per thread, that {@link #first} holds back behind a slow trial. */
  private static final int AHEAD = 16;

  private final int threads;
  private final Duration budget;
  private final LongSupplier nanos;
  private final long began;
  private final Stop stop;
  private Duration longest = Duration.ZERO;

  /** The requests to end a loop. Those of an {@code outer} loop count too. */
  private static final class Stop {
    private final @Nullable Stop outer;
    private volatile boolean cancelled;
    private volatile boolean left;

    Stop(@Nullable Stop outer) {
      this.outer = outer;
    }

    boolean isCancelled() {
      return cancelled || (outer != null && outer.isCancelled());
    }

    boolean isLeft() {
      return left || (outer != null && outer.isLeft());
    }
  }

  /** One unit of work, usually one run. An exception ends the loop and reaches its caller. */
  public interface Trial<T, R> {
    R run(T input) throws IOException, InterruptedException;
  }

  public Trials(int threads, Duration budget) {
    this(threads, budget, Duration.ZERO);
  }

  /** Counts {@code spent} against the budget, but leaves at least half of that. */
  public Trials(int threads, Duration budget, Duration spent) {
    this(
        threads,
        budget,
        new Stopwatch()::nanos,
        -Collections.min(List.of(spent, budget.dividedBy(2))).toNanos(),
        new Stop(null));
  }

  /** Measures the budget on the clock {@code nanos}, which is read on any thread. */
  public Trials(int threads, Duration budget, LongSupplier nanos) {
    this(threads, budget, nanos, nanos.getAsLong(), new Stop(null));
  }

  private Trials(int threads, Duration budget, LongSupplier nanos, long began, Stop stop) {
    this.stop = stop;
    this.threads = threads;
    this.budget = budget;
    this.nanos = nanos;
    this.began = began;
  }

  /** The same loop with a part of the remaining budget. Cancelling either cancels both. */
  public Trials share(int percent) {
    Duration later = budget.minusNanos(elapsedNanos()).multipliedBy(100 - percent).dividedBy(100);
    return budget.equals(UNLIMITED)
        ? this
        : new Trials(threads, budget.minus(later), nanos, began, stop);
  }

  /** The same loop for trials that keep their own time {@code limit}, however long that is. */
  public Trials allowing(Duration limit) {
    Trials patient = new Trials(threads, budget, nanos, began, stop);
    patient.longest = limit;
    return patient;
  }

  /** How long the loop waits for any trial to finish. */
  Duration patience() {
    return GRACE.plus(longest).plus(budget.equals(UNLIMITED) ? Duration.ZERO : budget);
  }

  /** A loop with its own threads and a budget from now on. It ends when this one is cancelled. */
  public Trials nested(int ownThreads, Duration ownBudget) {
    return new Trials(ownThreads, ownBudget, nanos, nanos.getAsLong(), new Stop(stop));
  }

  /** Until the result is closed, Ctrl-C cancels and the process waits for the caller to finish. */
  public Interruption cancelOnInterrupt() {
    Interruption interruption = Interruption.watch();
    interruption.then(this::cancel);
    return interruption;
  }

  /** Starts no further trial. Any thread may call it. */
  public void cancel() {
    stop.cancelled = true;
  }

  /**
   * Cancels, interrupts the trials that are running, and no longer waits for them. It is the last
   * resort of a command that must end, since their threads may go on.
   */
  public void leave() {
    cancel();
    stop.left = true;
  }

  public boolean cancelled() {
    return stop.isCancelled();
  }

  /** Whether no further trial will start. */
  public boolean over() {
    return cancelled() || elapsedNanos() >= TimeUnit.NANOSECONDS.convert(budget);
  }

  public int threads() {
    return threads;
  }

  public Duration budget() {
    return budget;
  }

  public long elapsedNanos() {
    return nanos.getAsLong() - began;
  }

  /** The processor time of the current thread, on which a simulated run does all its work. */
  public static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /**
   * Runs trials until none is running and none can start.
   *
   * @param next the next input, which may depend on earlier results; after null it is asked again
   *     when another trial has finished
   * @param done receives each result, in the order of completion
   */
  public <T, R> void run(Supplier<@Nullable T> next, Trial<T, R> trial, BiConsumer<T, R> done)
      throws IOException, InterruptedException {
    run(next, trial, done, () -> {});
  }

  /** Also calls {@code waiting} after each second in which no trial has finished. */
  public <T, R> void run(
      Supplier<@Nullable T> next, Trial<T, R> trial, BiConsumer<T, R> done, Runnable waiting)
      throws IOException, InterruptedException {
    try (RunSeries series = new RunSeries()) {
      loop(next, input -> () -> series.call(() -> trial.run(input)), done, waiting);
    }
  }

  private <T, R> void loop(
      Supplier<@Nullable T> next,
      Function<T, Callable<R>> trial,
      BiConsumer<T, R> done,
      Runnable waiting)
      throws IOException, InterruptedException {
    ExecutorService pool = Executors.newFixedThreadPool(threads, this::worker);
    CompletionService<R> finished = new ExecutorCompletionService<>(pool);
    IdentityHashMap<Future<R>, T> running = new IdentityHashMap<>();
    long patience = patience().toSeconds();
    try {
      while (true) {
        T input = running.size() == threads || over() ? null : next.get();
        if (input != null) {
          running.put(finished.submit(trial.apply(input)), input);
        } else if (running.isEmpty()) {
          return;
        } else {
          Future<R> one = await(finished, patience, waiting);
          if (one == null) {
            patience = 0;
            if (stop.isLeft()) {
              return;
            }
            throw hung(running.values());
          }
          done.accept(Objects.requireNonNull(running.remove(one)), result(one));
        }
      }
    } catch (InterruptedException interrupted) {
      pool.shutdownNow();
      throw interrupted;
    } finally {
      // After an exception, the other trials still have to remove their clusters.
      pool.shutdown();
      if (!pool.awaitTermination(patience, TimeUnit.SECONDS)) {
        pool.shutdownNow();
      }
    }
  }

  private static IllegalStateException hung(Collection<?> inputs) {
    return new IllegalStateException("a run did not terminate: %.300s".formatted(inputs));
  }

  private <R> @Nullable Future<R> await(
      CompletionService<R> finished, long seconds, Runnable waiting) throws InterruptedException {
    for (long waited = 0; waited < seconds && !stop.isLeft(); waited++) {
      Future<R> one = finished.poll(1, TimeUnit.SECONDS);
      if (one != null) {
        return one;
      }
      waiting.run();
    }
    return null;
  }

  /**
   * Runs the trials 0 to {@code count - 1} and returns the hit with the lowest number, whatever the
   * parallelism. Empty if there is none, or none before the loop was {@link #over}.
   *
   * @param each receives the results in order, up to and including that hit
   */
  public <R> Optional<R> first(long count, Trial<Long, R> trial, Predicate<R> hit, Consumer<R> each)
      throws IOException, InterruptedException {
    var order =
        new Object() {
          final Map<Long, R> early = new HashMap<>();
          long started;
          long delivered;
          long end = count;
          Optional<R> found = Optional.empty();

          @Nullable Long next() {
            return started < end && early.size() < threads * AHEAD ? started++ : null;
          }

          void done(Long number, R result) {
            if (number < end && hit.test(result)) {
              end = number + 1;
              found = Optional.of(result);
            }
            early.put(number, result);
            while (delivered < end && early.containsKey(delivered)) {
              each.accept(early.remove(delivered++));
            }
          }
        };
    run(order::next, trial, order::done);
    return order.found;
  }

  /** Log lines are assigned to runs by thread group, so parallel workers get one each. */
  private Thread worker(Runnable work) {
    ThreadGroup group =
        threads == 1 ? Thread.currentThread().getThreadGroup() : new ThreadGroup("run");
    return new Thread(group, work, "run");
  }

  private static <R> R result(Future<R> finished) throws IOException, InterruptedException {
    try {
      return finished.get();
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case IOException cause -> throw cause;
        case InterruptedException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        case null, default -> throw new IllegalStateException(failed);
      }
    }
  }
}
