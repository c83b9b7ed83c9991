package dev.assay.workloads;

import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import dev.assay.history.fault.FaultKind;
import java.util.List;

/**
 * Locks that several clients may hold at once. Their histories are those of {@link LockWorkload},
 * without tokens, and an {@code acquire} has the field {@link LockStates#PERMITS} or {@link
 * LockStates#SHARED}.
 */
public abstract class SharedLockWorkload extends BuiltInWorkload {
  /** Enough for two holders and two waiters. */
  private static final int CLIENTS_PER_LOCK = 4;

  private SharedLockWorkload(WorkloadDescriptor.Draft draft) {
    draft.calls = Calls.SHARED_LOCKS;
    draft.clientsPerLock = CLIENTS_PER_LOCK;
    draft.suiteFaults = List.of(FaultKind.PAUSE, FaultKind.ISOLATE_CLIENTS, FaultKind.KILL_LEADER);
    super(draft);
  }

  /** The workload {@code semaphore}. Each has permits for half of its clients. */
  public static final class Semaphore extends SharedLockWorkload {
    public Semaphore() {
      var draft =
          new WorkloadDescriptor.Draft(
              "semaphore", LockWorkload.ACQUIRE, LockWorkload.ALIVE, LockWorkload.RELEASE);
      draft.description = "Acquire and release the permits of semaphores; needs a lease";
      draft.needs = List.of("acquire-permit", "alive", LockWorkload.RELEASE);
      draft.extras =
          leasesWith(Habit.CANCELLATION, Habit.SHARING, Habit.POOL, Habit.QUIET, Habit.RACES);
      super(draft);
    }

    @Override
    public Generator main(Seed seed, int concurrency) {
      int locks = locks(concurrency);
      return leases(
          seed,
          LeaseGenerator.Use.SEMAPHORE,
          concurrency,
          locks,
          Math.ceilDiv(concurrency / locks, 2));
    }
  }

  /** The workload {@code rw-lock}. */
  public static final class ReadWrite extends SharedLockWorkload {
    public ReadWrite() {
      var draft =
          new WorkloadDescriptor.Draft(
              "rw-lock", LockWorkload.ACQUIRE, LockWorkload.ALIVE, LockWorkload.RELEASE);
      draft.description = "Acquire and release read/write locks; needs a lease";
      draft.needs = List.of("acquire-read", "acquire-write", "alive", LockWorkload.RELEASE);
      draft.extras = leasesWith(Habit.values());
      super(draft);
    }

    @Override
    public Generator main(Seed seed, int concurrency) {
      return leases(seed, LeaseGenerator.Use.READ_WRITE, concurrency, locks(concurrency), 1);
    }
  }
}
