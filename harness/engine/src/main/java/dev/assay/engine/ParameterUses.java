package dev.assay.engine;

import static dev.assay.history.fault.FaultKind.BIT_FLIP;
import static dev.assay.history.fault.FaultKind.CLOCK_DRIFT;
import static dev.assay.history.fault.FaultKind.CLOCK_JUMP;
import static dev.assay.history.fault.FaultKind.CLOCK_RATE;
import static dev.assay.history.fault.FaultKind.CLOCK_SKEW;
import static dev.assay.history.fault.FaultKind.DATAGRAMS;
import static dev.assay.history.fault.FaultKind.DEAD_CONNECTION;
import static dev.assay.history.fault.FaultKind.DISK_ERROR;
import static dev.assay.history.fault.FaultKind.DISK_FULL;
import static dev.assay.history.fault.FaultKind.DISK_READONLY;
import static dev.assay.history.fault.FaultKind.HOLD_THREAD;
import static dev.assay.history.fault.FaultKind.MEMBERSHIP;
import static dev.assay.history.fault.FaultKind.POWER_LOSS;
import static dev.assay.history.fault.FaultKind.RESET;
import static dev.assay.history.fault.FaultKind.TRUNCATE;

import dev.assay.checker.lease.Habit;
import dev.assay.checker.verdict.Words;
import dev.assay.cluster.fault.MembershipFaults;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.Traffic;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The optional parameters of a schedule's faults: their values, and the kinds that read them. Those
 * that a kind always has are in {@link Parameters}.
 */
final class ParameterUses {
  private static final String FLAG = "true|false";
  private static final String CALL = "(create|write|sync|rename|truncate|delete):[\\w.*?-]+";

  /** {@code form} is the pattern of the values. */
  record Use(String form, List<FaultKind> readers) {
    Use(String form, FaultKind... readers) {
      this(form, List.of(readers));
    }

    Use(String form, Predicate<FaultKind> reads) {
      this(form, Stream.of(FaultKind.values()).filter(reads).toList());
    }
  }

  private static final Use OF_DISK_CALL =
      new Use(CALL, kind -> kind.has(FaultKind.Trait.AT_DISK_CALL));

  static final Map<String, Use> ALL =
      Map.ofEntries(
          Map.entry(FaultAction.AT, OF_DISK_CALL),
          Map.entry(FaultAction.AFTER, OF_DISK_CALL),
          Map.entry(FaultAction.SPARE, new Use("\\d{1,2}", FaultKind.CLIENT_LOST_REPLY)),
          Map.entry(Habit.ONE_CONNECTION, new Use(FLAG, FaultKind.CLIENT_DELAY)),
          Map.entry(FaultAction.SUDDEN, new Use(FLAG, POWER_LOSS)),
          Map.entry(FaultAction.LOSE_ALL, new Use(FLAG, POWER_LOSS)),
          Map.entry(FaultAction.ZEROS, new Use(FLAG, POWER_LOSS)),
          Map.entry("restart", new Use(FLAG, DISK_ERROR, DISK_FULL, DISK_READONLY)),
          Map.entry("named", new Use("[\\w.*-]+", BIT_FLIP, TRUNCATE)),
          Map.entry(MembershipFaults.KEEP, new Use(FLAG, MEMBERSHIP)),
          Map.entry(FaultAction.LINGER, new Use(FLAG, MEMBERSHIP)),
          Map.entry(FaultAction.DURING_LEAVE, new Use(FLAG, MEMBERSHIP)),
          Map.entry(FaultAction.DURING_JOIN, new Use(FLAG, MEMBERSHIP)),
          Map.entry(Traffic.HOLD, new Use(FLAG, FaultKind::cutsPeers)),
          Map.entry(Traffic.OVERTAKE, new Use(FLAG, FaultKind::cutsPeers)),
          Map.entry(Traffic.COPIES, new Use(FLAG, FaultKind.DATAGRAMS)),
          Map.entry(Parameters.FLAP_MILLIS, new Use("[1-9]\\d{1,4}", FaultKind::cutsPeers)),
          Map.entry(
              FaultAction.WAIT_MILLIS,
              new Use(
                  "[1-9]\\d{0,4}",
                  POWER_LOSS,
                  DISK_ERROR,
                  CLOCK_JUMP,
                  CLOCK_SKEW,
                  CLOCK_DRIFT,
                  CLOCK_RATE,
                  RESET,
                  DATAGRAMS,
                  DEAD_CONNECTION,
                  FaultKind.LATE_REQUEST,
                  FaultKind.CLIENT_RESET,
                  FaultKind.CLIENT_LOST_REPLY,
                  HOLD_THREAD)));

  private ParameterUses() {}

  /** The kinds to which a parameter belongs, in words; empty if this kind may have it. */
  static Optional<String> otherReaders(String parameter, FaultKind kind) {
    return Optional.ofNullable(ALL.get(parameter))
        .filter(use -> !use.readers().contains(kind))
        .map(use -> Words.list(FaultKind.words(use.readers())));
  }
}
