package dev.assay.batch.cover;

import dev.assay.checker.situation.Situation;
import dev.assay.report.suite.Status;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * What a finished run has shown about situations, whatever it was aimed at.
 *
 * @param aims the ids of the situations that it was aimed at
 * @param seen how often its history shows each situation
 * @param proven the kinds of fault that took effect
 * @param report a link to its page; empty if that is not kept
 */
public record CoverResult(
    String workload,
    List<String> aims,
    Status status,
    String reason,
    Map<String, Long> seen,
    Collection<String> proven,
    long millis,
    String report) {

  boolean hasViolation() {
    return status == Status.INVALID || status == Status.WAIVED;
  }

  boolean hasVerdict() {
    return status == Status.VALID || hasViolation();
  }

  boolean proves(Situation situation) {
    return proven.stream().map(Situation::faultOf).anyMatch(situation.fault()::equals);
  }

  /** Why it has not reached a situation that it was aimed at. */
  String whyNot(Situation situation) {
    if (status == Status.VALID && situation.habit().isPresent()) {
      return "Its run does not show it.";
    }
    if (status == Status.VALID) {
      return proves(situation)
          ? "Its fault took effect, but the history does not show the rest."
          : "Its fault found no such client, or took no effect.";
    }
    return hasViolation() ? "Its run had a violation." : "Its run had no verdict: " + reason;
  }
}
