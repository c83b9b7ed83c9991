package dev.assay.simulator;

import dev.assay.server.env.Disk;
import dev.assay.server.env.Event;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A byte-level model of a node's disk. Contents become durable by a file sync, names by a directory
 * sync; a power loss keeps an arbitrary subset of what was not synced.
 *
 * <p>After a failed write or sync, unsynced data is undefined, as on Linux: some pages are dropped
 * as if written, and a later successful sync does not cover them (Rebello et al., "Can Applications
 * Recover from fsync Failures?", USENIX ATC 2020). So the process is notified once and its later
 * calls have no effect: it can only exit.
 */
final class SimDisk {
  /** The delay until a process is notified of a failure. */
  private static final long FAILURE_NANOS = 50_000;

  private final World world;
  private final RandomGenerator random;
  private TreeMap<String, SimFile> names = new TreeMap<>();
  private TreeMap<String, SimFile> durableNames = new TreeMap<>();
  private final List<NameChange> unsynced = new ArrayList<>();
  private long meanSyncNanos = 500_000;
  private long extraSyncNanos;
  private boolean full;
  private @Nullable Failing failing;
  private boolean damaged;
  private long refusals;
  private Runnable whenFailing = () -> {};
  private long incarnation;
  private long nextToken;
  private double nanosPerByte;
  private final DiskLane log = new DiskLane();
  private final DiskLane snapshots = new DiskLane();

  /** Whether a call of the current incarnation has failed. */
  private boolean failed;

  private Consumer<Event> listener = _ -> {};
  private Watcher watcher = new Watcher() {};

  enum Failing {
    WRITE,
    SYNC
  }

  /** Notified right after data becomes durable or may have been lost. */
  interface Watcher {
    /** A file's durable length has changed. */
    default void bytes(SimFile file) {}

    /** The result of {@link SimDisk#certain} may have changed. */
    default void names() {}

    /** Bytes that were durable are about to be damaged. */
    default void damaged() {}
  }

  /** A change of the directory that a power loss may undo. */
  private record NameChange(List<String> removed, Map<String, SimFile> set) {
    void applyTo(TreeMap<String, SimFile> map) {
      removed.forEach(map::remove);
      map.putAll(set);
    }
  }

  SimDisk(World world, RandomGenerator random) {
    this.world = world;
    this.random = random;
  }

  /** Begins an incarnation of the node, which receives the events of syncs and failures. */
  void serve(Consumer<Event> someone) {
    incarnation++;
    failed = false;
    listener = someone;
  }

  void watch(Watcher someone) {
    watcher = someone;
  }

  /** Must be called before possibly durable bytes are damaged. */
  void aboutToDamage() {
    damaged = true;
    watcher.damaged();
  }

  /** The damage has been undone. */
  void repaired() {
    damaged = false;
  }

  /** The names that survive any power loss, each with all files that it may then refer to. */
  Map<String, List<SimFile>> certain() {
    TreeMap<String, List<SimFile>> certain = new TreeMap<>();
    durableNames.forEach((name, file) -> certain.put(name, new ArrayList<>(List.of(file))));
    for (NameChange change : unsynced) {
      change.removed().forEach(certain::remove);
      change
          .set()
          .forEach((name, file) -> {
            List<SimFile> versions = certain.get(name);
            if (versions != null) {
              versions.add(file);
            }
          });
    }
    return certain;
  }

  void meanSyncNanos(long nanos) {
    meanSyncNanos = nanos;
  }

  /** How long it takes to write a byte; 0 for no time. */
  void nanosPerByte(double nanos) {
    nanosPerByte = nanos;
  }

  /** The queue for the log, and for anything ordered with it. */
  DiskLane log() {
    return log;
  }

  DiskLane snapshots() {
    return snapshots;
  }

  /** Adds this mean delay to every sync; 0 for none. */
  void slowDown(long nanos) {
    extraSyncNanos = nanos;
  }

  long slowedDownBy() {
    return extraSyncNanos;
  }

  /** While the disk is full, writes fail. */
  void full(boolean isFull) {
    full = isFull;
  }

  boolean full() {
    return full;
  }

  /** Makes the next write or sync fail; null for neither. */
  void failNext(@Nullable Failing next) {
    failing = next;
  }

  /** Runs when a call fails, before the process is notified. */
  void whenFailing(Runnable action) {
    whenFailing = action;
  }

  /** The number of failed writes and syncs. */
  long refusals() {
    return refusals;
  }

  /** Whether the disk has failed or is damaged, which allows the node to halt. */
  boolean faulty() {
    return failed || damaged;
  }

  private void write(String name, byte[] bytes) {
    SimFile existing = names.get(name);
    if (existing == null) {
      existing = new SimFile();
      change(new NameChange(List.of(), Map.of(name, existing)));
    }
    existing.append(bytes);
  }

  /** The process is notified a moment later. */
  private void fail(String reason) {
    long mine = incarnation;
    failing = null;
    failed = true;
    refusals++;
    whenFailing.run();
    world.after(
        FAILURE_NANOS,
        () -> {
          if (mine == incarnation) {
            listener.accept(new Event.DiskFailed(reason));
          }
        });
  }

  private void change(NameChange change) {
    change.applyTo(names);
    unsynced.add(change);
    watcher.names();
  }

  private SimFile file(String name) {
    SimFile file = names.get(name);
    if (file == null) {
      throw new IllegalStateException("no file " + name);
    }
    return file;
  }

  @Nullable SimFile find(String name) {
    return names.get(name);
  }

  /** The process dies: its writes stay, and its pending syncs never complete. */
  void loseProcess() {
    incarnation++;
    listener = _ -> {};
    log.clear();
    snapshots.clear();
  }

  /**
   * Before a power loss that spares nothing: undoes all unsynced changes, and returns the number of
   * appended bytes that are lost.
   */
  long loseUnsynced() {
    long lost = names.values().stream().mapToLong(SimFile::loseUnsynced).sum();
    unsynced.clear();
    names = new TreeMap<>(durableNames);
    return lost + names.values().stream().mapToLong(SimFile::loseUnsynced).sum();
  }

  void losePower() {
    loseProcess();
    loseNames();
    names.values().forEach(file -> file.losePower(random));
    watcher.names();
  }

  /** Undoes a random subset of the unsynced name changes; the rest become durable. */
  private void loseNames() {
    TreeMap<String, SimFile> kept = new TreeMap<>(durableNames);
    for (NameChange change : unsynced) {
      if (random.nextBoolean()) {
        change.applyTo(kept);
      }
    }
    unsynced.clear();
    names = kept;
    durableNames = new TreeMap<>(kept);
  }

  /** One of the disk's two independent queues. A sync's time grows with the bytes to write. */
  final class DiskLane implements Disk {
    private static final String LOG = "log.";
    private final TreeMap<String, Long> unwritten = new TreeMap<>();
    private long waiting;
    private long lastCompletion;
    private long delayOfLog;

    /** Bytes that were appended but are not written yet. */
    long waiting() {
      return waiting;
    }

    /** The most bytes of other files that a log sync has waited for. */
    long delayOfLog() {
      return delayOfLog;
    }

    /** Drops the queue when the process dies. */
    void clear() {
      unwritten.clear();
      waiting = 0;
    }

    private void written(long bytes) {
      waiting = Math.max(0, waiting - bytes);
    }

    /** Schedules a sync, in order; runs {@code effect} on success and {@code loss} on failure. */
    private long complete(long bytes, Runnable effect, Runnable loss) {
      long token = ++nextToken;
      long mine = incarnation;
      double share = -Math.log(1 - random.nextDouble());
      long latency = (long) (meanSyncNanos * (0.2 + share) + extraSyncNanos * (0.5 + share / 2));
      // Its bytes are written after those of the previous sync.
      long written = Math.max(world.now(), lastCompletion) + (long) (bytes * nanosPerByte);
      lastCompletion = Math.max(written, Math.max(lastCompletion + 1, world.now() + latency));
      world.at(
          lastCompletion,
          () -> {
            if (mine != incarnation || failed) {
              return;
            }
            if (failing == Failing.SYNC) {
              loss.run();
              fail("input/output error in a sync");
            } else {
              written(bytes);
              effect.run();
              listener.accept(new Event.Synced(token));
            }
          });
      return token;
    }

    @Override
    public void append(String file, byte[] bytes) {
      unwritten.merge(file, (long) bytes.length, Long::sum);
      waiting += bytes.length;
      if (failed) {
        return;
      }
      boolean error = failing == Failing.WRITE;
      if (error || full) {
        write(file, Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)));
        fail(error ? "input/output error in a write" : "no space left on device");
      } else {
        write(file, bytes);
      }
    }

    @Override
    public void truncate(String file, long size) {
      if (failed) {
        return;
      }
      SimFile cut = file(file);
      cut.truncate(size);
      watcher.bytes(cut);
    }

    @Override
    public void rename(String from, String to) {
      if (!failed) {
        change(new NameChange(List.of(from), Map.of(to, file(from))));
      }
    }

    @Override
    public void delete(String file) {
      written(Objects.requireNonNullElse(unwritten.remove(file), 0L));
      if (!failed && names.containsKey(file)) {
        change(new NameChange(List.of(file), Map.of()));
      }
    }

    @Override
    public long sync(String name) {
      if (failed) {
        return ++nextToken;
      }
      SimFile file = file(name);
      int upTo = file.length();
      long bytes = Objects.requireNonNullElse(unwritten.remove(name), 0L);
      if (name.startsWith(LOG)) {
        delayOfLog = Math.max(delayOfLog, waiting - bytes);
      }
      return complete(
          bytes,
          () -> {
            file.synced(upTo);
            watcher.bytes(file);
          },
          () -> {
            file.losePower(random);
            watcher.bytes(file);
          });
    }

    @Override
    public long syncDirectory() {
      List<NameChange> present = List.copyOf(unsynced);
      return complete(
          0,
          () -> {
            for (NameChange change : present) {
              if (unsynced.remove(change)) {
                change.applyTo(durableNames);
              }
            }
            watcher.names();
          },
          () -> {
            loseNames();
            watcher.names();
          });
    }

    @Override
    public List<String> list() {
      return List.copyOf(names.keySet());
    }

    @Override
    public long size(String name) {
      SimFile file = names.get(name);
      return file == null ? -1 : file.length();
    }

    @Override
    public byte[] read(String file, long offset, int length) {
      return file(file).read(offset, length);
    }
  }
}
