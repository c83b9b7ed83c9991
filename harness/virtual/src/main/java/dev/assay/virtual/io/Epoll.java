package dev.assay.virtual.io;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/** An epoll instance, with level-triggered, edge-triggered and one-shot entries. */
public final class Epoll extends VirtualFile {
  /** The size of {@code struct epoll_event}. */
  public static final int EVENT_BYTES = 12;

  private static final int ONE_SHOT = 1 << 30;
  private static final int EDGE = 1 << 31;

  private final Map<Key, Interest> interests = new LinkedHashMap<>();

  /** The entries that may be ready, oldest first. */
  private final Set<Interest> candidates = new LinkedHashSet<>();

  private record Key(int descriptor, VirtualFile file) {}

  private final class Interest implements IntConsumer {
    private final Key key;
    private int events;
    private long data;

    Interest(Key key) {
      this.key = key;
    }

    @Override
    public void accept(int changes) {
      if (key.file.isClosed()) {
        interests.remove(key);
        candidates.remove(this);
      } else if ((withNormal(changes) & events) != 0) {
        candidates.add(this);
        changed(IN);
      }
    }

    int ready() {
      return withNormal(key.file.readiness()) & events;
    }
  }

  public void add(int descriptor, VirtualFile file, int events, long data) {
    Errno.require(!file.equals(this), Errno.EINVAL);
    Errno.require(!(file instanceof Epoll inner && inner.contains(this)), Errno.ELOOP);
    Interest interest = new Interest(new Key(descriptor, file));
    Errno.require(interests.putIfAbsent(interest.key, interest) == null, Errno.EEXIST);
    file.watch(interest);
    modify(descriptor, file, events, data);
  }

  private boolean contains(Epoll other) {
    return interests.keySet().stream()
        .anyMatch(key -> key.file instanceof Epoll it && (it.equals(other) || it.contains(other)));
  }

  public void modify(int descriptor, VirtualFile file, int events, long data) {
    Interest interest = find(descriptor, file);
    interest.events = events | ERROR | HANG_UP;
    interest.data = data;
    interest.accept(file.readiness());
  }

  public void remove(int descriptor, VirtualFile file) {
    Interest interest = find(descriptor, file);
    interests.remove(interest.key);
    candidates.remove(interest);
    file.unwatch(interest);
  }

  private Interest find(int descriptor, VirtualFile file) {
    Interest interest = interests.get(new Key(descriptor, file));
    if (interest == null) {
      throw new Errno(Errno.ENOENT);
    }
    return interest;
  }

  /** Up to {@code most} events, as {@code epoll_wait} returns them. */
  public byte[] collect(int most) {
    int count = candidates.size();
    ByteBuffer events = Bytes.buffer(Math.min(most, count) * EVENT_BYTES);
    for (int i = 0; i < count && events.hasRemaining(); i++) {
      Interest interest = candidates.iterator().next();
      candidates.remove(interest);
      int ready = interest.ready();
      if (ready != 0) {
        events.putInt(ready).putLong(interest.data);
        if ((interest.events & ONE_SHOT) != 0) {
          interest.events = 0;
        } else if ((interest.events & EDGE) == 0) {
          candidates.add(interest);
        }
      }
    }
    return Arrays.copyOf(Bytes.of(events), events.position());
  }

  @Override
  public int readiness() {
    return candidates.stream().anyMatch(interest -> interest.ready() != 0) ? IN : 0;
  }

  @Override
  protected void onClose() {
    interests.forEach((key, interest) -> key.file.unwatch(interest));
  }
}
