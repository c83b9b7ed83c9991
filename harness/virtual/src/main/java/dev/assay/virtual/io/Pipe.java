package dev.assay.virtual.io;

import dev.assay.virtual.linux.Errno;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A pipe with its two first ends. A FIFO closes those, and gets one for each {@link #open}. */
public final class Pipe {
  private static final int FIRST_CAPACITY = 64 << 10;

  /** The default of {@code /proc/sys/fs/pipe-max-size}. */
  private static final int MOST_CAPACITY = 1 << 20;

  /** A write of up to this size is never split. */
  private static final int ATOMIC = 4_096;

  public final VirtualFile reader;
  public final VirtualFile writer;
  private final ByteQueue queue = new ByteQueue();
  private final List<End> ends = new ArrayList<>(2);
  private int capacity = FIRST_CAPACITY;
  private int readers;
  private int writers;

  public Pipe() {
    reader = open(true, false);
    writer = open(false, true);
  }

  public End open(boolean reads, boolean writes) {
    End end = new End(reads, writes);
    ends.add(end);
    readers += reads ? 1 : 0;
    writers += writes ? 1 : 0;
    ends.forEach(each -> each.hasHadWriter |= writers > 0);
    return end;
  }

  public boolean hasReaders() {
    return readers > 0;
  }

  public boolean hasWriters() {
    return writers > 0;
  }

  private void notify(boolean reading, int events) {
    for (int at = 0; at < ends.size(); at++) {
      End end = ends.get(at);
      if (reading ? end.reads : end.writes) {
        end.changed(events);
      }
    }
  }

  /** One open file description of the pipe. */
  public final class End extends VirtualFile {
    public final Pipe pipe() {
      return Pipe.this;
    }

    public final boolean reads;
    public final boolean writes;

    /** A FIFO's reader sees no hang-up before its first writer. */
    private boolean hasHadWriter;

    private End(boolean reads, boolean writes) {
      this.reads = reads;
      this.writes = writes;
    }

    public boolean sharesPipeWith(End other) {
      return ends.contains(other);
    }

    @Override
    public int readiness() {
      int input = (queue.size() > 0 ? IN : 0) | (writers == 0 && hasHadWriter ? HANG_UP : 0);
      int output = (room() >= ATOMIC ? OUT : 0) | (readers == 0 ? ERROR : 0);
      return (reads ? input : 0) | (writes ? output : 0);
    }

    /** Like {@link #read}, but leaves the bytes in the pipe. */
    public byte @Nullable [] peek(int most) {
      return mustWait(most) ? null : queue.peek(most);
    }

    private boolean mustWait(int most) {
      Errno.require(reads, Errno.EBADF);
      return queue.size() == 0 && writers > 0 && most > 0;
    }

    @Override
    public byte @Nullable [] read(int most) {
      if (mustWait(most)) {
        return null;
      }
      if (room() < ATOMIC) {
        Pipe.this.notify(false, OUT);
      }
      return queue.take(most);
    }

    @Override
    public int write(byte[] bytes) {
      Errno.require(writes, Errno.EBADF);
      if (bytes.length == 0) {
        return 0;
      }
      Errno.require(readers > 0, Errno.EPIPE);
      if (room() < Math.min(ATOMIC, bytes.length)) {
        return FULL;
      }
      int count = Math.min(room(), bytes.length);
      queue.add(Arrays.copyOf(bytes, count));
      Pipe.this.notify(true, IN);
      return count;
    }

    public int room() {
      return capacity - queue.size();
    }

    @Override
    public int available() {
      return queue.size();
    }

    public int capacity() {
      return capacity;
    }

    /** Rounds up to a power of two, and returns that. */
    public int resize(int wanted) {
      Errno.require(wanted >= 0, Errno.EINVAL);
      Errno.require(wanted <= MOST_CAPACITY, Errno.EPERM);
      int rounded = Integer.highestOneBit(Math.max(ATOMIC, wanted) * 2 - 1);
      Errno.require(rounded >= queue.size(), Errno.EBUSY);
      capacity = rounded;
      Pipe.this.notify(false, OUT);
      return capacity;
    }

    @Override
    protected void onClose() {
      ends.remove(this);
      readers -= reads ? 1 : 0;
      writers -= writes ? 1 : 0;
      if (ends.isEmpty()) {
        var _ = queue.take(queue.size());
        capacity = FIRST_CAPACITY;
      } else if (readers == 0 || writers == 0) {
        Pipe.this.notify(readers > 0, ANY);
      }
    }
  }
}
