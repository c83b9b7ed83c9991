package dev.assay.history.fault;

import java.util.List;
import java.util.Map;

/**
 * The fields of the nemesis' history entries. Each fault has two operations, one per {@link
 * #PHASE}. Invocations hold the fault's {@link Parameters}, and completions hold the outcome.
 */
public final class FaultFields {
  /** The id of the planned fault. */
  public static final String FAULT = "fault";

  /** {@link #BEGIN} or {@link #END}. */
  public static final String PHASE = "phase";

  /** The phase that injects the fault. */
  public static final String BEGIN = "begin";

  /** The phase that heals the fault. */
  public static final String END = "end";

  /** False if the cluster changed nothing. */
  public static final String APPLIED = "applied";

  /** Whether a probe showed the fault to be in effect or, at its end, to be over. */
  public static final String PROVEN = "proven";

  /** The probe's observation, or the reason why the fault was not applied. */
  public static final String PROOF = "proof";

  /** The names of the affected nodes. */
  public static final String NODES = "nodes";

  /** The affected links, as [from, to] pairs. */
  public static final String LINKS = "links";

  /** At the unproven end of a membership change: the node is a member, but does not respond. */
  public static final String LISTED = "listed";

  /** There instead: the cluster has not added the node in its recovery time, without any fault. */
  public static final String REFUSED = "refused";

  /** True in the proof of a power loss that may take acknowledged data from its nodes. */
  public static final String ERASES = "erases";

  /** True in the proof of a heal which shows that the fault never reached the server. */
  public static final String IN_VAIN = "inVain";

  /** The numbers of the clients that a fault of clients hits, from its invocation on. */
  public static final String CLIENTS = "clients";

  /** In a stretch: the cues that precede the injection. */
  public static final String AWAIT = "await";

  /** In a stretch: the cues that precede the heal. */
  public static final String UNTIL = "until";

  /** Among those cues: the clients read all recent keys. */
  public static final String SWEEP = "sweep";

  private FaultFields() {}

  /** The {@link #CLIENTS} among these fields; empty if there are none. */
  public static List<Integer> clients(Map<?, ?> fields) {
    return fields.get(CLIENTS) instanceof List<?> all
        ? all.stream().filter(Long.class::isInstance).map(it -> ((Long) it).intValue()).toList()
        : List.of();
  }
}
