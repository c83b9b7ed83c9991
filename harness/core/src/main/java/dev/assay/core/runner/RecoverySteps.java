package dev.assay.core.runner;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The clients' operations after a crash, one step at a time, with one client per node. Like {@link
 * ClientSteering} it has state, and emits only operations that are due. Confined to the driver.
 */
final class RecoverySteps implements Generator {
  private static final int MOST_KEYS = 500;

  /** A workload that emits this many reads in a row has no write. */
  private static final int MOST_READS = 100_000;

  /** How many operations a recovery may skip to reach new keys. */
  private static final int MOST_SKIPPED = 10_000;

  /** How many of the latest keys a workload's own writes get, and how many writes must succeed. */
  private static final int LATEST_KEYS = 4;

  /** The distance between the first values of successive recoveries. */
  private static final long VALUES = 10_000_000;

  /** Where writes replace the final reads, they wait this long for a dead session's lock. */
  private static final long SESSION_NANOS = 12_000_000_000L;

  private static final long WRITES_NANOS = 300_000_000;
  private static final int FINAL_WRITES = 16;

  private final Workload workload;

  /** Null if the writes come from the workload's main generator. */
  private final @Nullable ResumedWrites resumed;

  private final WorkloadTracker tracker;
  private final KeysSeen keys = new KeysSeen();
  private final Set<String> oldKeys = new TreeSet<>();

  /** The nodes that have yet to acknowledge a write. */
  private final Set<String> unwritten = new TreeSet<>();

  private Generator writes;

  /** The number of the workload's first operations whose values the history may have. */
  private long used;

  private int skippable = MOST_SKIPPED;

  private @Nullable Generator writing;
  private @Nullable Generator reads;
  private List<String> readers = List.of();
  private boolean early;
  private @Nullable Runnable done;

  RecoverySteps(Workload workload, Seed seed, int clients, List<Entry> before) {
    this.workload = workload;
    this.writes = workload.main(seed, clients);
    // Each earlier recovery has skipped some operations as well.
    long recoveries = Events.crashes(before).size() - 1L;
    for (Entry entry : before) {
      if (Events.isOfOperation(entry) && entry.type() == EntryType.INVOKE) {
        used += 1 + 10 * recoveries;
        keys.note(entry.key());
        Optional.ofNullable(entry.key()).ifPresent(oldKeys::add);
      }
    }
    used += oldKeys.isEmpty() ? 0 : recoveries * MOST_SKIPPED;
    this.resumed =
        workload
            .afterCrash()
            .filter(_ -> !workload.abilities().contains(Workload.Ability.CRASH_STATES))
            .map(own -> own.after(seed, latestKeys(before), (recoveries + 1) * VALUES))
            .map(own -> new ResumedWrites(own, workload.reads()))
            .orElse(null);
    this.tracker =
        resumed != null && workload instanceof WorkloadTracker.Source source
            ? source.tracker()
            : WorkloadTracker.NONE;
    before.forEach(this::track);
  }

  private static List<String> latestKeys(List<Entry> before) {
    return before.reversed().stream()
        .filter(each -> Events.isOfOperation(each) && each.type() == EntryType.INVOKE)
        .map(Entry::key)
        .filter(Objects::nonNull)
        .distinct()
        .limit(LATEST_KEYS)
        .toList();
  }

  private void track(Entry entry) {
    if (Events.isOfOperation(entry) && entry.type().completes()) {
      tracker.completed(entry);
    }
  }

  /** Whether the final reads need new clients, so that the sessions of the writes have ended. */
  boolean endsSessions(List<String> nodes) {
    return resumed != null && hasFinalReads(nodes);
  }

  private boolean hasFinalReads(List<String> nodes) {
    Context all = new Context(0, List.of(0), nodes.size(), nodes);
    return !(workload.finalReads(keys.sample(MOST_KEYS)).next(all) instanceof Next.Exhausted);
  }

  /** Writes through each of these nodes. New keys and values keep a lost write visible. */
  void write(List<String> nodes, long nowNanos, Runnable then) {
    reads = null;
    writing = resumed;
    if (resumed == null) {
      unwritten.addAll(nodes);
    } else {
      resumed.begin(nodes, LATEST_KEYS, nowNanos + WRITES_NANOS);
    }
    done = then;
  }

  /** Reads all data from each of these nodes, and waits this long for a system that may lag. */
  void read(List<String> nodes, long nowNanos, long lagNanos, Runnable then) {
    if (resumed != null && !hasFinalReads(nodes)) {
      writing = resumed;
      resumed.begin(nodes, FINAL_WRITES, nowNanos + SESSION_NANOS);
    } else {
      List<String> sample = keys.sample(MOST_KEYS);
      reads = tracker.finalReads(sample, lagNanos).orElseGet(() -> workload.finalReads(sample));
    }
    readers = nodes;
    early = false;
    done = then;
  }

