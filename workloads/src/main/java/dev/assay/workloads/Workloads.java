package dev.assay.workloads;

import dev.assay.checker.KnownNames;
import dev.assay.core.spi.Workload;
import dev.assay.workloads.LockWorkload.Work;
import dev.assay.workloads.RegisterWorkload.Reads;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The workloads by the names of the command line. */
public final class Workloads {
  /** Each workload on a tree by its name; sorted, as the help lists them. */
  private static final List<Named> ON_TREES =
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

  private static final List<Named> TRANSACTIONAL =
      List.of(
          new Named("list-append", (name, _) -> new TransactionWorkload(name, "append")),
          new Named("rw-register", (name, _) -> new TransactionWorkload(name, "w")));

  private static final List<Named> ALL =
      Stream.concat(ON_TREES.stream(), TRANSACTIONAL.stream()).toList();

  /** Those whose nodes have nothing to do with each other, and may have different owners. */
  private static final List<String> SPREAD =
      List.of("append", "counter", "register", "register-local", "session");

  private record Named(String name, BiFunction<String, NodePaths, Workload> workload) {}

  private Workloads() {}

  /** The workloads that run on a tree of nodes, and so on the reference server. */
  public static List<String> names() {
    return ON_TREES.stream().map(Named::name).toList();
  }

  /** The workloads that need a client with transactions. */
  public static List<String> transactional() {
    return TRANSACTIONAL.stream().map(Named::name).toList();
  }

  /** Throws {@link IllegalArgumentException} unless it is one of {@link #names}. */
  public static String simulated(String name) {
    if (transactional().contains(name)) {
      throw new IllegalArgumentException("the reference server has no transactions for " + name);
    }
    return named(name).name();
  }

  /** The names that {@link #named} knows. */
  public static List<String> all() {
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
            () -> new IllegalArgumentException(KnownNames.unknown("workload", name, all())))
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
