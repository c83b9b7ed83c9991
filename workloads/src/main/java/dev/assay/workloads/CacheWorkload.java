package dev.assay.workloads;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Configuration through a watch or a cache. Every client polls its own view of a few keys, and any
 * client changes them, in short bursts of writes and deletes.
 *
 * <p>A key has one write at a time, so its order is known. Its next burst waits until all views
 * have caught up, because a later change would repair a cache that has missed one. In the final
 * phase, each key is then changed once more, which shows a cache that has stopped listening.
 */
public final class CacheWorkload extends BuiltInWorkload {
  private static final String CONFIGURE = "configure";
  private static final String VIEW = "view";
  private static final List<String> KEYS = List.of("c0", "c1", "c2");

  public CacheWorkload() {
    var draft = new WorkloadDescriptor.Draft("cache", CONFIGURE, VIEW);
    draft.description =
        "Change keys that every client follows with a watch or a cache; needs a lease";
    draft.calls = Calls.VIEWS;
    draft.needs = draft.operations;
    draft.extras = leasesWith(Habit.SHARING, Habit.POOL);
    draft.reads = List.of(VIEW);
    draft.suiteFaults =
        List.of(FaultKind.ISOLATE_CLIENTS, FaultKind.RESET, FaultKind.ROLLING_RESTART);
    super(draft);
  }

  @Override
  public boolean hasHolders() {
    return false;
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new Viewers(new Dice(seed), pace(), Map.of(), Map.of(), 0, -1);
  }

  /**
   * One key.
   *
   * @param possible its last acknowledged value, and those of writes that may yet take effect
   * @param writer the slot that is changing it, or -1
   * @param owed the further writes of its burst
   * @param finished whether the final phase has changed it
   */
  private record Key(List<Object> possible, int writer, int owed, boolean finished) {
    static final Key NEW = new Key(List.of(Nil.NIL), -1, 0, false);
    static final int MOST_POSSIBLE = 8;
  }

  /** One client. {@code turn} is the number of its operations. */
  private record Viewer(long dueNanos, long turn, Map<String, Object> seen) {
    static final Viewer NEW = new Viewer(0, 0, Map.of());
  }

  /**
   * The generator.
   *
   * @param viewers by slot
   * @param finalNanos when the final phase began or last changed a key; -1 before that phase
   */
  private record Viewers(
      Dice dice,
      Pace pace,
      Map<Integer, Viewer> viewers,
      Map<String, Key> keys,
      long nextValue,
      long finalNanos)
      implements Generator {
    private Key key(String name) {
      return keys.getOrDefault(name, Key.NEW);
    }

    private Viewer viewer(int slot) {
      return viewers.getOrDefault(slot, Viewer.NEW);
    }

    /** Whether all views are right. A client without one counts only in the final phase. */
    private boolean isSettled(String name, Context context) {
      List<Object> views =
          IntStream.range(0, context.slots())
              .filter(it -> finalNanos >= 0 || viewer(it).seen.containsKey(name))
              .mapToObj(it -> viewer(it).seen.getOrDefault(name, ""))
              .distinct()
              .toList();
      return key(name).writer < 0
          && views.size() == 1
          && key(name).possible.contains(views.getFirst());
    }

    @Override
    public Next next(Context context) {
      long now = context.nowNanos();
      long retry = finalNanos < 0 ? Long.MAX_VALUE : finalNanos + pace.mostPollingNanos();
      if (now >= retry
          || KEYS.stream().allMatch(it -> key(it).finished && isSettled(it, context))) {
        return new Next.Exhausted();
      }
      for (int process : context.free()) {
        Viewer viewer = viewer(process % context.slots());
        if (viewer.dueNanos <= now) {
          return emit(process, KEYS.get((int) (viewer.turn % KEYS.size())), context);
        }
        retry = Math.min(retry, viewer.dueNanos);
      }
      return new Next.Pending(retry, this);
    }

    private Next emit(int process, String name, Context context) {
      RandomGenerator random = dice.random();
      long now = context.nowNanos();
      Key key = key(name);
      boolean due = key.owed > 0 || (!key.finished && isSettled(name, context));
      if (key.writer >= 0 || !due || random.nextInt(key.owed > 0 ? 2 : 3) > 0) {
        Viewers after = new Viewers(dice.next(), pace, viewers, keys, nextValue, finalNanos);
        return new Next.Emit(new Operation(VIEW, name, null), process, now, after);
      }
      boolean last = finalNanos >= 0;
      int owed = last ? 0 : key.owed > 0 ? key.owed - 1 : Math.max(0, random.nextInt(-2, 3));
      Object value = !last && random.nextInt(6) == 0 ? Nil.NIL : nextValue;
      Key written = new Key(key.possible, process % context.slots(), owed, last);
      var after =
          new Viewers(
              dice.next(),
              pace,
              viewers,
              Maps.with(keys, name, written),
              nextValue + 1,
              finalNanos);
      return new Next.Emit(new Operation(CONFIGURE, name, value), process, now, after);
    }

    @Override
    public Generator update(Context context, Entry entry) {
      long now = context.nowNanos();
      int ended = LockStates.endedClient(entry);
      if (ended >= 0) {
        Map<String, Key> freed = new TreeMap<>(keys);
        freed.replaceAll((_, it) -> it.writer == ended ? new Key(it.possible, -1, 1, false) : it);
        Map<Integer, Viewer> others = Maps.with(viewers, ended, Viewer.NEW);
        return new Viewers(dice.next(), pace, others, freed, nextValue, finalNanos);
      }
      if (entry.f().equals(Events.PHASE)) {
        return new Viewers(dice.next(), pace, viewers, keys, nextValue, now);
      }
      return entry.actor() instanceof Actor.Client(int process, _) && entry.type().completes()
          ? completed(process % context.slots(), entry, now)
          : this;
    }

    private Generator completed(int slot, Entry entry, long now) {
      String name = Objects.requireNonNull(entry.key());
      Object value = Objects.requireNonNullElse(entry.value(), Nil.NIL);
      boolean ok = entry.type() == EntryType.OK;
      boolean wrote = entry.f().equals(CONFIGURE);
      Viewer viewer = viewer(slot);
      Viewer later =
          new Viewer(
              now + (wrote && ok ? 0 : pace.poll(dice.random())),
              viewer.turn + (wrote && ok ? 0 : 1),
              ok && !wrote ? Maps.with(viewer.seen, name, value) : viewer.seen);
      return new Viewers(
          dice.next(),
          pace,
          Maps.with(viewers, slot, later),
          wrote && key(name).writer == slot
              ? Maps.with(keys, name, after(name, entry, value))
              : keys,
          nextValue,
          wrote && ok && finalNanos >= 0 ? now : finalNanos);
    }

    /** A write that has no acknowledgement is followed by another. */
    private Key after(String name, Entry write, Object value) {
      Key key = key(name);
      if (write.type() == EntryType.FAIL) {
        return new Key(key.possible, -1, Math.max(1, key.owed), false);
      }
      List<Object> possible = new ArrayList<>(key.possible);
      if (write.type() == EntryType.OK) {
        possible.removeIf(
            it -> viewers.values().stream().anyMatch(one -> it.equals(one.seen.get(name))));
        possible.remove(key.possible.getFirst());
        possible.addFirst(value);
        return new Key(List.copyOf(possible), -1, key.owed, key.finished);
      }
      possible.add(1, value);
      return new Key(
          possible.stream().limit(Key.MOST_POSSIBLE).toList(), -1, Math.max(1, key.owed), false);
    }
  }
}
