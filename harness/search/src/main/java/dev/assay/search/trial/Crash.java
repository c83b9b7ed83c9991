package dev.assay.search.trial;

import dev.assay.history.fault.FaultKind;

/** The fault that is injected into a node at a crash point. */
public enum Crash {
  KILL(FaultKind.KILL, "kill", 0.12),
  POWER_LOSS(FaultKind.POWER_LOSS, "power loss", 0.25),

  /** All nodes lose power, so that only synced data survives. */
  BLACKOUT(FaultKind.POWER_LOSS, "cluster-wide power loss", 0.25),

  /** The call fails, the node continues or exits, and it is restarted later. */
  ERROR(FaultKind.DISK_ERROR, "I/O error", 0.2),

  /** Like {@link #ERROR} without the restart: the other nodes must replace their leader. */
  LASTING_ERROR(FaultKind.DISK_ERROR, "I/O error without restart", 1),

  /** Every sync with data fails while the node completes a bare quorum, which then relies on it. */
  FAILED_WRITE_BACK(FaultKind.DISK_ERROR, "failed write-back", 0.1),

  /** The node's connections break while its disk call is blocked. */
  RESET(FaultKind.RESET, "reset", 0.3),

  /** Only in files in which the system claims to detect damage. */
  BIT_FLIP(FaultKind.BIT_FLIP, "bit flip", 0.12),
  TRUNCATION(FaultKind.TRUNCATE, "truncation", 1);

  /** Added to the cost of a crash that leaves the same files as one at a neighbouring call. */
  private static final double REDUNDANT = 8;

  /** Subtracted from the cost where recovery often fails: a file is empty or was never synced. */
  private static final double SUSPECT = 1;

  private final FaultKind kind;
  private final String word;

  /** Cost per use. A crash's share of the trials is inversely proportional to it. */
  private final double cost;

  Crash(FaultKind kind, String word, double cost) {
    this.kind = kind;
    this.word = word;
    this.cost = cost;
  }

  public FaultKind kind() {
    return kind;
  }

  public String word() {
    return word;
  }

  String family() {
    return FaultFamilies.of(kind.word());
  }

  /** Whether its damage stays hidden until the nodes with intact data are killed. */
  boolean showsOnlyAfterKills() {
    return this == FAILED_WRITE_BACK || this == BIT_FLIP || this == TRUNCATION;
  }

  public boolean fits(CrashPoint point, Target target) {
    boolean started = !point.phase().equals(Phases.FIRST_START);
    return target.can(kind)
        && target.triesCrashes()
        // A schedule cannot aim at that instant, so it gets only computed states.
        && !point.phase().equals(Phases.UNTIL_DELETE)
        && switch (this) {
          case KILL, POWER_LOSS -> true;
          case BLACKOUT ->
              point.event().isEmpty() && target.place().nodes() > 1 && target.canBlackOut();
          case ERROR -> point.atDiskCall();
          case LASTING_ERROR ->
              point.atDiskCall()
                  && point.phase().equals(Phases.NORMAL)
                  && point.role().equals("leader")
                  && target.minority() > 0;
          case FAILED_WRITE_BACK ->
              point.event().startsWith("sync:")
                  && point.phase().equals(Phases.NORMAL)
                  && !point.repeated();
          case RESET -> point.atDiskCall() && started;
          case BIT_FLIP, TRUNCATION ->
              started
                  && target.minority() > 0
                  && (point.event().isEmpty() || point.event().startsWith("sync:"));
        };
  }

  /**
   * A crash with a lower cost is tried sooner. A sync changes nothing that a killed process can
   * see, and only a sync changes what survives a power loss.
   *
   * @param uses how often this crash was tried anywhere
   */
  public double cost(CrashPoint point, int uses) {
    boolean sync = point.event().startsWith("sync:");
    boolean redundant =
        point.atDiskCall()
            && (this == POWER_LOSS ? !sync : sync && (this == KILL || this == RESET));
    boolean empty = this == KILL && point.previous().equals("create:" + point.file());
    boolean unsynced = this == POWER_LOSS && point.event().isEmpty() && !point.previous().isEmpty();
    return cost * (1 + uses) + (redundant ? REDUNDANT : 0) - (empty || unsynced ? SUSPECT : 0);
  }
}
