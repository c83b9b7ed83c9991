package dev.assay.core.runner;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.run.FaultWindows;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.steer.HoldsLeases;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.NemesisEntry;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Keeps the clients of the main phase until the end of the run, as an application keeps its
 * library. Only a fault or a hang ends one. An operation <em>hangs</em> if it has been open for
 * longer than the lease plus the recovery time without a fault; a request for a lock never does,
 * since the guarantee {@code lock-granted} covers it. Confined to the driver.
 */
final class Residents {
  private static final long LOOK_NANOS = 1_000_000_000;
  private static final Generator IDLE = new Idle();

  private final RunnerTasks turns;
  private final RunnerSettings settings;
  private final Scheduler.Settings slots;
  private final boolean holdsLeases;
  private final ClientStage stage;

  /** The clients that each active fault has killed or is about to, by the fault's id. */
  private final Map<Object, List<Integer>> faults = new LinkedHashMap<>();

  /** When each open operation was first seen without a fault. */
  private Map<Long, Long> openSince = Map.of();

  private Runnable done;
  private long endNanos = Long.MAX_VALUE;

  private record Idle() implements Generator {
    @Override
    public Next next(Context context) {
      return new Next.Pending(Long.MAX_VALUE, this);
    }
  }

  /** Shows a generator each client as if it had a node of its own, so that each one reads. */
  private record EachClient(Generator reads, List<String> nodes) implements Generator {
    private Context own(Context context) {
      return new Context(context.nowNanos(), context.free(), context.slots(), nodes);
    }

    @Override
    public Next next(Context context) {
      return switch (reads.next(own(context))) {
        case Next.Emit emit -> emit.then(new EachClient(emit.after(), nodes));
        case Next.Pending(long retryAt, Generator after) ->
            new Next.Pending(retryAt, new EachClient(after, nodes));
        case Next.Exhausted exhausted -> exhausted;
      };
    }

    @Override
    public Generator update(Context context, Entry entry) {
      return new EachClient(reads.update(own(context), entry), nodes);
    }
  }

  /** Runs {@code begun} after the first invocation, and {@code done} when the main phase ends. */
  Residents(RunContext context, Generator work, Runnable begun, Runnable done) {
    Runner.RunParts run = context.parts();
    this.turns = context.turns();
    this.settings = context.settings();
    this.slots = Scheduler.Settings.ofResidents(run.spec().concurrency(), run.cluster().nodes());
    this.holdsLeases = HoldsLeases.in(run.workload());
    this.done = done;
    this.stage = new ClientStage(turns, run, slots, work, context.journal(), begun, this::endPhase);
    turns.after(LOOK_NANOS, this::look);
  }

  ClientStage stage() {
    return stage;
  }

  private void endPhase() {
    Runnable next = done;
    done = () -> {};
    next.run();
  }

  /** Receives every history entry, possibly while the scheduler is writing one. */
  void accept(Entry entry) {
    NemesisEntry step = NemesisEntry.of(entry);
    boolean finishes = entry.f().equals(Events.PHASE) && Events.FINAL.equals(entry.value());
    if (holdsLeases && (finishes || step != NemesisEntry.OTHER)) {
      turns.post(() -> stage.change(scheduler -> scheduler.noticed(turns.now(), entry)));
    }
    if (step != NemesisEntry.OTHER) {
      turns.post(() -> follow(step, entry));
    }
  }

  /** A killed client's successor starts at the heal. */
  private void follow(NemesisEntry step, Entry entry) {
    Map<?, ?> fields = Events.fields(entry);
    Object id = String.valueOf(fields.get(FaultFields.FAULT));
    if (step == NemesisEntry.INJECTING) {
      boolean kills = entry.f().equals(FaultKind.CLIENT_KILL.word());
      faults.put(id, kills ? FaultFields.clients(fields) : List.of());
    } else if (step == NemesisEntry.INJECTED && !FaultWindows.nothingDone(entry)) {
      faults.getOrDefault(id, List.of()).forEach(slot -> stage.endClient(slot, "killed"));
    } else if (step == NemesisEntry.INJECTED || step == NemesisEntry.HEALED) {
      faults.remove(id);
    }
    stage.change(scheduler -> {
      Set<Integer> killed = new LinkedHashSet<>();
      faults.values().forEach(killed::addAll);
      IntStream.range(0, slots.slots()).forEach(it -> scheduler.absent(it, killed.contains(it)));
    });
  }

  private long patienceNanos() {
    return settings.lease().nanos() + settings.recoveryNanos() + settings.operationNanos();
  }

  private void look() {
    long now = turns.now();
    Map<Long, Long> since = new LinkedHashMap<>();
    List<Scheduler.OpenOperation> unhindered = faults.isEmpty() ? stage.open() : List.of();
    for (Scheduler.OpenOperation open : unhindered) {
      since.put(open.op(), openSince.getOrDefault(open.op(), now));
      boolean waits = holdsLeases && LockStates.REQUESTS.contains(open.operation().f());
      if (!waits && now - openSince.getOrDefault(open.op(), now) > patienceNanos()) {
        stage.endClient(open.slot(), "the client hung");
      }
    }
    openSince = since;
    if (stage.isExhausted()) {
      endNanos = Math.min(endNanos, now + settings.operationNanos());
    }
    if (now >= endNanos && !stage.isOver()) {
      stage.abandon("the run ended");
      endPhase();
    } else if (!stage.isOver()) {
      turns.after(LOOK_NANOS, this::look);
    }
  }

  /** Ends the main phase without waiting for open operations, which a fault may be blocking. */
  void endMain() {
    if (!holdsLeases) {
      stage.change(scheduler -> scheduler.switchTo(IDLE));
    }
    turns.post(this::endPhase);
  }

  /** Whether these clients can do the final phase. Every node needs one for its reads. */
  boolean canFinish() {
    return !stage.isOver() && (holdsLeases || slots.slots() >= slots.nodes().size());
  }

  /** The longest time that the final phase of locks may take: any holder may have to expire. */
  long mostFinalNanos() {
    return holdsLeases ? 2 * patienceNanos() + slots.slots() * settings.lease().nanos() : 0;
  }

  /** Runs the final phase for at most this long, and then closes the clients. */
  void finish(Generator reads, long nanos, Runnable finished) {
    done = finished;
    endNanos = turns.now() + nanos;
    if (!holdsLeases) {
      List<String> nodes = IntStream.range(0, slots.slots()).mapToObj(slots::nodeOf).toList();
      stage.change(scheduler -> scheduler.switchTo(new EachClient(reads, nodes)));
    }
  }
}
