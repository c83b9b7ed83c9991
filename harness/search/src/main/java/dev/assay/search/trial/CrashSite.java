package dev.assay.search.trial;

import java.util.Optional;
import java.util.Set;

/**
 * A family of faults aimed at one call, in any phase and role.
 *
 * @param call a crash point's event, or the end of its phase
 */
public record CrashSite(String fault, String call) {
  /** {@code point} is a {@linkplain CrashPoint#key key}. */
  public static CrashSite at(String fault, String point) {
    String[] parts = point.split("\\|", -1);
    return new CrashSite(fault, parts[2].isEmpty() ? "the end of the phase " + parts[0] : parts[2]);
  }

  /** Empty for the control. */
  public static Optional<CrashSite> of(StateCut state) {
    return state.points().stream().findFirst().map(point -> at(state.kind().word(), point));
  }

  /** Empty if the trial aims at no crash point. */
  public static Optional<CrashSite> of(Job job) {
    if (job.state() != null) {
      return of(job.state());
    }
    return Optional.ofNullable(job.aim()).map(aim -> at(aim.crash().family(), aim.point().key()));
  }

  /** A power loss also does what a kill does. */
  public boolean isAmong(Set<CrashSite> sites) {
    return sites.contains(this)
        || (fault.equals(FaultFamilies.POWER_LOSS)
            && sites.contains(new CrashSite(FaultFamilies.KILL, call)));
  }

  /** Equal for a kill and a power loss. */
  public String text() {
    boolean crash = fault.equals(FaultFamilies.KILL) || fault.equals(FaultFamilies.POWER_LOSS);
    return (crash ? "crash" : fault) + " at " + call;
  }
}
