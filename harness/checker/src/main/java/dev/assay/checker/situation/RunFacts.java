package dev.assay.checker.situation;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.LockStates;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the first event of a run says about its system and its operations.
 *
 * @param holders whether its clients hold locks, lead or are members, with a claimed lease
 * @param pinned whether each client uses only its own node
 * @param failsOver whether a majority is claimed to serve without the others
 * @param knownWrites whether any of its operations is known to be a write
 */
record RunFacts(
    WorkloadJob job,
    boolean holders,
    LeaseClaims lease,
    int clients,
    List<String> nodes,
    boolean pinned,
    boolean failsOver,
    boolean knownWrites) {
  static final RunFacts NONE =
      new RunFacts(WorkloadJob.REGISTERS, false, LeaseClaims.NONE, 1, List.of(), true, false, true);

  private static final Set<String> READS =
      Set.of(
          "read",
          "get",
          "list",
          "look",
          "members",
          "discover",
          "view",
          "observe",
          "dequeue",
          "drain",
          "poll");

  /** The operations that need a quorum in the built-in workloads. */
  private static final Set<String> WRITES =
      Set.of(
          "write",
          "cas",
          "delete",
          "put",
          "set",
          "create",
          "configure",
          "generate",
          "txn",
          "add",
          "append",
          "increase",
          "transfer",
          "enqueue",
          "send",
          "change",
          "next",
          "burst",
          "own",
          "join",
          "enter",
          "acquire",
          "release",
          "campaign",
          "resign",
          "announce",
          "withdraw");

  static RunFacts of(Entry run) {
    Map<?, ?> fields = Events.fields(run);
    String workload = String.valueOf(fields.get("workload"));
    LeaseClaims lease = LeaseClaims.in(List.of(run));
    return new RunFacts(
        WorkloadJob.of(workload),
        lease.isClaimed() && WorkloadJob.hasHolders(workload),
        lease,
        LockStates.clients(List.of(run)),
        Events.texts(fields, "nodes"),
        !Boolean.TRUE.equals(fields.get(Events.FOLLOWS_LEADER)),
        fields.get(Events.FAILOVER) instanceof Long millis && millis > 0,
        !Collections.disjoint(WRITES, Events.texts(fields, "kinds")));
  }

  /** In a workload whose operations are unknown, all but the reads count as writes. */
  boolean writes(Entry operation) {
    return knownWrites ? WRITES.contains(operation.f()) : !reads(operation);
  }

  boolean reads(Entry operation) {
    return READS.contains(operation.f());
  }

  /** Whether the result of this operation shows what the job's guarantees are about. */
  boolean observes(Entry operation) {
    return job == WorkloadJob.WATCHES
        ? operation.f().equals("view") || operation.f().equals("observe")
        : reads(operation);
  }
}
