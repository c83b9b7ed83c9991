package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Generators;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;

/**
 * Probes each node until it has answered once. Meanwhile, the first node that has answered gets
 * another probe every second, so that the cluster is not left idle: a node may learn only from the
 * next write that it has caught up, as a member of etcd does after it has installed a snapshot.
 *
 * @param needed the probes that must succeed
 * @param slot that of the first node that has answered, or -1
 * @param dueNanos the time of its next probe
 */
record Probes(Operation probe, Generator needed, int slot, long dueNanos) implements Generator {
  private static final long PAUSE_NANOS = 1_000_000_000;

  /** For a stage with one slot per node. */
  static Generator of(Operation probe) {
    return new Probes(probe, Generators.eachNode(Generators.untilOk(probe)), -1, Long.MAX_VALUE);
  }

  @Override
  public Next next(Context context) {
    return switch (needed.next(context)) {
      case Next.Exhausted exhausted -> exhausted;
      case Next.Emit emit -> emit.then(new Probes(probe, emit.after(), slot, dueNanos));
      case Next.Pending pending -> meanwhile(context, pending);
    };
  }

  private Next meanwhile(Context context, Next.Pending pending) {
    long now = context.nowNanos();
    for (int process : context.free()) {
      if (process % context.slots() == slot && now >= dueNanos) {
        Generator after = new Probes(probe, pending.after(), slot, now + PAUSE_NANOS);
        return new Next.Emit(probe, process, now, after);
      }
    }
    long retryNanos = Math.min(pending.retryAtNanos(), now < dueNanos ? dueNanos : Long.MAX_VALUE);
    return new Next.Pending(retryNanos, new Probes(probe, pending.after(), slot, dueNanos));
  }

  @Override
  public Generator update(Context context, Entry entry) {
    Generator updated = needed.update(context, entry);
    return slot < 0
            && entry.type() == EntryType.OK
            && entry.actor() instanceof Actor.Client(int process, _)
        ? new Probes(probe, updated, process % context.slots(), context.nowNanos() + PAUSE_NANOS)
        : new Probes(probe, updated, slot, dueNanos);
  }
}
