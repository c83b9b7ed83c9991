package dev.assay.core.recording;

import dev.assay.core.run.ErrorText;
import dev.assay.core.run.LogTimes;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import dev.assay.core.spi.Driver;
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

/**
 * Writes {@link LogTimes} by sampling the size of each node's log. That works however the output
 * gets there, and puts no pipe in its way that could block the node or lose its last lines.
 */
public final class LogTimesRecorder implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 10;

  /** Idle virtual time would otherwise go into sampling. The traced events have the exact times. */
  private static final long VIRTUAL_INTERVAL_MILLIS = 50;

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

  /** Like {@link #start}, but samples in the tasks of a driver on virtual time. */
  public static LogTimesRecorder on(
      Driver driver, RunFiles run, Collection<String> nodes, Consumer<String> warnings) {
    LogTimesRecorder recorder = new LogTimesRecorder(run, nodes, driver::now, warnings);
    recorder.sampleOn(driver);
    return recorder;
  }

  private void sampleOn(Driver driver) {
    sample(false);
    driver.after(TimeUnit.MILLISECONDS.toNanos(VIRTUAL_INTERVAL_MILLIS), () -> sampleOn(driver));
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
    sample(true);
    over = true;
    try {
      out.close();
    } catch (IOException _) {
      // Nothing was buffered.
    }
  }
}
