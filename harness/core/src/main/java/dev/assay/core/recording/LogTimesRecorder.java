package dev.assay.core.recording;

import dev.assay.core.run.ErrorText;
import dev.assay.core.run.LogTimes;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@link LogTimes} by sampling the size of each node's log. That works however the output
 * gets there, and puts no pipe in its way that could block the node or lose its last lines. On
 * virtual time, it is notified of each write instead.
 */
public final class LogTimesRecorder implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 10;

  /** On virtual time, so many instants of a node's output are exact: at most 5 MB of rows. */
  static final int EXACT_ROWS = 1 << 17;

  /**
   * After each so many rows of a node, the least time between its rows doubles. A node that logs
   * without pause for a year thus gets fewer than 170,000 rows, or 8 MB.
   */
  static final int ROWS_PER_DOUBLING = 8_192;

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("log-times").factory());
  private final OutputStream out;
  private final List<Log> logs;
  private final LongSupplier clock;
  private final Consumer<String> warnings;
  private boolean over;

  /** One node's log, as of its latest row. */
  private static final class Log {
    final String node;
    final File file;
    long size;
    long rows;

    /** The latest time at which it is known to have had that size. */
    long unchanged;

    long nextRow;

    /** The times of the first and the last reported write that have no row yet. */
    LogTimes.@Nullable Arrival written;

    Log(String node, File file) {
      this.node = node;
      this.file = file;
    }
  }

  LogTimesRecorder(
      RunFiles run, Collection<String> nodes, LongSupplier clock, Consumer<String> warnings) {
    this.logs = nodes.stream().map(node -> new Log(node, run.nodeLog(node).toFile())).toList();
    this.clock = clock;
    this.warnings = warnings;
    try {
      // Unlike a channel, this stream survives an interrupt.
      this.out = new FileOutputStream(run.logTimes().toFile());
    } catch (IOException e) {
      throw OutputException.cannotWrite(run.logTimes(), e);
    }
    write(LogTimes.HEADER);
  }

  /** Samples until it is closed. {@code clock} is the history's, and is read on any thread. */
  public static LogTimesRecorder start(
      RunFiles run, Collection<String> nodes, LongSupplier clock, Consumer<String> warnings) {
    LogTimesRecorder recorder = new LogTimesRecorder(run, nodes, clock, warnings);
    var _ =
        recorder.timer.scheduleWithFixedDelay(
            () -> recorder.sample(false), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    return recorder;
  }

  /** For virtual time, which reports each write with {@link #wrote}. */
  public static LogTimesRecorder ofWrites(
      RunFiles run, Collection<String> nodes, LongSupplier clock, Consumer<String> warnings) {
    LogTimesRecorder recorder = new LogTimesRecorder(run, nodes, clock, warnings);
    recorder.sample(false);
    return recorder;
  }

  /** Dates the output that a node has just written. */
  public synchronized void wrote(String node) {
    long now = clock.getAsLong();
    for (Log log : logs) {
      if (log.node.equals(node)) {
        if (log.written != null && now > log.written.by() && now >= log.nextRow) {
          writeRow(log);
        }
        log.written = new LogTimes.Arrival(log.written == null ? now : log.written.after(), now);
        log.size = log.file.length();
      }
    }
  }

  /** Beyond the exact rows, a row spans ever more writes, as it does ever more samples. */
  private void writeRow(Log log) {
    if (log.written != null) {
      write(LogTimes.row(log.node, log.size, log.written));
      long beyond = ++log.rows - EXACT_ROWS;
      long gapMillis = beyond < 0 ? 0 : INTERVAL_MILLIS << (beyond / ROWS_PER_DOUBLING);
      log.nextRow = clock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(gapMillis);
      log.unchanged = log.written.by();
      log.written = null;
    }
  }

  synchronized void sample(boolean last) {
    for (Log log : logs) {
      long before = clock.getAsLong();
      long size = log.file.length();
      if (size == log.size) {
        log.unchanged = before;
      } else if (last || before >= log.nextRow) {
        write(LogTimes.row(log.node, size, new LogTimes.Arrival(log.unchanged, clock.getAsLong())));
        log.size = size;
        log.unchanged = before;
        long gapMillis = INTERVAL_MILLIS << (++log.rows / ROWS_PER_DOUBLING);
        log.nextRow = before + TimeUnit.MILLISECONDS.toNanos(gapMillis);
      }
    }
  }

  /** After a missing row, later ones would misdate its lines, so the first failure is final. */
  private synchronized void write(String row) {
    try {
      if (!over) {
        out.write(row.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      over = true;
      warnings.accept("cannot record the times of the nodes' output: " + ErrorText.of(e));
    }
  }

  /** Takes a last sample. Call after the nodes have stopped. */
  @Override
  public synchronized void close() {
    timer.shutdown();
    logs.forEach(this::writeRow);
    sample(true);
    over = true;
    try {
      out.close();
    } catch (IOException _) {
      // Nothing was buffered.
    }
  }
}
