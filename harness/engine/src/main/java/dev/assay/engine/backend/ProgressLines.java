package dev.assay.engine.backend;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.run.HistorySink;
import dev.assay.engine.RunListener;
import dev.assay.engine.Stopwatch;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.NemesisEntry;
import dev.assay.report.history.RunProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Prints the progress of a run at intervals, from the history as it is written. */
final class ProgressLines implements HistorySink {
  /** Shorter outages show only in the rate. */
  private static final double SILENCE_SECONDS = 1;

  private final Stopwatch watch = new Stopwatch();
  private final RunProgress progress = new RunProgress();

  /** The nodes of each fault that is in effect. */
  private final Map<Object, List<String>> hit = new HashMap<>();

  private final RunListener listener;
  private final LongSupplier clock;
  private volatile long elections = -1;
  private volatile long faults;

  /** Calls the listener, which may block on a terminal or a pipe. Starts at its first task. */
  private final ScheduledExecutorService printer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("progress").factory());

  /** {@code clock} is the history's. */
  ProgressLines(RunListener listener, LongSupplier clock) {
    this.listener = listener;
    this.clock = clock;
  }

  /** Passes a notice to the listener without blocking. Dropped once the ticker is closed. */
  void notice(String line) {
    try {
      printer.execute(() -> listener.notice(line));
    } catch (RejectedExecutionException _) {
      // The run is over, and its result says the same.
    }
  }

  @Override
  public synchronized void append(Entry entry) {
    progress.seen(entry);
    if (entry.type() == EntryType.EVENT
        && entry.f().equals(Events.PHASE)
        && "main".equals(entry.value())) {
      listener.mainPhaseBegan();
    }
    if (entry.type() == EntryType.EVENT && entry.f().equals(Events.LEADER)) {
      elections++;
    }
    Map<?, ?> fields = Events.fields(entry);
    if (entry.actor() instanceof Actor.Nemesis
        && entry.type() == EntryType.INFO
        && fields.get(FaultFields.FAULT) instanceof Long fault) {
      if (FaultFields.BEGIN.equals(fields.get(FaultFields.PHASE))
          && Boolean.TRUE.equals(fields.get(FaultFields.APPLIED))) {
        hit.put(fault, Events.texts(fields, FaultFields.NODES));
        boolean proven = Boolean.TRUE.equals(fields.get(FaultFields.PROVEN));
        faults += proven && NemesisEntry.of(entry) == NemesisEntry.INJECTED ? 1 : 0;
      } else {
        hit.remove(fault);
      }
    }
  }

  synchronized String line() {
    progress.advance(clock.getAsLong());
    List<String> nodes = hit.values().stream().flatMap(List::stream).distinct().sorted().toList();
    return line(watch.millis() / 1000, progress.now())
        + (nodes.isEmpty() ? "" : " on " + String.join(", ", nodes));
  }

  /** Formats the time, outcomes, rate, any outage, leader and faults as one line. */
  static String line(long seconds, RunProgress.Now now) {
    String silence =
        now.silent() < SILENCE_SECONDS ? "" : "; nothing served for %.0f s".formatted(now.silent());
    List<String> faults = now.underWay();
    return "%4d s, %s phase: %d ok, %d failed, %d unknown; %.0f ok/s%s; leader %s; faults: %s"
        .formatted(
            seconds,
            now.phase(),
            now.ok(),
            now.fail(),
            now.info(),
            now.rate(),
            silence,
            now.leader().isEmpty() ? "none" : now.leader(),
            faults.isEmpty() ? "none" : String.join(", ", faults));
  }

  private void report() {
    listener.status(line());
    listener.reached(Math.max(0, elections), faults);
  }

  /** Reports to the listener until it is closed. */
  Ticker tick() {
    return tick(() -> {});
  }

  /** The same, and runs {@code more} as often. */
  Ticker tick(Runnable more) {
    long millis = listener.statusEvery().toMillis();
    var _ = printer.scheduleAtFixedRate(more, millis, millis, TimeUnit.MILLISECONDS);
    var _ = printer.scheduleAtFixedRate(this::report, millis, millis, TimeUnit.MILLISECONDS);
    return () -> {
      // Waits for the reports that are due.
      printer.close();
      listener.status("");
    };
  }

  interface Ticker extends AutoCloseable {
    @Override
    void close();
  }
}
