package dev.assay.virtual.io;

import dev.assay.virtual.linux.Errno;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** An open file description. No method blocks, and errors are thrown as {@link Errno}. */
public abstract class VirtualFile {
  public static final int IN = 0x1;
  public static final int OUT = 0x4;
  public static final int ERROR = 0x8;
  public static final int HANG_UP = 0x10;
  public static final int PEER_ENDED = 0x2000;
  public static final int ANY = -1;

  /** The result of a write that has to wait. */
  public static final int FULL = -1;

  public boolean nonBlocking;
  private final List<IntConsumer> watchers = new ArrayList<>(2);
  private int references;
  private boolean closed;

  /** Adds POLLRDNORM and POLLWRNORM, which mean the same as {@link #IN} and {@link #OUT}. */
  public static int withNormal(int events) {
    return events | (events & (IN | OUT)) << 6;
  }

  /** The events of {@code poll} that hold now. */
  public abstract int readiness();

  /** Up to {@code most} bytes; none at the end, and null if the reader has to wait. */
  public byte @Nullable [] read(int most) {
    throw new Errno(Errno.EBADF);
  }

  /** Returns how many bytes it took, or {@link #FULL}. */
  public int write(byte[] bytes) {
    throw new Errno(Errno.EBADF);
  }

  /** The bytes that a read would return. */
  public int available() {
    return 0;
  }

  /** Called when the last descriptor is closed. */
  protected void onClose() {}

  /** Calls the watcher with the events that may have begun to hold. It must only take note. */
  public final void watch(IntConsumer watcher) {
    watchers.add(watcher);
  }

  public final void unwatch(IntConsumer watcher) {
    watchers.remove(watcher);
  }

  public final void changed(int events) {
    for (int i = 0; i < watchers.size(); i++) {
      watchers.get(i).accept(events);
    }
  }

  public final void retain() {
    references++;
  }

  public final void release() {
    if (--references == 0) {
      close();
    }
  }

  /** Closes it, whatever descriptors it has. */
  public final void close() {
    if (!closed) {
      closed = true;
      onClose();
      changed(ANY);
    }
  }

  public final boolean isClosed() {
    return closed;
  }
}
