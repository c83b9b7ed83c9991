package dev.assay.cluster.disk;

import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.disk.DiskCall.Kind;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Streams a node's completed disk calls, with their data, to a file. Each call is stamped on the
 * history's clock before the node sees its result, so every instant is a consistent cut through all
 * disks and the history. A journal describes the disk only up to its last record. Thread-safe.
 */
public final class DiskJournal {
  /** If a node's folder has this file, its disk starts with that content and appends to it. */
  public static final String FILE = "disk.journal";

  static final long MOST_BYTES = 128L << 20;

  /** "AsyDisk" and the version of the format. */
  private static final long MAGIC = 0x4173794469736b01L;

  private static final int HEAD_BYTES = 2 * Long.BYTES;
  private static final List<Kind> KINDS = List.of(Kind.values());

  private final File log;
  private final long originNanos;
  private @Nullable RandomAccessFile out;
  private long size;
  private boolean ofNode = true;

  /** {@code logBytes} is the length of the server's log; {@code ofNode} excludes the harness. */
  record Stamped(DiskCall call, long nanos, long logBytes, boolean ofNode) {
    private byte[] bytes() throws IOException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream(128 + call.data().length);
      DataOutputStream data = new DataOutputStream(bytes);
      data.writeByte(KINDS.indexOf(call.kind()));
      data.writeUTF(call.name());
      data.writeInt(call.file());
      data.writeLong(call.number());
      data.writeInt(call.data().length);
      data.write(call.data());
      data.writeLong(nanos);
      data.writeLong(logBytes);
      data.writeBoolean(ofNode);
      return bytes.toByteArray();
    }
  }

  /** Continues the journal in a node's folder; records nothing if there is none. */
  DiskJournal(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    log = folder.resolve("server.log").toFile();
    out = Files.exists(file) ? new RandomAccessFile(file.toFile(), "rw") : null;
    originNanos = out != null && out.readLong() == MAGIC ? out.readLong() : 0;
    size = out == null ? 0 : out.length();
  }

  /** Creates a journal of a disk with this content. Times will count from {@code originNanos}. */
  public static void create(Path file, DiskImage content, long originNanos) throws IOException {
    try (var data = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      data.writeLong(MAGIC);
      data.writeLong(originNanos);
      for (DiskCall call : content.calls()) {
        data.write(new Stamped(call, 0, 0, false).bytes());
      }
    }
  }

  /** Opens a journal at its first record. */
  static DataInputStream open(Path file) throws IOException {
    var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16));
    byte[] head = in.readNBytes(HEAD_BYTES);
    if (head.length < HEAD_BYTES
        || ByteBuffer.wrap(head).getLong() != MAGIC
        || Files.size(file) > 2 * MOST_BYTES) {
      in.close();
      throw new IOException("not a disk journal of this version of Assay");
    }
    return in;
  }

  /** Null at the end, which may be in the middle of a record. */
  static @Nullable Stamped read(DataInputStream in) throws IOException {
    try {
      int kind = in.readUnsignedByte();
      String name = in.readUTF();
      int file = in.readInt();
      long number = in.readLong();
      int length = in.readInt();
      if (kind >= KINDS.size() || number < 0 || length < 0) {
        throw new IOException("the disk journal is corrupt");
      }
      DiskCall call = new DiskCall(KINDS.get(kind), name, file, number, in.readNBytes(length));
      return new Stamped(call, in.readLong(), in.readLong(), in.readBoolean());
    } catch (EOFException _) {
      return null;
    }
  }

  synchronized boolean isOpen() {
    return out != null;
  }

  /** Marks the following calls as the node's, or as the harness's. */
  synchronized void ofNode(boolean own) {
    ofNode = own;
  }

  /** The position of the next record, for {@link #cancel}. */
  synchronized long position() {
    return size;
  }

  synchronized void add(DiskCall call) {
    if (out == null) {
      return;
    }
    try {
      byte[] bytes =
          new Stamped(call, MonotonicClock.nanos() - originNanos, log.length(), ofNode).bytes();
      out.seek(size);
      out.write(bytes);
      size += bytes.length;
      if (size >= MOST_BYTES || call.kind() == Kind.END) {
        close();
      }
    } catch (IOException _) {
      // The node's call must not fail for this. The run reports an unwritable folder.
      close();
    }
  }

  /** Withdraws an earlier record. */
  synchronized void cancel(long position) throws IOException {
    if (out != null) {
      out.seek(position);
      out.write(KINDS.indexOf(Kind.CANCELLED));
    }
  }

  /** Call at the end, and before the disk changes in a way that no record describes. */
  void end() {
    add(DiskCall.of(Kind.END, ""));
  }

  private void close() {
    try (RandomAccessFile _ = out) {
      out = null;
    } catch (IOException _) {
      // Nothing was buffered.
    }
  }
}
