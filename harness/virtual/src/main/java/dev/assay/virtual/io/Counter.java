package dev.assay.virtual.io;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import org.jspecify.annotations.Nullable;

/** The file of an {@code eventfd}, or of a {@code timerfd}'s expirations. */
public class Counter extends VirtualFile {
  /** The highest count, as an unsigned number. */
  private static final long MOST = -2;

  private final boolean semaphore;
  private boolean wasFull;
  private long count;

  public Counter(long count, boolean semaphore) {
    this.count = count;
    this.semaphore = semaphore;
  }

  @Override
  public int readiness() {
    return (count != MOST ? OUT : 0) | (count != 0 ? IN : 0);
  }

  @Override
  public final byte @Nullable [] read(int most) {
    Errno.require(most >= Long.BYTES, Errno.EINVAL);
    if (count == 0) {
      return null;
    }
    long taken = semaphore ? 1 : count;
    count -= taken;
    if (wasFull) {
      wasFull = false;
      changed(OUT);
    }
    return Bytes.ofLongs(taken);
  }

  @Override
  public final int write(byte[] bytes) {
    Errno.require(bytes.length >= Long.BYTES, Errno.EINVAL);
    long more = Bytes.wrap(bytes).getLong();
    Errno.require(Long.compareUnsigned(more, MOST) <= 0, Errno.EINVAL);
    if (Long.compareUnsigned(more, MOST - count) > 0) {
      wasFull = true;
      return FULL;
    }
    add(more);
    return Long.BYTES;
  }

  public final void add(long more) {
    count += more;
    wasFull |= count == MOST;
    changed(IN);
  }

  public final void clear() {
    count = 0;
  }
}
