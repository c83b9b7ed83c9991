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
  private static final int MOST_SKIPPED = 1_000_000;
  private static final List<String> READS = List.of("read", "look");

  private final Workload workload;
  private final KeysSeen keys = new KeysSeen();
  private final Set<String> oldKeys = new TreeSet<>();

  /** The nodes that have yet to acknowledge a write. */
  private final Set<String> unwritten = new TreeSet<>();

  private Generator writes;

  /** The number of the workload's first operations whose values the history may have. */
  private long used;

  private @Nullable Generator reads;
  private List<String> readers = List.of();
  private @Nullable Runnable done;

  RecoverySteps(Workload workload, Seed seed, int clients, List<Entry> before) {
    this.workload = workload;
    this.writes = workload.main(seed, clients);
    // Each earlier recovery has skipped some operations as well.
    long weight = 1 + 10L * (Events.crashes(before).size() - 1);
    for (Entry entry : before) {
      if (Events.isOfOperation(entry) && entry.type() == EntryType.INVOKE) {
        used += weight;
        keys.note(entry.key());
        Optional.ofNullable(entry.key()).ifPresent(oldKeys::add);
      }
    }
  }

  /** Writes through each of these nodes. New keys and values keep a lost write visible. */
  void write(List<String> nodes, Runnable then) {
    reads = null;
    unwritten.addAll(nodes);
    done = then;
  }

  /** Reads all data from one node, or from all. */
  void read(List<String> nodes, Runnable then) {
    reads = workload.finalReads(keys.sample(MOST_KEYS));
    readers = nodes;
    done = then;
  }

  /** Drops the current step. */
  void cancel() {
    reads = null;
    unwritten.clear();
    done = null;
  }

  @Override
  public Next next(Context context) {
    Next next = reads == null ? nextWrite(context) : reads.next(ofReaders(context));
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

  private Operation newWrite(Context context) {
    for (int skipped = 0;
        skipped < MOST_SKIPPED && writes.next(context) instanceof Next.Emit emit;
        skipped++) {
      writes = emit.after();
      Operation operation = emit.operation();
      boolean fresh = operation.key() == null ? --used < 0 : !oldKeys.contains(operation.key());
      if (fresh && !READS.contains(operation.f())) {
        keys.note(operation.key());
        return operation;
      }
    }
    throw new IllegalStateException("the workload " + workload.name() + " has no new write");
  }

  @Override
  public Generator update(Context context, Entry entry) {
    if (reads != null) {
      reads = reads.update(ofReaders(context), entry);
    } else if (entry.type() == EntryType.OK && !READS.contains(entry.f())) {
      unwritten.remove(String.valueOf(entry.node()));
    }
    return this;
  }
}
