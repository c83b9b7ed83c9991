package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.ProcStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Makes an operation race with a thread of a client's library. The next thread that wakes is held
 * back while the operation reaches the program, and the threads then take turns at their calls.
 */
final class Races {
  /** An operation reaches the thread that performs it within about half of this time. */
  private static final long MOST_HEAD_START_NANOS = 400_000;

  private static final long RACE_NANOS = 2_000_000;

  /** A JVM's own threads wake far more often than a library's. This only aims the race. */
  private static final Pattern OF_RUNTIME =
      Pattern.compile("(VM |C[12] Compiler|GC Thread|G1 |Monitor Deflati|Service Thread).*");

  private final Guest guest;
  private final List<Runnable> waiting = new ArrayList<>();
  private long untilNanos;

  Races(Guest guest) {
    this.guest = guest;
  }

  /** Runs {@code woken} in a task of its own when a thread wakes. The result withdraws that. */
  Runnable await(Runnable woken) {
    waiting.add(woken);
    return () -> waiting.remove(woken);
  }

  /** Whether this thread, which is about to wake, is woken later instead. */
  boolean holdsBack(GuestThread thread) {
    if (waiting.isEmpty()
        || OF_RUNTIME.matcher(ProcStatus.of(thread.tid).field("Name")).matches()) {
      return false;
    }
    waiting.forEach(guest.kernel.timeline::post);
    waiting.clear();
    untilNanos = guest.kernel.timeline.now() + RACE_NANOS;
    guest.kernel.timeline.after(guest.choices().nextLong(MOST_HEAD_START_NANOS), thread::wake);
    return true;
  }

  boolean isUnderWay() {
    return guest.kernel.timeline.now() < untilNanos;
  }
}
