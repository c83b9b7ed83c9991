package dev.assay.engine;

import dev.assay.checker.formats.Independent;
import dev.assay.checker.formats.TextInput;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.HistoryReader;
import dev.assay.checker.stream.OpenState;
import dev.assay.checker.stream.StreamingChecker;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks a history while it is written, until a violation, the end of the run, {@link #stop}, or
 * until the file has been idle for a while.
 */
public final class FollowedCheck {
  private static final long PROGRESS_MILLIS = 5_000;
  private static final long POLL_MILLIS = 50;
  private static final int ENTRIES_PER_PROGRESS = 1024;

  private final Path file;
  private final Source source;
  private final Stopwatch watch = new Stopwatch();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private StreamingChecker checker;
  private long reportedMillis;
  private long entries;
  private long operations;
  private long determinate;

  /** Once the checker is stuck, the whole file is checked when it has this many entries. */
  private long wholeAt;

  /**
   * How to read and check the file.
   *
   * @param idle after this long without growth the history counts as complete
   * @param independent whether values are pairs of key and value
   * @param checkers creates the checker from the first line, which identifies the recorder
   * @param whole checks all that the file holds by then; used when the checker is stuck
   */
  public record Source(
      Duration idle,
      boolean independent,
      Function<List<Entry>, StreamingChecker> checkers,
      Supplier<Guarantee> whole,
      Consumer<String> notices,
      Consumer<String> progress) {}

  public record Result(Guarantee guarantee, long operations, long indeterminate, long millis) {}

  public FollowedCheck(Path file, Source source) {
    this.file = file;
    this.source = source;
    this.checker = source.checkers().apply(List.of());
  }

  /** Treats the current read position as the end of the file. Thread-safe. */
  public void stop() {
    stopped.countDown();
  }

  public boolean stopped() {
    return stopped.getCount() == 0;
  }

  public Result run() {
    try (InputStream growing = new GrowingFile(Files.newInputStream(file))) {
      HistoryReader reader = new HistoryReader(TextInput.utf8(growing));
      Guarantee found = follow(reader);
      if (!stopped()) {
        reader.notices().forEach(notice -> source.notices().accept(file + ": " + notice));
      }
      if (found == null) {
        found = checker.violation().orElseGet(checker::finish);
        found = stopped() || checker.stuck().isEmpty() ? found : source.whole().get();
      }
      return new Result(found, operations, operations - determinate, watch.millis());
    } catch (IOException | HistoryException unreadable) {
      throw NoInputException.of(file, unreadable);
    }
  }

  /** Returns a violation if only a check of the whole file found it. */
  private @Nullable Guarantee follow(HistoryReader reader) throws IOException {
    for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
      if (entries++ == 0) {
        checker = source.checkers().apply(List.of(entry));
      }
      if (entry.actor() instanceof Actor.Client) {
        operations += entry.type() == EntryType.INVOKE ? 1 : 0;
        determinate += entry.type().completes() && entry.type() != EntryType.INFO ? 1 : 0;
      }
      checker.accept(source.independent() ? Independent.split(entry) : entry);
      boolean ended = entry.type() == EntryType.EVENT && entry.f().equals(Events.END);
      if (ended || checker.violation().isPresent()) {
        break;
      }
      if (checker.stuck().isPresent() && entries >= wholeAt) {
        if (wholeAt == 0) {
          String now = " Assay runs that search now, and repeats it as the file grows.";
          source.notices().accept(checker.stuck().get() + now);
        }
        wholeAt = 2 * entries;
        Guarantee whole = source.whole().get();
        if (whole.verdict() == Verdict.INVALID) {
          return whole;
        }
      }
      if (entries % ENTRIES_PER_PROGRESS == 0) {
        reportProgress();
      }
    }
    return null;
  }

  private void reportProgress() {
    if (watch.millis() - reportedMillis >= PROGRESS_MILLIS) {
      reportedMillis = watch.millis();
      OpenState state = checker.openState();
      String line =
          "%4d s: %d lines, %d operations".formatted(reportedMillis / 1000, entries, operations)
              + "; in memory: %d open operations, %d values,"
                  .formatted(state.open(), state.values())
              + " %d operations with unknown outcome".formatted(state.adrift());
      source.progress().accept(line);
    }
  }

  /** At the end of the file, waits for more. */
  private final class GrowingFile extends FilterInputStream {
    private long position;
    private long grownMillis;

    GrowingFile(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] bytes, int from, int count) throws IOException {
      while (!stopped()) {
        int got = in.read(bytes, from, count);
        if (got > 0) {
          position += got;
          grownMillis = watch.millis();
          return got;
        }
        if (Files.size(file) < position) {
          throw new IOException("it was truncated while being read");
        }
        reportProgress();
        long idle = source.idle().toMillis();
        if (watch.millis() - grownMillis >= idle) {
          break;
        }
        try {
          boolean _ = stopped.await(Math.min(POLL_MILLIS, idle), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
          throw new IOException("interrupted while waiting for more lines", interrupted);
        }
      }
      return -1;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
  }
}
