package dev.assay.cluster.disk;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/**
 * The damage to one file, by fault id. It is an overlay on reads: the backing file stays as the
 * node left it, so healing just drops the overlay. The node's writes replace the damage, but it
 * returns if the power fails before they are synced, as on a real disk. Not thread-safe.
 */
final class FileDamages {
  enum State {
    /** The damage is still visible. */
    SHOWN,
    /** The node has overwritten it. */
    REPLACED,
    /** The node kept writing after the truncation, so the lost bytes cannot be restored. */
    CONTINUED
  }

  /** A flipped bit, or a truncation if {@code mask} is 0. */
  private static final class Damage {
    private final long place;
    private final int mask;
    private State state = State.SHOWN;
    private boolean synced;

    private Damage(long place, int mask) {
      this.place = place;
      this.mask = mask;
    }

    private boolean cuts() {
      return state == State.SHOWN && mask == 0;
    }

    private void becomes(State now) {
      if (state == State.SHOWN || (!synced && now == State.REPLACED)) {
        state = now;
      }
    }
  }

  private final Map<Integer, Damage> all = new TreeMap<>();

  void flip(int fault, long offset, int bit) {
    all.put(fault, new Damage(offset, 1 << bit));
  }

  /** Makes the file appear to end at {@code end}, which must not exceed its size. */
  void cut(int fault, long end) {
    all.put(fault, new Damage(end, 0));
  }

  /** The apparent size of a file with the given real size. */
  long size(long size) {
    return all.values().stream()
        .filter(Damage::cuts)
        .mapToLong(damage -> damage.place)
        .reduce(size, Math::min);
  }

  /** Damages the buffer, up to its position. A bit that two faults flip is flipped once. */
  void show(ByteBuffer read, long offset) {
    Map<Integer, Integer> masks = new TreeMap<>();
    for (Damage damage : all.values()) {
      long at = damage.place - offset;
      if (damage.state == State.SHOWN && damage.mask != 0 && at >= 0 && at < read.position()) {
        masks.merge((int) at, damage.mask, (one, other) -> one | other);
      }
    }
    masks.forEach((at, mask) -> read.put(at, (byte) (read.get(at) ^ mask)));
  }

  /** Records a write by the node. */
  void written(long offset, long length) {
    for (Damage damage : all.values()) {
      if (damage.mask != 0 && damage.place >= offset && damage.place < offset + length) {
        damage.becomes(State.REPLACED);
      }
    }
  }

  /** Records that the node truncated the file to this size, or continues from it. */
  void resized(long size) {
    for (Damage damage : all.values()) {
      if (damage.mask == 0) {
        damage.becomes(size == 0 ? State.REPLACED : State.CONTINUED);
      } else if (damage.place >= size) {
        damage.becomes(State.REPLACED);
      }
    }
  }

  /** Records that the node's writes are durable. */
  void synced() {
    all.values().forEach(damage -> damage.synced = damage.state != State.SHOWN);
  }

  /** Records that the node's writes since the last sync were lost. */
  void lost() {
    for (Damage damage : all.values()) {
      if (!damage.synced) {
        damage.state = State.SHOWN;
      }
    }
  }

  /** Removes a fault's damage and returns its state; {@code REPLACED} if there was none. */
  State end(int fault) {
    Damage damage = all.remove(fault);
    return damage == null ? State.REPLACED : damage.state;
  }
}
