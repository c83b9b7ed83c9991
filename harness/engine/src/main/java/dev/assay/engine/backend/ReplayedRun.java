package dev.assay.engine.backend;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.ProgramChecksums;
import dev.assay.virtual.kernel.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** The run that a replay on virtual time is compared with. */
record ReplayedRun(
    String hash,
    String emulation,
    byte[] trail,
    Optional<ProgramChecksums> programs,
    List<String> changes,
    boolean catchesUp) {
  static final String PRESENT_EMULATION = Integer.toString(Fingerprint.EMULATION_VERSION);

  private static final int NAMED_PROGRAMS = 5;

  /** Empty if the run has no hash, as after an interrupt. */
  static Optional<ReplayedRun> of(RunDescription run, RunFiles files, List<String> changes)
      throws IOException {
    String hash = run.hosted().get(RunDescription.HASH);
    if (hash == null) {
      return Optional.empty();
    }
    byte[] trail = Files.exists(files.trail()) ? Files.readAllBytes(files.trail()) : new byte[0];
    return Optional.of(
        new ReplayedRun(
            hash,
            emulation(run),
            trail,
            ProgramChecksums.read(files.checksums()),
            changes,
            run.hosted().containsKey(RunDescription.CATCHES_UP)));
  }

  /** The claims for a replay. Assay's own claim on catching up may be newer than the run. */
  ClaimedInvariants repeated(ClaimedInvariants claims) {
    return claims.builtIn() && !catchesUp ? claims.catchingUp("") : claims;
  }

  static String emulation(RunDescription run) {
    return run.hosted().getOrDefault(RunDescription.EMULATION, "1");
  }

  /** Whether a replay must have the same hash. */
  boolean isComparable() {
    return emulation.equals(PRESENT_EMULATION);
  }

  String changedEmulation() {
    return ("the emulation has changed since the replayed run (from version %s to %s), so the"
            + " replay has its faults, but not its exact course")
        .formatted(emulation, PRESENT_EMULATION);
  }

  /** A sentence on why a replay with these programs may differ. */
  String cause(ProgramChecksums now) throws IOException {
    if (!changes.isEmpty()) {
      return "This replay has changed: " + String.join(", ", changes) + ".";
    }
    String uncontrolled =
        "something that virtual time does not control, such as a file that a program reads or the"
            + " processor's random numbers (RDRAND; docs/reference/virtual-time.md).";
    if (programs.isEmpty()) {
      return "The earlier run has no checksums; the cause is a changed program, or " + uncontrolled;
    }
    List<String> changed = now.changedSince(programs.get());
    if (changed.isEmpty()) {
      return "The programs' checksums are equal, so the cause is " + uncontrolled;
    }
    int named = Math.min(NAMED_PROGRAMS, changed.size());
    return "These files have changed: %s%s."
        .formatted(
            String.join(", ", changed.subList(0, named)),
            named < changed.size() ? " and " + (changed.size() - named) + " more" : "");
  }
}
