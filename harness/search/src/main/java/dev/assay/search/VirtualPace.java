package dev.assay.search;

import dev.assay.engine.VirtualCost;
import java.util.Locale;
import java.util.Optional;

/**
 * Decides from the cost of a search's trials whether virtual time is too slow for a server. The
 * {@link ControlRuns} are too short to show a server that is busy only under load or faults.
 */
final class VirtualPace {
  /** The processor time that the trials together may take beyond the ratio, in any period. */
  private static final long MOST_EXCESS_NANOS = 20_000_000_000L;

  private static final long EARLY_NANOS = 120_000_000_000L;

  /** Virtual time may be this much slower than real time, since it has other benefits. */
  private static final int MOST_RATIO = 2;

  /** A JVM is at its slowest in the first seconds of each of its short lives. */
  private static final int MOST_JVM_RATIO = 5;

  private final int mostRatio;
  private boolean reported;

  /** The period begins here, so that a fast beginning does not hide a slow sequel. */
  private VirtualCost best = VirtualCost.NONE;

  VirtualPace(boolean jvms) {
    this.mostRatio = jvms ? MOST_JVM_RATIO : MOST_RATIO;
  }

  /** A clause for the user, at the first call that finds virtual time too slow. */
  Optional<String> tooSlow(VirtualCost sofar) {
    if (excess(sofar) < excess(best)) {
      best = sofar;
    }
    if (reported || excess(sofar) - excess(best) < MOST_EXCESS_NANOS) {
      return Optional.empty();
    }
    reported = true;
    return Optional.of(
        String.format(
            Locale.ROOT,
            "virtual time is too slow for this server: trials took %.0f s of processor time for"
                + " %.1f s of virtual time",
            (sofar.processorNanos() - best.processorNanos()) / 1e9,
            (sofar.virtualNanos() - best.virtualNanos()) / 1e9));
  }

  private long excess(VirtualCost cost) {
    return cost.processorNanos() - mostRatio * cost.virtualNanos();
  }

  /** Whether trials of this cost may still be discarded. */
  static boolean isEarly(VirtualCost sofar) {
    return sofar.processorNanos() < EARLY_NANOS;
  }
}
