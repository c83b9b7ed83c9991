package dev.assay.cluster.clock;

import dev.assay.cluster.clock.ClockCode.Callers;
import dev.assay.cluster.clock.ClockCode.Shift;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.Optional;

/**
 * The wall clock of a client program's processes, which a {@link VdsoPatch} shifts. Unlike
 * libfaketime, that takes effect at once, and leaves a program alone until it gets such a fault.
 */
public final class ProgramClock {
  private ProgramClock() {}

  /**
   * The result of setting a process's clock.
   *
   * @param obstacle why it cannot be shifted; empty if it can
   * @param shifted whether it has the offset now
   * @param read whether it has read the clock since it got that offset
   */
  public record Seen(String obstacle, boolean shifted, boolean read) {
    private static final Seen NOT_YET = new Seen("", false, false);
  }

  /** The missing prerequisite on this machine, or the empty string. */
  public static String lack() {
    return VdsoImage.here().isEmpty() ? "it needs Linux on x86-64, with a vDSO to patch" : "";
  }

  /**
   * Gives a process this offset unless it has it already. May stop it for a moment, so the caller
   * must exclude other signals meanwhile.
   *
   * @param paused whether it is stopped, and must stay so
   */
  public static Seen set(long pid, Duration offset, boolean paused) throws InterruptedException {
    try (ProcessMemory memory = ProcessMemory.writing(pid)) {
      if (memory.regions().isEmpty() || memory.isLoading()) {
        return Seen.NOT_YET;
      }
      Optional<VdsoPatch> patch = VdsoImage.here().flatMap(image -> VdsoPatch.of(image, memory));
      return patch.isEmpty()
          ? new Seen("Assay can patch only the vDSO of x86-64 programs", false, false)
          : set(pid, patch.get(), offset.toNanos(), paused);
    } catch (AccessDeniedException _) {
      return new Seen("Assay may not access its memory; run Assay as root", false, false);
    } catch (IOException _) {
      // It has exited meanwhile, or runs another program.
      return Seen.NOT_YET;
    }
  }

  private static Seen set(long pid, VdsoPatch patch, long nanos, boolean paused)
      throws IOException, InterruptedException {
    if (!patch.isInstalled()) {
      if (nanos == 0) {
        return new Seen("", true, false);
      }
      if (WallDeadlines.areUsedBy(pid)) {
        return new Seen(
            "it sleeps until times on the wall clock, which the kernel would not shift",
            false,
            false);
      }
      if (!ThreadCalls.whileStopped(pid, paused, at -> patch.install(at, Callers.ALL))) {
        return Seen.NOT_YET;
      }
    }
    if (patch.shift().wallNanos() != nanos) {
      patch.set(new Shift(nanos, 0, 0, 0));
      patch.watch(false);
    }
    return new Seen("", patch.shift().wallNanos() == nanos, patch.lastReading() != 0);
  }
}
