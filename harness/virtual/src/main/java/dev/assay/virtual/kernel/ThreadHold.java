package dev.assay.virtual.kernel;

import dev.assay.cluster.linux.GoProgram;
import dev.assay.history.fault.HeldCalls;
import dev.assay.virtual.linux.ProcStatus;
import dev.assay.virtual.linux.Sys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts a guest's system calls of one class, and keeps the thread that makes the chosen one from
 * running. The guest's other threads go on. Signals for that thread stay pending, as they do while
 * Linux does not schedule it.
 */
public final class ThreadHold {
  private final Guest guest;
  private final HeldCalls calls;
  private final boolean onReturn;
  private final long nanos;
  private long left;
  private @Nullable GuestThread thread;
  private @Nullable Caught caught;
  private long releasedNanos = -1;
  private long busyAtRelease;
  private long otherCalls;
  private final Set<Integer> others = new HashSet<>();
  private final Map<GuestProcess, Boolean> goProcesses = new HashMap<>();

  /**
   * The thread, as its own process sees it, and its call.
   *
   * @param done whether the call has taken effect
   * @param stopped whether the real kernel showed the thread as stopped
   */
  public record Caught(
      int thread,
      String name,
      String call,
      String subject,
      boolean done,
      boolean stopped,
      long atNanos) {}

  /** How long the thread was held, and what the guest's other threads did meanwhile. */
  public record Meanwhile(long nanos, int threads, long calls) {}

  /** Begins to count. The thread of the {@code nth} call is held for {@code nanos}. */
  public ThreadHold(Guest guest, HeldCalls calls, long nth, boolean onReturn, long nanos) {
    this.guest = guest;
    this.calls = calls;
    this.left = nth;
    this.onReturn = onReturn;
    this.nanos = nanos;
    guest.holds.add(this);
  }

  /** Whether the thread must wait before its call has any effect. */
  static boolean holdsBefore(Call call) {
    if (call.guest.holds.isEmpty() || !call.first || call.seenByHolds) {
      return false;
    }
    call.seenByHolds = true;
    call.guest.holds.forEach(hold -> hold.noteOther(call.thread));
    call.site =
        call.guest.holds.stream().anyMatch(ThreadHold::counts) ? CallSite.before(call) : null;
    return call.guest.holds.stream()
        .anyMatch(hold -> !hold.onReturn && hold.catches(call, call.site, false));
  }

  /** Whether the thread must wait before it sees this result. */
  static boolean holdsAfter(Call call, long result) {
    if (call.guest.holds.isEmpty() || result == Call.REPEAT) {
      return false;
    }
    // Whether a receive or a wait had work shows only in its result, so every hold counts it here.
    CallSite late = CallSite.after(call, result);
    CallSite early = call.seenByHolds ? call.site : CallSite.before(call);
    CallSite site = late == null ? early : late;
    return call.guest.holds.stream()
        .filter(hold -> hold.onReturn || late != null)
        .anyMatch(hold -> hold.catches(call, site, result != Call.PASS));
  }

  private boolean counts() {
    return caught == null;
  }

  private void noteOther(GuestThread other) {
    if (caught != null && isAlive()) {
      otherCalls++;
      others.add(other.innerTid);
    }
  }

  private boolean catches(Call call, @Nullable CallSite site, boolean done) {
    if (!counts() || site == null || !site.isOf(calls, isGo(call.process)) || --left > 0) {
      return false;
    }
    thread = call.thread;
    caught =
        new Caught(
            thread.innerTid,
            ProcStatus.read(thread.tid, "comm").strip(),
            Sys.name(call.number),
            site.subject(),
            done,
            ProcStatus.of(thread.tid).field("State").startsWith("t"),
            guest.kernel.timeline.now());
    guest.kernel.timeline.after(nanos, this::release);
    return true;
  }

  private boolean isGo(GuestProcess process) {
    return goProcesses.computeIfAbsent(
        process,
        _ -> {
          try {
            return GoProgram.isAt(Path.of("/proc/" + process.pid + "/exe"));
          } catch (IOException _) {
            // A program that cannot be read is treated like any other.
            return false;
          }
        });
  }

  /** Ends the count or the hold. May be repeated. */
  public void release() {
    if (guest.holds.remove(this) && thread != null) {
      releasedNanos = guest.kernel.timeline.now();
      busyAtRelease = thread.busyNanos;
      if (isAlive()) {
        thread.makeReady();
      }
    }
  }

  /** Call when a thread ends. Its hold ends with it. */
  static void ended(GuestThread gone) {
    for (ThreadHold hold : List.copyOf(gone.process.guest.holds)) {
      if (gone.equals(hold.thread)) {
        hold.release();
      }
    }
  }

  /** Empty while it counts. */
  public Optional<Caught> caught() {
    return Optional.ofNullable(caught);
  }

  /** Only for a thread that was caught and released. */
  public Meanwhile meanwhile() {
    return new Meanwhile(releasedNanos - caught().orElseThrow().atNanos, others.size(), otherCalls);
  }

  /** Whether the thread that was caught still exists. */
  public boolean isAlive() {
    return thread != null && guest.threads.contains(thread);
  }

  /** Whether the released thread has had the processor. */
  public boolean hasGoneOn() {
    return thread != null
        && releasedNanos >= 0
        && (thread.busyNanos > busyAtRelease || !guest.ready.contains(thread));
  }
}
