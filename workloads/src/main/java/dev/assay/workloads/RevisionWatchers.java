package dev.assay.workloads;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Values;
import dev.assay.checker.revision.RevisionChecker;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The observers of {@link RevisionWorkload}. Each keeps one stream to its node, also while that
 * stalls, and opens and ends watches on it at random. It records every message as it arrives.
 * Confined to the driver.
 */
final class RevisionWatchers implements WorkloadTracker, Generator {
  private static final String FUTURE = "future-watches";
  private static final String REQUESTS = "progress-requests";
  private static final String NOTIFY = "progress-notices";
  private static final String SLOW = "slow-readers";
  static final List<String> FEATURES = List.of(FUTURE, REQUESTS, NOTIFY, SLOW);

  private static final long MILLI = 1_000_000;
  private static final long POLL_NANOS = 40 * MILLI;
  private static final long BATCH = 64;
  private static final int USUAL_WATCHES = 4;
  private static final int SLOW_WATCHES = 10;
  private static final int MOST_RESUMABLE = 8;

  /** No key has this prefix. Its watch gets only notices, and learns what is compacted. */
  private static final String QUIET = "q";

  /** Watches from the past may repeat this many revisions, and more as the store moves on. */
  private static final long FREE_REVISIONS = 50;

  private static final long MOST_CREDIT = 5_000;

  private final List<String> features;
  private final Map<Integer, Watcher> watchers = new TreeMap<>();

  /** The watches that have ended. Any observer may resume one. */
  private final Deque<Position> resumable = new ArrayDeque<>();

  private RandomGenerator random = new Seed(0).random();
  private BiConsumer<Entry, Client.Notice> recorder = (_, _) -> {};
  private long latest;
  private long listed;
  private long compacted;
  private long credit;
  private long lastId;

  /** Where a watch continues; at 0 if it began "now" and is not created yet. */
  private record Position(String prefix, long next) {}

  private static final class Watcher {
    private final Map<Long, Position> open = new TreeMap<>();
    private final Deque<Operation> planned = new ArrayDeque<>();
    private long lasting;
    private long moveNanos;
    private long pollNanos;

    /** A slow reader takes one message after each pause, until {@code paceNanos}. */
    private long pauseNanos;

    private long paceNanos;
  }

  RevisionWatchers(List<String> features) {
    this.features = features;
  }

  @Override
  public Optional<Generator> observers(Seed seed, BiConsumer<Entry, Client.Notice> record) {
    random = seed.random();
    recorder = record;
    return Optional.of(this);
  }

  @Override
  public void completed(Entry entry) {
    if (entry.type() == EntryType.OK && Events.fields(entry).get("revision") instanceof Long now) {
      credit = Math.min(MOST_CREDIT, credit + 2 * Math.clamp(now - latest, 0, MOST_CREDIT));
      latest = Math.max(latest, now);
      listed = entry.f().equals("range") ? now : listed;
    }
  }

  @Override
  public Next next(Context context) {
    long now = context.nowNanos();
    long due = Long.MAX_VALUE;
    for (int process : context.free()) {
      Watcher watcher = watchers.computeIfAbsent(process, _ -> new Watcher());
      if (watcher.paceNanos <= now) {
        changePace(watcher, now);
      }
      if (watcher.moveNanos <= now && watcher.planned.isEmpty()) {
        watcher.moveNanos = now + RevisionWorkload.logUniform(random, 30 * MILLI, 1_500 * MILLI);
        move(watcher);
      }
      if (!watcher.planned.isEmpty()) {
        return new Next.Emit(watcher.planned.remove(), process, now, this);
      }
      if (watcher.pollNanos <= now) {
        watcher.pollNanos = now + Math.max(POLL_NANOS, watcher.pauseNanos);
        long most = watcher.pauseNanos > 0 ? 1 : BATCH;
        return new Next.Emit(new Operation("messages", null, most), process, now, this);
      }
      due =
          Math.min(
              due, Math.min(watcher.paceNanos, Math.min(watcher.moveNanos, watcher.pollNanos)));
    }
    return new Next.Pending(due, this);
  }

  private void changePace(Watcher watcher, long now) {
    boolean slow = features.contains(SLOW) && watcher.pauseNanos == 0 && random.nextBoolean();
    watcher.pauseNanos = slow ? RevisionWorkload.logUniform(random, POLL_NANOS, 1_000 * MILLI) : 0;
    watcher.paceNanos = now + RevisionWorkload.logUniform(random, 1_000 * MILLI, 10_000 * MILLI);
    watcher.pollNanos = now;
    while (slow && watcher.open.size() < SLOW_WATCHES - 2) {
      watch(watcher, new Position(RevisionWorkload.anyPrefix(random), 0));
    }
  }

  /** One watch lasts as long as its stream. Of the others, the newer ones are likelier to end. */
  private void move(Watcher watcher) {
    if (!watcher.open.containsKey(watcher.lasting)) {
      watch(watcher, new Position(RevisionWorkload.anyPrefix(random), 0));
      watcher.lasting = lastId;
    }
    List<Long> ids = List.copyOf(watcher.open.keySet()).reversed();
    int most = watcher.pauseNanos > 0 ? SLOW_WATCHES : USUAL_WATCHES;
    for (int extra = 0; extra <= ids.size() - most; extra++) {
      long id = ids.get((int) RevisionWorkload.logUniform(random, 1, ids.size()) - 1);
      if (id != watcher.lasting && watcher.open.containsKey(id)) {
        ended(watcher.open.remove(id));
        watcher.planned.add(new Operation("unwatch", null, id));
      }
    }
    // A client that has lost its stream opens all its watches again at once.
    do {
      watch(watcher, somewhere());
    } while (watcher.open.size() < USUAL_WATCHES - 1);
    if (features.contains(REQUESTS) && random.nextInt(3) == 0) {
      watcher.planned.add(new Operation("progress", null, null));
    }
  }

