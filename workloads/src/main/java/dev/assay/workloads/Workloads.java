package dev.assay.workloads;

import dev.assay.checker.KnownNames;
import dev.assay.checker.judge.WorkloadKind;
import dev.assay.checker.judge.WorkloadKind.Data;
import dev.assay.core.spi.Workload;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The generator and client of each {@link WorkloadKind}. */
public final class Workloads {
  private Workloads() {}

  private static Workload create(WorkloadKind kind, NodePaths paths) {
    String name = kind.word();
    return switch (kind) {
      case ACCESS -> new AccessWorkload(name, paths);
      case APPEND -> new AppendWorkload(name, paths);
      case BANK -> new BankWorkload(name, paths);
      case BARRIER -> new BarrierWorkload(name, paths);
      case CONFIG -> new ConfigWorkload(name, paths);
      case COUNTER -> new CounterWorkload(name, paths);
      case ELECTION -> new ElectionWorkload(name, paths);
      case EPHEMERAL -> new EphemeralWorkload(name, paths);
      case LIST_APPEND -> new TransactionWorkload(name, "append");
      case LOCK -> new LockWorkload(name, paths, /* fenced= */ false);
      case LOCK_FENCED -> new LockWorkload(name, paths, /* fenced= */ true);
      case MEMBERSHIP -> new MembershipWorkload(name, paths);
      case QUEUE -> new QueueWorkload(name, paths, false);
      case REGISTER -> new RegisterWorkload(name, paths, /* linearizable= */ true);
      case REGISTER_LOCAL -> new RegisterWorkload(name, paths, /* linearizable= */ false);
      case REPLICAS -> new ReplicaWorkload(name, paths);
      case RW_REGISTER -> new TransactionWorkload(name, "w");
      case SEQUENCE -> new SequenceWorkload(name, paths);
      case SESSION -> new SessionWorkload(name, paths);
      case SET -> new SetWorkload(name, paths, false);
      case SET_FULL -> new SetWorkload(name, paths, true);
      case TOTAL_QUEUE -> new QueueWorkload(name, paths, true);
      case WATCH -> new WatchWorkload(name, paths);
    };
  }

  /** The workloads that a suite or a simulation runs on the reference server by default; sorted. */
  public static List<String> names() {
    return sorted(kind -> kind.data() != Data.TRANSACTIONS && !kind.isRelaxed());
  }

  /** The workloads that need a client with transactions. */
  public static List<String> transactional() {
    return sorted(kind -> kind.data() == Data.TRANSACTIONS);
  }

  private static List<String> sorted(Predicate<WorkloadKind> which) {
    return Stream.of(WorkloadKind.values()).filter(which).map(WorkloadKind::word).sorted().toList();
  }

  /** Throws {@link IllegalArgumentException} unless the reference server can run it. */
  public static String simulated(String name) {
    if (transactional().contains(name)) {
      throw new IllegalArgumentException(
          "the workload " + name + " needs transactions that the reference server lacks");
    }
    return named(name).name();
  }

  /** The names that {@link #named} knows. */
  public static List<String> all() {
    return Stream.concat(strict().stream(), sorted(WorkloadKind::isRelaxed).stream()).toList();
  }

  /** All but the relaxed workloads, which run only when they are named. */
  public static List<String> strict() {
    return Stream.concat(names().stream(), transactional().stream()).toList();
  }

  /** As {@link #named(String, String)}, for a cluster that is used for only one run. */
  public static Workload named(String name) {
    return named(name, "run");
  }

  /**
   * The workload of this name; an unknown name throws {@code IllegalArgumentException}, which lists
   * the known ones. {@code scope} (letters, digits, dashes) must be unique among runs on the
   * cluster.
   */
  public static Workload named(String name, String scope) {
    if (!scope.matches("[A-Za-z0-9-]{1,100}")) {
      throw new IllegalArgumentException(
          "a run's data prefix (scope) must be letters, digits and dashes: " + scope);
    }
    return create(kind(name), new NodePaths(scope));
  }

  private static WorkloadKind kind(String name) {
    return WorkloadKind.of(name)
        .orElseThrow(
            () -> new IllegalArgumentException(KnownNames.unknown("workload", name, all())));
  }

  /** A workload for a ring; its znodes are below {@code key} if they must share an owner. */
  public static Workload onRing(String name, String key) {
    WorkloadKind kind = kind(name);
    return create(kind, kind.data() == Data.KEYS ? NodePaths.beside(key) : NodePaths.below(key));
  }
}
