package dev.assay.checker.situation;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What a workload uses a server for. The workloads of one job share their situations. */
public enum WorkloadJob {
  /** Also the job of every workload that no other job names. */
  REGISTERS("register", "revisions", "append", "counter", "list-append", "rw-register", "bank"),
  DURABILITY("set", "set-full", "queue", "total-queue", "kafka", "kafka-txn", "unique-ids"),
  WATCHES("watch", "cache", "config", "watch-persistent"),
  LOCKS("lock", "lock-fenced", "etcd-lock", "rw-lock", "semaphore"),
  ELECTIONS("election"),
  SESSIONS("discovery", "ephemeral", "membership");

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> workloads;

  WorkloadJob(String... workloads) {
    this.workloads = List.of(workloads);
  }

  public static WorkloadJob of(String workload) {
    return Stream.of(values())
        .filter(job -> job.workloads.contains(workload))
        .findFirst()
        .orElse(REGISTERS);
  }

  /** Orders the workloads of a job, with the plainest one first. */
  public static int rank(String workload) {
    int rank = of(workload).workloads.indexOf(workload);
    return rank < 0 ? Integer.MAX_VALUE : rank;
  }

  /** Whether the clients of a workload hold something that ends with their lease. */
  public static boolean hasHolders(String workload) {
    WorkloadJob job = of(workload);
    return job == LOCKS || job == ELECTIONS || workload.equals("discovery");
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
