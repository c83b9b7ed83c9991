package dev.assay.virtual.io;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import org.jspecify.annotations.Nullable;

/** The file of an {@code eventfd}, or of a {@code timerfd}'s expirations. */
public class Counter extends VirtualFile {
  private final boolean semaphore;
  private long count;

  public Counter(long count, boolean semaphore) {
    this.count = count;
    this.semaphore = semaphore;
  }

  @Override
  public int readiness() {
    return OUT | (count != 0 ? IN : 0);
  }

  @Override
  public final byte @Nullable [] read(int most) {
    Errno.require(most >= Long.BYTES, Errno.EINVAL);
    if (count == 0) {
      return null;
    }
    long taken = semaphore ? 1 : count;
    count -= taken;
    return Bytes.ofLongs(taken);
  }

  @Override
  public final int write(byte[] bytes) {
    Errno.require(bytes.length >= Long.BYTES, Errno.EINVAL);
    add(Bytes.wrap(bytes).getLong());
    return Long.BYTES;
  }

  public final void add(long more) {
    count += more;
    changed(IN);
  }

  public final void clear() {
    count = 0;
  }
}
