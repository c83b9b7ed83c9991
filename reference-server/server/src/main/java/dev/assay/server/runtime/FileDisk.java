package dev.assay.server.runtime;

import dev.assay.server.env.Disk;
import dev.assay.server.env.Event;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory of real files. One thread makes all changes in call order, so the caller never waits
 * for the disk; reads see the changes made so far. Nothing is done after the first failure. Syncs
 * that queue up during another one are done together (group commit).
 */
final class FileDisk implements Disk, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FileDisk.class);
  private static final int MAX_OPEN_FILES = 8;

  /** The most syncs in one group commit. */
  private static final int MAX_WAITING_SYNCS = 256;

  /** The bytes written after which the waiting syncs are done. */
  private static final long MAX_BYTES_BEFORE_SYNC = 4 << 20;

  private static final int WRITE_BYTES = 256 << 10;

  private final Path directory;
  private final DataDirectory.Folders folders;
  private final LongSupplier tokens;
  private final Executor later;
  private final Consumer<Event> events;
  private final long backlogLimit;
  private final Queue<Task> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong backlog = new AtomicLong();
  private final AtomicBoolean failed = new AtomicBoolean();
  private final Thread thread;
  private volatile boolean closing;

  // Caller's thread only: the tasks not yet handed over.
  private final Queue<Task> asked = new ArrayDeque<>();
  private final Runnable handOver = this::handOver;

  // Disk thread only: the open files, and the waiting syncs with their files.
  private final Map<String, FileChannel> open = new LinkedHashMap<>();
  private final List<Event.Synced> waiting = new ArrayList<>();
  private final List<String> unsynced = new ArrayList<>();
  private final ByteBuffer direct = ByteBuffer.allocateDirect(WRITE_BYTES);
  private long bytesSinceSync;
  private boolean ended;

  /** A task for the disk thread, with its description for error messages. */
  private abstract static class Task {
    final String what;
    final String file;

    Task(String what, String file) {
      this.what = what;
      this.file = checked(file);
    }

    /** Runs on the caller's thread, when the task is handed over. */
    void prepare() {}

    abstract void run() throws IOException;
  }

  private interface Step {
    void run() throws IOException;
  }

  /**
   * Opens an existing directory.
   *
   * @param name the name of the thread
   * @param directory the one of the folders whose files this disk changes; it reads both
   * @param tokens supplies a token per sync; called on the caller's thread
   * @param later hands calls over to the disk thread, in order, when the caller is done
   * @param events receives {@link Event.Synced} and {@link Event.DiskFailed}, on the disk thread
   * @param backlogLimitBytes a larger write backlog counts as a disk failure
   */
  FileDisk(
      String name,
      Path directory,
      DataDirectory.Folders folders,
      LongSupplier tokens,
      Executor later,
      Consumer<Event> events,
      long backlogLimitBytes) {
    this.tokens = tokens;
    this.later = later;
    this.directory = directory;
    this.folders = folders;
    this.events = events;
    this.backlogLimit = backlogLimitBytes;
    this.thread = Thread.ofPlatform().name(name).daemon().start(this::run);
  }

  @Override
  public void append(String file, byte[] bytes) {
    append(file, () -> bytes);
  }

  @Override
  public void append(String file, Supplier<byte[]> bytes) {
    ask(new Append(file, bytes));
  }

  private final class Append extends Task {
    private static final byte[] NONE = {};

    private final Supplier<byte[]> source;
    private byte[] bytes = NONE;

    Append(String file, Supplier<byte[]> source) {
      super("append to", file);
      this.source = source;
    }

    @Override
    void prepare() {
      bytes = source.get();
      if (backlog.addAndGet(bytes.length) > backlogLimit) {
        fail("it is too slow: %d MiB are waiting to be written".formatted(backlogLimit >> 20));
      }
    }

    @Override
    void run() throws IOException {
      backlog.addAndGet(-bytes.length);
      bytesSinceSync += bytes.length;
      FileChannel channel = channel(file);
      for (int done = 0; done < bytes.length; ) {
        int length = Math.min(WRITE_BYTES, bytes.length - done);
        done += channel.write(direct.clear().put(bytes, done, length).flip());
      }
    }
  }

  @Override
  public void truncate(String file, long size) {
    change(
        "truncation of",
        file,
        () -> {
          FileChannel channel = channel(file);
          if (size > channel.size()) {
            throw new IOException(
                "%s has %d bytes and cannot be truncated to %d"
                    .formatted(file, channel.size(), size));
          }
          channel.truncate(size);
        });
  }

  @Override
  public void rename(String from, String to) {
    Path target = folders.resolve(checked(to));
    change(
        "rename of",
        from,
        () -> {
          forget(from);
          discard(to);
          Files.move(
              folders.resolve(from),
              target,
              StandardCopyOption.ATOMIC_MOVE,
              StandardCopyOption.REPLACE_EXISTING);
        });
  }

  @Override
  public void delete(String file) {
    change(
        "delete of",
        file,
        () -> {
          discard(file);
          Files.deleteIfExists(folders.resolve(file));
        });
  }

  @Override
  public long sync(String file) {
    long token = tokens.getAsLong();
    ask(
        new Task("sync of", file) {
          @Override
          void run() {
            joinNextSync(this.file, token);
          }
        });
    return token;
  }

  private void joinNextSync(String file, long token) {
    waiting.add(new Event.Synced(token));
    if (!unsynced.contains(file)) {
      unsynced.add(file);
    }
  }

  @Override
  public long syncDirectory() {
    long token = tokens.getAsLong();
    change(
        "sync of",
        "the directory",
        () -> {
          try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
          }
          events.accept(new Event.Synced(token));
        });
    return token;
  }

  @Override
  public List<String> list() {
    try (Stream<Path> log = Files.list(folders.log());
        Stream<Path> others = Files.list(folders.snapshots())) {
      return Stream.concat(log, others)
          .map(file -> String.valueOf(file.getFileName()))
          .distinct()
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list " + directory, e);
    }
  }

  @Override
  public long size(String file) {
    Path path = folders.resolve(checked(file));
    try {
      return Files.exists(path) ? Files.size(path) : -1;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the size of " + path, e);
    }
  }

  @Override
  public byte[] read(String file, long offset, int length) {
    Path path = folders.resolve(checked(file));
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      long available = Math.max(0, channel.size() - offset);
      ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(length, available));
      while (bytes.hasRemaining()) {
        if (channel.read(bytes, offset + bytes.position()) < 0) {
          break;
        }
      }
      return bytes.hasRemaining() ? Arrays.copyOf(bytes.array(), bytes.position()) : bytes.array();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + path, e);
    }
  }

  /** Finishes the tasks handed over so far, and ends the thread. */
  @Override
  public void close() {
    closing = true;
    LockSupport.unpark(thread);
    try {
      if (!thread.join(Duration.ofSeconds(10))) {
        events.accept(new Event.DiskFailed("it did not respond within 10 s at shutdown"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String checked(String file) {
    if (file.isEmpty() || file.contains("/") || file.equals(".") || file.equals("..")) {
      throw new IllegalArgumentException("not a plain file name: " + file);
    }
    return file;
  }

  /** Queues a step that waits for all earlier syncs. */
  private void change(String what, String file, Step step) {
    ask(
        new Task(what, file) {
          @Override
          void run() throws IOException {
            finishSyncs();
            step.run();
          }
        });
  }

  private void ask(Task task) {
    asked.add(task);
    if (asked.size() == 1) {
      later.execute(handOver);
    }
  }

  /** Wakes the thread once, when a write and its sync are both queued. */
  private void handOver() {
    while (!asked.isEmpty()) {
      Task next = asked.remove();
      next.prepare();
      queue.add(next);
    }
    LockSupport.unpark(thread);
  }

  /** Reports a failure, unless one was reported before. Any thread. */
  private void fail(String reason) {
    if (failed.compareAndSet(false, true)) {
      events.accept(new Event.DiskFailed(reason));
    }
  }

  private void run() {
    try {
      while (!ended) {
        work();
      }
    } catch (Throwable e) {
      LOG.error("the disk thread failed", e);
      fail("the disk thread failed: " + e);
    } finally {
      closeFiles();
    }
  }

  private void work() {
    boolean last = closing;
    Task next = queue.poll();
    // Syncs wait only as long as there is more to do right away.
    if (next == null && waiting.isEmpty()) {
      ended = last;
      if (!ended) {
        LockSupport.park(this);
      }
      if (Thread.currentThread().isInterrupted()) {
        fail("the disk thread was interrupted");
        ended = true;
      }
      return;
    }
    try {
      if (next != null && !failed.get()) {
        next.run();
      }
      if (next == null
          || waiting.size() >= MAX_WAITING_SYNCS
          || bytesSinceSync >= MAX_BYTES_BEFORE_SYNC) {
        finishSyncs();
      }
    } catch (IOException e) {
      String what = next == null ? "sync" : next.what + " " + next.file;
      fail("%s failed in %s: %s".formatted(what, directory, e));
    }
  }

  private void finishSyncs() throws IOException {
    bytesSinceSync = 0;
    if (!failed.get()) {
      for (int i = 0; i < unsynced.size(); i++) {
        channel(unsynced.get(i)).force(false);
      }
      for (int i = 0; i < waiting.size(); i++) {
        events.accept(waiting.get(i));
      }
    }
    unsynced.clear();
    waiting.clear();
  }

  private FileChannel channel(String file) throws IOException {
    FileChannel known = open.get(file);
    if (known != null) {
      return known;
    }
    if (open.size() >= MAX_OPEN_FILES) {
      forget(open.keySet().iterator().next());
    }
    FileChannel channel =
        FileChannel.open(
            folders.resolve(file), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    open.put(file, channel);
    return channel;
  }

  /**
   * Closes a file that may be reopened. It is forced first, since a later write-back error in the
   * kernel would not reach a channel that is opened afterwards.
   */
  private void forget(String file) throws IOException {
    FileChannel channel = open.remove(file);
    if (channel != null) {
      try (channel) {
        channel.force(false);
      }
    }
  }

  private void discard(String file) throws IOException {
    FileChannel channel = open.remove(file);
    if (channel != null) {
      channel.close();
    }
  }

  private void closeFiles() {
    for (FileChannel channel : open.values()) {
      try {
        channel.close();
      } catch (IOException e) {
        fail("closing a file failed in %s: %s".formatted(directory, e));
      }
    }
    open.clear();
  }
}
