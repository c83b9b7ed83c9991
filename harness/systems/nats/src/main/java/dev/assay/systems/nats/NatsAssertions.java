package dev.assay.systems.nats;

import dev.assay.core.system.Abilities;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The assertions of nats-server 2.15 that only report an error of the disk or damaged data. */
final class NatsAssertions implements Abilities.FaultReports {
  private static final Set<String> WRITE_ERRORS =
      Set.of(
          "Consumer encountered write error",
          "Filestore encountered write error",
          "Filestore msg block encountered flush error",
          "Filestore msg block encountered sync error",
          "Filestore msg block encountered write error",
          "Meta group encountered write error",
          "Raft encountered write error",
          "Stream encountered write error",
          "Stream snapshot flush failed");

  private static final Set<String> READ_ERRORS =
      Set.of("Filestore encountered read error", "Filestore msg block encountered read error");

  private static final List<String> DISK_FAULTS =
      List.of("disk-error", "disk-full", "disk-readonly", "bit-flip", "truncate");

  /** A power loss fails no call, but may leave a torn record. */
  @Override
  public List<String> kindsReportedBy(String message) {
    if (READ_ERRORS.contains(message)) {
      return Stream.concat(DISK_FAULTS.stream(), Stream.of("power-loss")).toList();
    }
    return WRITE_ERRORS.contains(message) ? DISK_FAULTS : List.of();
  }
}
