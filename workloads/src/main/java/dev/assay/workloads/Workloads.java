package dev.assay.workloads;

import dev.assay.checker.KnownNames;
import dev.assay.core.spi.Workload;
import dev.assay.workloads.LockWorkload.Work;
import dev.assay.workloads.RegisterWorkload.Reads;
import java.util.List;
import java.util.function.BiFunction;

/** The workloads by the names of the command line. */
public final class Workloads {
  /** Each workload by its name; sorted, as the help lists them. */
  private static final List<Named> ALL =
      List.of(
          new Named("access", AccessWorkload::new),
          new Named("append", AppendWorkload::new),
          new Named("bank", BankWorkload::new),
          new Named("barrier", BarrierWorkload::new),
          new Named("config", ConfigWorkload::new),
          new Named("counter", CounterWorkload::new),
          new Named("election", ElectionWorkload::new),
          new Named("ephemeral", EphemeralWorkload::new),
          new Named("lock", (name, paths) -> new LockWorkload(name, paths, Work.PLAIN)),
          new Named("lock-fenced", (name, paths) -> new LockWorkload(name, paths, Work.FENCED)),
          new Named("membership", MembershipWorkload::new),
          new Named("queue", QueueWorkload::new),
          new Named(
              "register", (name, paths) -> new RegisterWorkload(name, paths, Reads.LINEARIZABLE)),
          new Named(
              "register-local", (name, paths) -> new RegisterWorkload(name, paths, Reads.LOCAL)),
          new Named("replicas", ReplicaWorkload::new),
          new Named("sequence", SequenceWorkload::new),
          new Named("session", SessionWorkload::new),
          new Named("set", SetWorkload::new),
          new Named("watch", WatchWorkload::new));

  /** Those whose nodes have nothing to do with each other, and may have different owners. */
  private static final List<String> SPREAD =
      List.of("append", "counter", "register", "register-local", "session");

  private record Named(String name, BiFunction<String, NodePaths, Workload> workload) {}

  private Workloads() {}

  /** The names that {@link #named} knows. */
  public static List<String> names() {
    return ALL.stream().map(Named::name).toList();
  }

  /** As {@link #named(String, String)}, for a cluster that is used for one run. */
  public static Workload named(String name) {
    return named(name, "run");
  }

  /**
   * A workload.
   *
   * @param scope a name that no other run on the same cluster uses; letters, digits, dashes
   * @throws IllegalArgumentException if there is none of this name; the message lists the known
   *     ones
   */
  public static Workload named(String name, String scope) {
    if (!scope.matches("[A-Za-z0-9-]{1,100}")) {
      throw new IllegalArgumentException("a scope is of letters, digits and dashes: " + scope);
    }
    return named(name, new NodePaths(scope));
  }

  private static Workload named(String name, NodePaths paths) {
    return ALL.stream()
        .filter(known -> known.name.equals(name))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException(KnownNames.unknown("workload", name, names())))
        .workload
        .apply(name, paths);
  }

  /**
   * A workload for a ring of ensembles.
   *
   * @param key where its nodes lie if they must have one owner
   */
  public static Workload onRing(String name, String key) {
    return named(name, SPREAD.contains(name) ? NodePaths.beside(key) : NodePaths.below(key));
  }
}
