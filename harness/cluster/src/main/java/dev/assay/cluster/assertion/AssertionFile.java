package dev.assay.cluster.assertion;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.assay.core.spi.Cluster.NodeEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file to which one node writes its assertions. Its name is fixed, because a container keeps
 * its environment, so each start moves the earlier file aside. The node may put anything there:
 * only a regular file is read, and no link is followed. Thread-safe.
 *
 * <p>Some SDKs truncate the file when they start, so the earlier one is moved aside. It lies
 * outside the data folder, where no disk fault reaches it.
 */
public final class AssertionFile {
  public static final String VARIABLE = "ANTITHESIS_SDK_LOCAL_OUTPUT";
  public static final String NAME = "assertions.jsonl";

  /** The bound for all starts of a node together. */
  static final long MOST_BYTES = 256 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(AssertionFile.class);
  private static final int CHUNK_BYTES = 64 << 10;

  /**
   * How much more is read of a file that is too large, since its first lines may hold a failure.
   */
  private static final int LATE_CHUNKS = 16;

  /** The size of a buffer of C's stdio. A writer that never flushes writes multiples of it. */
  private static final int BUFFER_BYTES = 4096;

  private final String node;
  private final Path file;
  private final AssertionEvents events;
  private int starts;
  private long total;
  private long offset;
  private @Nullable Object identity;

  /** The bytes before the offset, which differ if the file was truncated and written again. */
  private byte[] tail = new byte[0];

  /** Of all bytes before the offset, which a second writer with its own offset would change. */
  private final CRC32C sum = new CRC32C();

  private boolean unreadable;

  /** {@code events} gets the assertions as they are read, and must not block. */
  public AssertionFile(String node, Path folder, Consumer<NodeEvent> events) {
    this.node = node;
    this.file = folder.resolve(NAME);
    this.events = new AssertionEvents(node, events);
  }

  /** A node's variables with the file's path, unless the user has given the variable a value. */
  public static Map<String, String> environment(Path folder, Map<String, String> given) {
    Map<String, String> all = new TreeMap<>(given);
    all.putIfAbsent(VARIABLE, folder.resolve(NAME).toString());
    return all;
  }

  /** Reads the rest of the earlier start's file, and moves it to {@code assertions.N.jsonl}. */
  public synchronized void starting() {
    finish();
    try {
      if (Files.exists(file, NOFOLLOW_LINKS)) {
        Path earlier = file.resolveSibling("assertions." + starts + ".jsonl");
        Files.move(file, earlier, StandardCopyOption.ATOMIC_MOVE);
      }
      rewind(null);
    } catch (IOException e) {
      LOG.warn("cannot rename the assertions of {}: {}", node, e.toString());
    }
    starts++;
    unreadable = false;
  }

  /** After {@link #starting}, creates the file for a node whose user is unknown. */
  public synchronized void createForAnyUser() throws IOException {
    if (!Files.exists(file, NOFOLLOW_LINKS)) {
      Files.setPosixFilePermissions(
          Files.createFile(file), PosixFilePermissions.fromString("rw-rw-rw-"));
    }
  }

  /** Reports all lines so far, also an unfinished one, and the count of the malformed ones. */
  public synchronized void finish() {
    read();
    if (offset > 0 && !events.isOver() && wasOverwritten()) {
      startOver(identity);
      read();
    }
    events.endStart(offset > 0 && offset % BUFFER_BYTES == 0);
  }

  private boolean wasOverwritten() {
    CRC32C now = new CRC32C();
    try (FileChannel channel = FileChannel.open(file, READ, WRITE, NOFOLLOW_LINKS)) {
      ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
      for (long at = 0; at < offset; at += CHUNK_BYTES) {
        var _ = channel.read(chunk.clear().limit((int) Math.min(CHUNK_BYTES, offset - at)), at);
        now.update(chunk.flip());
      }
    } catch (IOException _) {
      // The node has removed the file, and with it any record that was not read yet.
    }
    return now.getValue() != sum.getValue();
  }

  /** A record that was written just before the file changed is lost. */
  private void startOver(@Nullable Object key) {
    if (offset > 0) {
      events.endLine();
      events.skip(
          "was overwritten or removed. Several processes may share the file only by appending to"
              + " it; unset "
              + VARIABLE
              + " for the others");
    }
    rewind(key);
  }

  /** Reports the complete lines that are new. */
  public synchronized void read() {
    if (events.isOver() || !Files.exists(file, NOFOLLOW_LINKS)) {
      return;
    }
    try {
      var found = Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS);
      if (!found.isRegularFile()) {
        cannotRead("is not in a regular file");
      } else if (!Objects.equals(found.fileKey(), identity)) {
        startOver(found.fileKey());
        readUpTo(found.size());
      } else if (found.size() != offset) {
        readUpTo(found.size());
      }
    } catch (NoSuchFileException _) {
      // The node has just deleted it.
    } catch (IOException e) {
      cannotRead("cannot be read (" + e.getClass().getSimpleName() + ")");
    }
  }

  private void cannotRead(String problem) {
    if (!unreadable) {
      unreadable = true;
      events.skip(problem);
    }
  }

  private void rewind(@Nullable Object key) {
    events.endLine();
    identity = key;
    offset = 0;
    tail = new byte[0];
    sum.reset();
  }

  private void readUpTo(long size) throws IOException {
    // If a FIFO has just replaced the file, opening it only for reading would block.
    try (FileChannel channel = FileChannel.open(file, READ, WRITE, NOFOLLOW_LINKS)) {
      ByteBuffer before = ByteBuffer.allocate(tail.length);
      var _ = channel.read(before, offset - tail.length);
      if (!Arrays.equals(before.array(), tail)) {
        startOver(identity);
      }
      ByteBuffer chunk = ByteBuffer.allocate(Math.clamp(size - offset, 1, CHUNK_BYTES));
      int late = 0;
      while (offset < size && !events.isOver()) {
        int length = channel.read(chunk.clear(), offset);
        if (length <= 0) {
          return;
        }
        offset += length;
        total += length;
        sum.update(chunk.array(), 0, length);
        tail = Arrays.copyOfRange(chunk.array(), Math.max(0, length - 256), length);
        events.accept(chunk.array(), length);
        // A node can write much faster than this loop parses.
        boolean tooLarge = total + Math.max(0, channel.size() - offset) > MOST_BYTES;
        if (tooLarge && (++late >= LATE_CHUNKS || offset >= size)) {
          events.overrun("wrote more than %d MiB of assertions".formatted(MOST_BYTES >> 20));
        }
      }
    }
  }
}
