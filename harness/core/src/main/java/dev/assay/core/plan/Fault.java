package dev.assay.core.plan;

import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import java.util.Map;

/**
 * What a step begins: a fault, or a maintenance action.
 *
 * @param kind the command-line name: {@code partition}, {@code etcd:kill-leader}, ...
 * @param parameters those of the kind, such as {@code delayMillis}
 */
public record Fault(
    int id, String kind, FaultTarget target, Map<String, Object> parameters, Origin origin) {
  /** The producer of a fault. Files record it; how a step is executed does not depend on it. */
  public sealed interface Origin {}

  public enum Single implements Origin {
    /** Drawn before the run, or written in a schedule. */
    PLANNED,
    /** Added after the time limit to test failover. */
    FAILOVER
  }

  /** A fault of the stretch with this number, which began at this time of its run. */
  public record InStretch(long number, long atNanos) implements Origin {}

  /** The group of nodes that it targets; empty for the main group. */
  public String group() {
    return QualifiedName.parse(kind).group();
  }

  public FaultKind definition() {
    return FaultKind.named(kind);
  }

  public boolean changesMembersInStretch() {
    return origin instanceof InStretch && definition() == FaultKind.MEMBERSHIP;
  }
}