  private Position somewhere() {
    String prefix = RevisionWorkload.anyPrefix(random);
    long distance = RevisionWorkload.logUniform(random, 1, 1_000);
    return switch (random.nextInt(8)) {
      case 0 -> new Position(prefix, listed == 0 ? 0 : listed + 1);
      case 1 -> new Position(prefix, latest == 0 ? 0 : Math.max(1, latest + 1 - distance));
      case 2 -> new Position(prefix, Math.max(0, compacted - random.nextInt(2)));
      case 3 -> new Position(QUIET, 1);
      case 4 -> new Position(prefix, features.contains(FUTURE) ? latest + 1 + distance : 0);
      case 5, 6 -> resumable.isEmpty() ? new Position(prefix, 0) : resumable.removeLast();
      default -> new Position(prefix, 0);
    };
  }

  private void watch(Watcher watcher, Position wanted) {
    long repeated = wanted.next == 0 || wanted.prefix.equals(QUIET) ? 0 : latest - wanted.next;
    boolean affordable = repeated <= credit + FREE_REVISIONS;
    credit -= affordable ? Math.clamp(repeated - FREE_REVISIONS, 0, credit) : 0;
    Position position = affordable ? wanted : new Position(wanted.prefix, 0);
    Map<String, Object> request = new TreeMap<>();
    request.put("watch", ++lastId);
    request.put("prefix", position.prefix);
    request.put("from", position.next);
    request.put("notify", features.contains(NOTIFY) && random.nextBoolean());
    watcher.open.put(lastId, position);
    watcher.planned.add(new Operation("watch", null, request));
  }

  private void ended(@Nullable Position position) {
    if (position != null && position.next > 0) {
      resumable.addLast(position);
      if (resumable.size() > MOST_RESUMABLE) {
        resumable.removeFirst();
      }
    }
  }

  @Override
  public Generator update(Context context, Entry entry) {
    if (!(entry.actor() instanceof Actor.Client(int process, _))) {
      return this;
    }
    Watcher watcher = watchers.computeIfAbsent(process, _ -> new Watcher());
    if (entry.type() == EntryType.INVOKE) {
      requested(entry);
    } else if (entry.type() == EntryType.OK && entry.value() instanceof List<?> messages) {
      messages.forEach(message -> received(watcher, entry, (Map<?, ?>) message));
      watcher.pollNanos = messages.size() == BATCH ? 0 : watcher.pollNanos;
    } else if (entry.type() == EntryType.FAIL && entry.f().equals("watch")) {
      ended(watcher.open.remove(Values.number(entry, "watch")));
      watcher.moveNanos = 0;
    } else if (entry.type() == EntryType.INFO) {
      watcher.open.values().forEach(this::ended);
      watchers.remove(process);
    }
    // The scheduler replaces a process after an unknown outcome, or after many failures.
    watchers.keySet().removeIf(old -> old < process && (process - old) % context.slots() == 0);
    return this;
  }

  private void requested(Entry invocation) {
    Object value = Objects.requireNonNullElse(invocation.value(), true);
    if (!invocation.f().equals("messages")) {
      Object request = invocation.f().equals("watch") ? value : Map.of(invocation.f(), value);
      recorder.accept(invocation, new Client.Notice(RevisionChecker.REQUEST, null, request));
    }
  }

  private void received(Watcher watcher, Entry entry, Map<?, ?> message) {
    recorder.accept(entry, new Client.Notice(RevisionChecker.RESPONSE, null, message));
    long id = message.get("watch") instanceof Long number ? number : 0;
    Position position = watcher.open.get(id);
    if (message.containsKey("closed")) {
      watcher.open.values().forEach(this::ended);
      watcher.open.clear();
      watcher.planned.clear();
      watcher.moveNanos = 0;
    } else if (message.get("compacted") instanceof Long oldest) {
      compacted = Math.max(compacted, oldest);
      if (watcher.open.remove(id) != null && watcher.open.size() < SLOW_WATCHES) {
        watch(watcher, new Position(RevisionWorkload.anyPrefix(random), oldest));
      }
    } else if (message.containsKey("cancelled")) {
      ended(watcher.open.remove(id));
    } else if (position != null) {
      long next = Math.max(position.next, reached(message, position) + 1);
      watcher.open.put(id, new Position(position.prefix, next));
    } else if (id == 0 && message.get("progress") instanceof Long reached) {
      watcher.open.replaceAll(
          (_, it) -> it.next == 0 ? it : new Position(it.prefix, Math.max(it.next, reached + 1)));
    }
  }

  /** The revision up to which a message says that its watch is complete. */
  private static long reached(Map<?, ?> message, Position position) {
    Object revision =
        message.get("events") instanceof List<?> events && !events.isEmpty()
            ? ((List<?>) events.getLast()).getLast()
            : message.get(position.next == 0 ? "created" : "progress");
    return revision instanceof Long number ? number : -1;
  }
}
