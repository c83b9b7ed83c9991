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

  private final Workload workload;
  private final KeysSeen keys = new KeysSeen();
  private final Set<String> oldKeys = new TreeSet<>();

  /** The nodes that have yet to acknowledge a write. */
  private final Set<String> unwritten = new TreeSet<>();

  private Generator writes;

  /** The number of the workload's first operations whose values the history may have. */
  private long used;

  private int skippable = MOST_SKIPPED;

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
  }

  /** Writes through each of these nodes. New keys and values keep a lost write visible. */
  void write(List<String> nodes, Runnable then) {
    reads = null;
    unwritten.addAll(nodes);
    done = then;
  }

  /** Reads all data from each of these nodes. */
  void read(List<String> nodes, Runnable then) {
    reads = workload.finalReads(keys.sample(MOST_KEYS));
    readers = nodes;
    early = false;
    done = then;
  }

  /**
   * Reads from a node although writes follow. This ends at the first operation that the main phase
   * does not have, since a checker may take that to be final.
   */
  void readEarly(String node, Runnable then) {
    read(List.of(node), then);
    early = true;
  }

  /** Drops the current step. */
  void cancel() {
    reads = null;
    unwritten.clear();
    done = null;
  }

  @Override
  public Next next(Context context) {
    Next next = reads == null ? nextWrite(context) : nextRead(reads, context);
    switch (next) {
      case Next.Emit emit when emit.atNanos() <= context.nowNanos() -> {
        reads = reads == null ? null : emit.after();
        return emit.then(this);
      }
      case Next.Emit later -> {
        return new Next.Pending(later.atNanos(), this);
      }
      case Next.Pending pending -> {
        reads = reads == null ? null : pending.after();
        return new Next.Pending(pending.retryAtNanos(), this);
      }
      case Next.Exhausted _ -> {
        Optional<Runnable> then = Optional.ofNullable(done);
        cancel();
        then.ifPresent(Runnable::run);
        return new Next.Pending(Long.MAX_VALUE, this);
      }
    }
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
    if (reads != null) {
      reads = reads.update(ofReaders(context), entry);
    } else if (entry.type() == EntryType.OK && !isRead(entry.f())) {
      unwritten.remove(String.valueOf(entry.node()));
    }
    return this;
  }
}
