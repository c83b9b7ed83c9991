package dev.assay.virtual.io;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An inotify instance: its watches, and the queue of their events. */
public final class Inotify extends VirtualFile {
  public static final int ACCESS = 0x1;
  public static final int MODIFY = 0x2;
  public static final int ATTRIBUTES = 0x4;
  public static final int CLOSE_WRITER = 0x8;
  public static final int CLOSE_READER = 0x10;
  public static final int OPEN = 0x20;
  public static final int MOVED_FROM = 0x40;
  public static final int MOVED_TO = 0x80;
  public static final int CREATE = 0x100;
  public static final int DELETE = 0x200;
  public static final int DELETE_SELF = 0x400;
  public static final int MOVE_SELF = 0x800;
  public static final int ALL_EVENTS = 0xfff;
  public static final int EXCLUDE_UNLINKED = 0x400_0000;
  public static final int ONLY_NEW = 0x1000_0000;
  public static final int ADD_TO_MASK = 0x2000_0000;
  public static final int IS_FOLDER = 0x4000_0000;

  private static final int OVERFLOW = 0x4000;
  private static final int IGNORED = 0x8000;
  private static final int ONCE = 0x8000_0000;
  private static final int HEAD_BYTES = 16;

  /** Linux's default limits. */
  private static final int MOST_EVENTS = 16_384;

  private static final int MOST_WATCHES = 8_192;

  private final Map<Integer, Watch> watches = new TreeMap<>();
  private final Deque<byte[]> events = new ArrayDeque<>();
  private int lastWatch;
  private boolean overflowed;

  /** The interest of one instance in one file. */
  public final class Watch {
    private final int number = ++lastWatch;
    private final List<Watch> ofFile;
    private int mask;

    private Watch(List<Watch> ofFile) {
      this.ofFile = ofFile;
    }

    private Inotify owner() {
      return Inotify.this;
    }

    /** {@code unlinked}: whether it happened through a name that has been deleted. */
    public void report(int event, int cookie, String name, boolean unlinked) {
      if ((event & mask & ALL_EVENTS) != 0 && !(unlinked && (mask & EXCLUDE_UNLINKED) != 0)) {
        add(number, event, cookie, name);
        if ((mask & ONCE) != 0) {
          end();
        }
      }
    }

    public void end() {
      if (watches.remove(number) != null) {
        ofFile.remove(this);
        add(number, IGNORED, 0, "");
      }
    }
  }

  /** Adds or changes this instance's entry in a file's list of watches, and returns its number. */
  public int watch(List<Watch> ofFile, int mask) {
    Watch watch = ofFile.stream().filter(each -> equals(each.owner())).findFirst().orElse(null);
    Errno.require(watch == null || (mask & ONLY_NEW) == 0, Errno.EEXIST);
    if (watch == null) {
      Errno.require(watches.size() < MOST_WATCHES, Errno.ENOSPC);
      watch = new Watch(ofFile);
      watches.put(watch.number, watch);
      ofFile.add(watch);
    }
    watch.mask = (mask & ADD_TO_MASK) == 0 ? mask : watch.mask | mask;
    return watch.number;
  }

  public void endWatch(int number) {
    Watch watch = watches.get(number);
    if (watch == null) {
      throw new Errno(Errno.EINVAL);
    }
    watch.end();
  }

  private void add(int watch, int event, int cookie, String name) {
    boolean full = events.size() >= MOST_EVENTS;
    byte[] bytes = full ? encode(-1, OVERFLOW, 0, "") : encode(watch, event, cookie, name);
    if (!(full && overflowed) && !Arrays.equals(bytes, events.peekLast())) {
      overflowed |= full;
      events.add(bytes);
      changed(IN);
    }
  }

  private static byte[] encode(int watch, int event, int cookie, String name) {
    byte[] text = name.isEmpty() ? new byte[0] : Bytes.ofText(name);
    int padded = Math.ceilDiv(text.length, HEAD_BYTES) * HEAD_BYTES;
    ByteBuffer bytes = Bytes.buffer(HEAD_BYTES + padded);
    return Bytes.of(bytes.putInt(watch).putInt(event).putInt(cookie).putInt(padded).put(text));
  }

  @Override
  public int readiness() {
    return events.isEmpty() ? 0 : IN;
  }

  @Override
  public byte @Nullable [] read(int most) {
    if (events.isEmpty()) {
      return null;
    }
    Errno.require(events.element().length <= most, Errno.EINVAL);
    ByteQueue taken = new ByteQueue();
    while (!events.isEmpty() && taken.size() + events.element().length <= most) {
      overflowed &= Bytes.wrap(events.element()).getInt() >= 0;
      taken.add(events.remove());
    }
    return taken.take(most);
  }

  @Override
  public int available() {
    return events.stream().mapToInt(event -> event.length).sum();
  }

  @Override
  protected void onClose() {
    watches.values().forEach(watch -> watch.ofFile.remove(watch));
    watches.clear();
  }
}
