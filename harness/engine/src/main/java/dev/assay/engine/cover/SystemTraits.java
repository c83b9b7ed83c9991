package dev.assay.engine.cover;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.situation.WorkloadJob;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.util.List;
import java.util.stream.Stream;

/**
 * What decides which situations a system can have.
 *
 * @param claimed see {@link dev.assay.nemesis.EssentialFaults#claimed}
 * @param failover whether a majority is claimed to serve without the others
 * @param namesLeader whether its nodes report which of them leads
 * @param blackouts whether all nodes may lose power at once
 * @param extras the workloads' extras that its clients can perform
 */
public record SystemTraits(
    List<String> claimed,
    boolean failover,
    long recoveryMillis,
    boolean followsLeader,
    boolean namesLeader,
    boolean blackouts,
    List<String> nonVoters,
    LeaseClaims lease,
    List<String> extras) {
  /** Those of a replicated store without leases. */
  public static final SystemTraits USUAL =
      new SystemTraits(
          List.of(), true, 20_000, false, true, true, List.of(), LeaseClaims.NONE, List.of());

  /** Whether the clients of this workload can be resident, so that faults can hit them. */
  public boolean hasResidents(String workload) {
    return lease.isClaimed() && (!lease.builtIn() || Workloads.offersLeases(workload));
  }

  public boolean hasHolders(String workload) {
    return hasResidents(workload) && WorkloadJob.hasHolders(workload);
  }

  /** The extras with which a workload reaches its situations. */
  List<String> extras(String workload) {
    List<String> own = Workloads.of(workload).map(it -> it.with(extras).chosen()).orElse(List.of());
    Stream<String> leases = Stream.of(BuiltInWorkload.LEASES).filter(_ -> hasResidents(workload));
    return Stream.concat(own.stream(), leases).distinct().toList();
  }
}
