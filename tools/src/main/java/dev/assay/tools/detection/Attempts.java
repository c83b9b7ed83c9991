package dev.assay.tools.detection;

import dev.assay.batch.Trials;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Numbered attempts to find one bug, until their results decide the question or all are used up.
 * They may run in parallel, but the outcome is that of running them in order: the results after the
 * deciding one do not count. Only {@link #attempt} is called on worker threads.
 */
public abstract class Attempts<R> {
  private final int independent;
  private final TreeMap<Integer, R> results = new TreeMap<>();
  private int needed;
  private int started;
  private long beganNanos;
  private long tookNanos;

  private record Started<A>(A attempts, int index) {}

  /**
   * Allows {@code most} attempts. The first {@code independent} ones may run at the same time; each
   * later one waits for all results before it.
   */
  protected Attempts(int most, int independent) {
    this.needed = most;
    this.independent = independent;
  }

  /** Makes the attempt with this index, which starts at 0. An exception ends all attempts. */
  protected abstract R attempt(int index) throws IOException, InterruptedException;

  /** Whether later attempts are needless. The results are in order, but some may be missing. */
  protected abstract boolean decides(List<R> results);

  /** Receives each result as it arrives. */
  protected void finished(int index, R result) {}

  /**
   * Makes the attempts of all bugs, as far as the budget of {@code trials} allows. Each bug gets
   * one worker before any gets a second, in the order of the list.
   *
   * @param decided receives each element once it is {@link #decided}
   */
  public static <R, A extends Attempts<R>> void run(List<A> all, Trials trials, Consumer<A> decided)
      throws IOException, InterruptedException {
    all.stream().filter(Attempts::decided).forEach(decided);
    trials.run(
        () ->
            all.stream()
                .filter(Attempts::waiting)
                .min(Comparator.comparingInt(Attempts::running))
                .map(each -> new Started<>(each, each.start(trials.elapsedNanos())))
                .orElse(null),
        (Started<A> one) -> one.attempts.attempt(one.index),
        (one, result) -> {
          one.attempts.finished(one.index, result);
          if (one.attempts.finish(one.index, result, trials.elapsedNanos())) {
            decided.accept(one.attempts);
          }
        });
  }

  /** Whether all results that count are there. */
  public final boolean decided() {
    return results.headMap(needed).size() == needed;
  }

  /** The results that count, in order. */
  public final List<R> results() {
    return List.copyOf(results.headMap(needed).values());
  }

  /** The time from the first attempt to the last result that counts. */
  public final long millis() {
    return tookNanos / 1_000_000;
  }

  final int running() {
    return started - results.size();
  }

  final boolean waiting() {
    return started < needed && (started < independent || running() == 0);
  }

  final int start(long nowNanos) {
    beganNanos = started == 0 ? nowNanos : beganNanos;
    return started++;
  }

  /** Returns whether this was the last result that was needed. */
  final boolean finish(int index, R result, long nowNanos) {
    results.put(index, result);
    if (index >= needed) {
      return false;
    }
    // The result may also complete a majority that ends with a later one.
    for (int last : results.subMap(index, needed).keySet()) {
      if (decides(List.copyOf(results.headMap(last, true).values()))) {
        needed = last + 1;
        break;
      }
    }
    tookNanos = nowNanos - beganNanos;
    return decided();
  }
}
