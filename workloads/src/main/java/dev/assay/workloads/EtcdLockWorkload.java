package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Map;

/**
 * The operations of {@code lock-fenced} on etcd's own lock service, for which etcd has a separate
 * client. There, an {@code acquire} waits in a queue. Its value has {@code patienceMillis}, after
 * which the client ends its lease, as happens when an application closes its session or stalls.
 */
public final class EtcdLockWorkload extends BuiltInWorkload {
  /** Enough that most acquisitions wait, and several at once. */
  private static final int CLIENTS_PER_LOCK = 4;

  /** From less than one hold to several, at the usual rate. */
  private static final List<Long> PATIENCE_MILLIS = List.of(10L, 50L, 250L, 500L);

  /**
   * After this many operations, fresh locks replace the old ones. An abandoned key blocks its lock
   * until its lease expires, and every new leader extends all leases.
   */
  private static final long GENERATION = 100;

  public EtcdLockWorkload() {
    var draft =
        new WorkloadDescriptor.Draft(
            "etcd-lock", LockWorkload.ACQUIRE, LockWorkload.ALIVE, LockWorkload.RELEASE);
    draft.clientsPerLock = CLIENTS_PER_LOCK;
    draft.description =
        "Like lock-fenced, but clients wait for the locks of etcd's own lock service";
    draft.specialApi = "etcd's lock service";
    draft.suiteFaults = List.of(FaultKind.PAUSE, FaultKind.PARTITION_LEADER, FaultKind.KILL_LEADER);
    draft.afterCrash = (seed, _, first) -> generator(seed, 1, first);
    draft.priority = 2;
    draft.extras = List.of(LEASES);
    super(draft);
  }

  @Override
  public WorkloadTracker tracker() {
    return new SecondHolderSeen(LockWorkload.ALIVE, LockWorkload.TOKEN);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    int locks = locks(concurrency);
    return holdsLeases()
        ? leases(seed, LeaseGenerator.Use.LOCK, concurrency, locks, 1)
        : generator(seed, locks, 0);
  }

  private static Generator generator(Seed seed, int locks, long first) {
    return new Waiting(
        new Dice(seed.fork("patience")),
        new LockWorkload.LockGenerator(new Dice(seed), locks, first, Map.of()));
  }

  /** Adds a patience and the generation of its lock to each acquisition of {@code locks}. */
  record Waiting(Dice dice, Generator locks) implements Generator {
    @Override
    public Next next(Context context) {
      return switch (locks.next(context)) {
        case Next.Emit emit ->
            new Next.Emit(
                patient(emit.operation()),
                emit.process(),
                context.nowNanos(),
                new Waiting(dice.next(), emit.after()));
        case Next.Pending(long retryAt, Generator after) ->
            new Next.Pending(retryAt, new Waiting(dice, after));
        case Next.Exhausted end -> end;
      };
    }

    private Operation patient(Operation operation) {
      if (!operation.f().equals(LockWorkload.ACQUIRE)) {
        return operation;
      }
      long millis = PATIENCE_MILLIS.get(dice.random().nextInt(PATIENCE_MILLIS.size()));
      long item = number(operation, LockWorkload.ITEM);
      return new Operation(
          operation.f(),
          key(operation) + "-" + item / GENERATION,
          Maps.fields(LockWorkload.ITEM, item, LeaseGenerator.PATIENCE, millis));
    }

    @Override
    public Generator update(Context context, Entry entry) {
      return new Waiting(dice, locks.update(context, entry));
    }
  }
}