  /** Whether the final reads may wait for a system that lags. */
  boolean awaitsLag() {
    return tracker.finalReads(List.of(), 0).isPresent();
  }

  /**
   * Reads from a node although writes follow. This ends at the first operation that the main phase
   * does not have, since a checker may take that to be final.
   */
  void readEarly(String node, Runnable then) {
    // The final reads of other workloads may wait for sessions to end.
    reads = resumed == null ? workload.finalReads(keys.sample(MOST_KEYS)) : null;
    readers = List.of(node);
    early = true;
    done = then;
  }

  /** Drops the current step. */
  void cancel() {
    reads = null;
    writing = null;
    unwritten.clear();
    done = null;
  }

  @Override
  public Next next(Context context) {
    Next next = reads == null ? nextWrite(context) : nextRead(reads, context);
    return switch (next) {
      case Next.Emit emit when emit.atNanos() <= context.nowNanos() -> {
        reads = reads == null ? null : emit.after();
        yield emit.then(this);
      }
      case Next.Emit later -> new Next.Pending(later.atNanos(), this);
      case Next.Pending pending -> {
        reads = reads == null ? null : pending.after();
        yield new Next.Pending(pending.retryAtNanos(), this);
      }
      case Next.Exhausted _ -> {
        Optional<Runnable> then = Optional.ofNullable(done);
        cancel();
        then.ifPresent(Runnable::run);
        yield new Next.Pending(Long.MAX_VALUE, this);
      }
    };
  }

  private Next nextRead(Generator from, Context context) {
    Next next = from.next(ofReaders(context));
    return early && next instanceof Next.Emit emit && !isRead(emit.operation().f())
        ? new Next.Exhausted()
        : next;
  }

  private boolean isRead(String f) {
    return workload.reads().contains(f);
  }

  private Context ofReaders(Context all) {
    List<Integer> free =
        all.free().stream().filter(process -> readers.contains(node(all, process))).toList();
    return new Context(all.nowNanos(), free, readers.size(), readers);
  }

  private static String node(Context context, int process) {
    return context.nodes().get(process % context.slots());
  }

  private Next nextWrite(Context context) {
    if (writing != null) {
      return writing.next(context);
    }
    for (int process : context.free()) {
      if (unwritten.contains(node(context, process))) {
        Context own =
            new Context(context.nowNanos(), List.of(process), context.slots(), context.nodes());
        return new Next.Emit(newWrite(own), process, context.nowNanos(), this);
      }
    }
    return unwritten.isEmpty() ? new Next.Exhausted() : new Next.Pending(Long.MAX_VALUE, this);
  }

  /** A write that the history lacks, to a new key if the workload soon gets to one. */
  private Operation newWrite(Context context) {
    for (; used > 0; used--) {
      writes = emitted(writes, context).after();
    }
    Next.Emit first = firstWrite(writes, context);
    Next.Emit write = first;
    for (; isOld(write) && skippable > 0; skippable--) {
      write = emitted(write.after(), context);
    }
    write = isOld(write) ? first : write;
    writes = write.after();
    keys.note(write.operation().key());
    return write.operation();
  }

  /** Whether it is a read, or has a key from before the crash. */
  private boolean isOld(Next.Emit emit) {
    String key = emit.operation().key();
    return isRead(emit.operation().f()) || (key != null && oldKeys.contains(key));
  }

  private Next.Emit firstWrite(Generator from, Context context) {
    Next.Emit emit = emitted(from, context);
    for (int skipped = 0; isRead(emit.operation().f()); skipped++) {
      if (skipped == MOST_READS) {
        throw new IllegalStateException("the workload " + workload.name() + " emits no write");
      }
      emit = emitted(emit.after(), context);
    }
    return emit;
  }

  private Next.Emit emitted(Generator from, Context context) {
    if (from.next(context) instanceof Next.Emit emit) {
      return emit;
    }
    throw new IllegalStateException("the workload " + workload.name() + " emits no operation");
  }

  @Override
  public Generator update(Context context, Entry entry) {
    track(entry);
    if (reads != null) {
      reads = reads.update(ofReaders(context), entry);
    } else if (resumed != null) {
      keys.note(entry.type() == EntryType.INVOKE ? entry.key() : null);
      var _ = resumed.update(context, entry);
    } else if (entry.type() == EntryType.OK && !isRead(entry.f())) {
      unwritten.remove(String.valueOf(entry.node()));
    }
    return this;
  }
}
