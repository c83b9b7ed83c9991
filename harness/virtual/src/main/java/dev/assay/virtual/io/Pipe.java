package dev.assay.virtual.io;

import dev.assay.virtual.linux.Errno;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The two ends of a pipe. */
public final class Pipe {
  private static final int CAPACITY = 64 << 10;

  /** A write of up to this size is never split. */
  private static final int ATOMIC = 4_096;

  public final VirtualFile reader = new Reader();
  public final VirtualFile writer = new Writer();
  private final ByteQueue queue = new ByteQueue();

  private final class Reader extends VirtualFile {
    @Override
    public int readiness() {
      return (queue.size() > 0 ? IN : 0) | (writer.isClosed() ? HANG_UP : 0);
    }

    @Override
    public byte @Nullable [] read(int most) {
      if (queue.size() == 0 && !writer.isClosed() && most > 0) {
        return null;
      }
      if (CAPACITY - queue.size() < ATOMIC) {
        writer.changed(OUT);
      }
      return queue.take(most);
    }

    @Override
    public int available() {
      return queue.size();
    }

    @Override
    protected void onClose() {
      writer.changed(ANY);
    }
  }

  private final class Writer extends VirtualFile {
    @Override
    public int readiness() {
      return (CAPACITY - queue.size() >= ATOMIC ? OUT : 0) | (reader.isClosed() ? ERROR : 0);
    }

    @Override
    public int write(byte[] bytes) {
      Errno.require(!reader.isClosed(), Errno.EPIPE);
      int room = CAPACITY - queue.size();
      if (room < Math.min(ATOMIC, bytes.length)) {
        return FULL;
      }
      int count = Math.min(room, bytes.length);
      queue.add(Arrays.copyOf(bytes, count));
      reader.changed(IN);
      return count;
    }

    @Override
    protected void onClose() {
      reader.changed(ANY);
    }
  }
}
