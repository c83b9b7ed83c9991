package dev.assay.simulator;

import dev.assay.server.log.LogBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Corruption of durable data that the node must detect at startup and that other nodes also have.
 *
 * <p>A crash may leave any part of the newest log segment's last batch. So a bit flip in that
 * batch, or a truncation anywhere in that segment, looks like an unacknowledged torn tail that the
 * node may discard. No server could tell the difference, even if the batch was acknowledged and is
 * now lost. (Protocol-aware recovery, FAST 2018, needs a separately stored identifier for that.)
 * Hence a bit is flipped only before a later durable batch ({@link SimFile#settled}), and the
 * newest segment is never truncated. Snapshots count only once complete, so the newest may be
 * damaged anywhere; older ones are never read.
 */
record Damage(SimDisk disk, Place place, String what, BooleanSupplier unchanged, Runnable repair) {

  /** The prefix of a file that may be damaged. */
  record Place(String name, SimFile file, int end) {}

  Damage {
    disk.aboutToDamage();
  }

  /** Flips a bit in file {@code choice} (modulo their number); null if none is eligible. */
  static @Nullable Damage flip(SimDisk disk, long choice, long millionths, int bit) {
    Place place = choose(places(disk, true), choice);
    if (place == null) {
      return null;
    }
    SimFile file = place.file();
    int offset = (int) (place.end() * millionths / 1_000_000);
    byte flipped = (byte) (file.content()[offset] ^ 1 << bit);
    String what = "bit " + bit + " of byte " + offset + " of " + place.name() + " is flipped";
    BooleanSupplier unchanged = () -> file.length() > offset && file.content()[offset] == flipped;
    Damage damage = new Damage(disk, place, what, unchanged, () -> file.flip(offset, bit));
    file.flip(offset, bit);
    return damage;
  }

  /** Truncates a file in which that must be detected; null if there is none. */
  static @Nullable Damage cut(SimDisk disk, long choice, long millionths) {
    Place place = choose(places(disk, false), choice);
    if (place == null) {
      return null;
    }
    SimFile file = place.file();
    SimFile before = file.copy();
    int offset = 1 + (int) ((place.end() - 1) * millionths / 1_000_000);
    String what = place.name() + " ends at byte " + offset + " instead of " + place.end();
    Damage damage =
        new Damage(disk, place, what, () -> file.length() == offset, () -> file.restore(before));
    file.damageFrom(offset);
    return damage;
  }

  private static @Nullable Place choose(List<Place> places, long choice) {
    return places.isEmpty() ? null : places.get((int) Math.floorMod(choice, (long) places.size()));
  }

  /** The segments that recovery reads, oldest first, and the newest snapshot. */
  private static List<Place> places(SimDisk disk, boolean newestSegmentToo) {
    List<Place> segments = new ArrayList<>();
    Place snapshot = null;
    long before = LogBytes.NONE;
    for (String name : disk.log().list()) {
      long number = LogBytes.segment(name);
      if (number != LogBytes.NONE) {
        if (number != before + 1) {
          segments.clear();
        }
        before = number;
        segments.add(whole(disk, name));
      } else if (LogBytes.snapshot(name) != LogBytes.NONE) {
        snapshot = whole(disk, name);
      }
    }
    if (!segments.isEmpty()) {
      Place newest = segments.removeLast();
      if (newestSegmentToo) {
        segments.add(new Place(newest.name(), newest.file(), newest.file().settled()));
      }
    }
    if (snapshot != null) {
      segments.add(snapshot);
    }
    segments.removeIf(place -> place.end() < 2);
    return segments;
  }

  private static Place whole(SimDisk disk, String name) {
    SimFile file = Objects.requireNonNull(disk.find(name));
    return new Place(name, file, file.durable());
  }

  /** Whether the damage is still in the file. */
  boolean there() {
    return place.file().equals(disk.find(place.name())) && unchanged.getAsBoolean();
  }

  /** Restores the data, as from a mirror, unless the node has replaced it. */
  void undo() {
    disk.repaired();
    if (there()) {
      repair.run();
    }
  }
}
