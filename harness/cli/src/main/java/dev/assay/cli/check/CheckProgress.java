package dev.assay.cli.check;

import dev.assay.checker.Limits;
import dev.assay.engine.Stopwatch;
import dev.assay.output.StatusLine;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** On a terminal, shows a check's progress in one line, updated each second and erased on close. */
final class CheckProgress implements AutoCloseable {

  private final Path file;
  private final StatusLine screen;
  private final Stopwatch watch = new Stopwatch();
  private final AtomicLong bytes = new AtomicLong();
  private final @Nullable ScheduledExecutorService timer;
  private volatile long lines = -1;
  private volatile long timeoutMillis;

  CheckProgress(Path file, StatusLine screen) {
    this.file = file;
    this.screen = screen;
    this.timer =
        screen.terminal()
            ? Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory())
            : null;
    if (timer != null) {
      var _ = timer.scheduleAtFixedRate(this::show, 1, 1, TimeUnit.SECONDS);
    }
  }

  /** The file's stream, with its bytes counted. */
  InputStream counting(InputStream in) {
    return new FilterInputStream(in) {
      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        int count = super.read(target, offset, length);
        bytes.addAndGet(Math.max(0, count));
        return count;
      }
    };
  }

  void checking(long read, Limits limits) {
    timeoutMillis = limits.timeoutMillis();
    lines = read;
  }

  void show() {
    String doing =
        lines < 0
            ? "read %d of %d MB".formatted(bytes.get() >> 20, file.toFile().length() >> 20)
            : "checking %d lines (--timeout %ds)".formatted(lines, timeoutMillis / 1000);
    screen.status("%4d s %.24s: %s".formatted(watch.millis() / 1000, file.getFileName(), doing));
  }

  @Override
  public void close() {
    if (timer != null) {
      timer.close();
    }
    screen.status("");
  }
}
