package dev.assay.core.runner;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Workload;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs a workload's {@linkplain Workload#afterCrash writes after a crash} in rounds. A round is
 * exhausted when each of its nodes has answered a write. Confined to the driver.
 */
final class ResumedWrites implements Generator {
  private final List<String> reads;
  private final Set<String> unanswered = new TreeSet<>();
  private Generator writes;
  private List<String> nodes = List.of();
  private int wanted;
  private long untilNanos;

  ResumedWrites(Generator writes, List<String> reads) {
    this.writes = writes;
    this.reads = reads;
  }

  /** Begins a round that also lasts until this many writes have succeeded, or until that time. */
  void begin(List<String> through, int successes, long nanos) {
    nodes = through;
    unanswered.clear();
    unanswered.addAll(through);
    wanted = successes;
    untilNanos = nanos;
  }

  @Override
  public Next next(Context all) {
    long now = all.nowNanos();
    if (unanswered.isEmpty() && (wanted <= 0 || now >= untilNanos)) {
      return new Next.Exhausted();
    }
    List<Integer> free =
        all.free().stream()
            .filter(process -> nodes.contains(all.nodes().get(process % all.slots())))
            .toList();
    long look = now < untilNanos ? untilNanos : Long.MAX_VALUE;
    return switch (writes.next(new Context(now, free, all.slots(), all.nodes()))) {
      case Next.Emit emit when emit.atNanos() <= now -> {
        writes = emit.after();
        yield emit.then(this);
      }
      case Next.Emit later -> new Next.Pending(Math.min(look, later.atNanos()), this);
      case Next.Pending pending -> {
        writes = pending.after();
        yield new Next.Pending(Math.min(look, pending.retryAtNanos()), this);
      }
      case Next.Exhausted end -> end;
    };
  }

  @Override
  public Generator update(Context context, Entry entry) {
    writes = writes.update(context, entry);
    boolean ok = entry.type() == EntryType.OK;
    if (!reads.contains(entry.f()) && (ok || Boolean.TRUE.equals(entry.answered()))) {
      unanswered.remove(String.valueOf(entry.node()));
      wanted -= ok ? 1 : 0;
    }
    return this;
  }
}
