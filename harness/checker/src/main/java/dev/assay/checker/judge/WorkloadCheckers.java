package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.access.AccessChecker;
import dev.assay.checker.append.AppendChecker;
import dev.assay.checker.bank.BankChecker;
import dev.assay.checker.barrier.BarrierChecker;
import dev.assay.checker.config.ConfigChecker;
import dev.assay.checker.counter.CounterChecker;
import dev.assay.checker.ephemeral.EphemeralChecker;
import dev.assay.checker.exercise.ExercisedChecker;
import dev.assay.checker.exercise.NodeDeathChecker;
import dev.assay.checker.exercise.ProgressChecker;
import dev.assay.checker.exercise.RecoveryChecker;
import dev.assay.checker.linear.OrderChecker;
import dev.assay.checker.lock.ElectionCheckers;
import dev.assay.checker.lock.FencingChecker;
import dev.assay.checker.lock.MutualExclusionChecker;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.queue.QueueChecker;
import dev.assay.checker.replica.ReplicaChecker;
import dev.assay.checker.sequence.SequenceChecker;
import dev.assay.checker.session.SessionOrderChecker;
import dev.assay.checker.set.SetChecker;
import dev.assay.checker.txn.TxnChecker;
import dev.assay.checker.watch.WatchChecker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Which checks a workload calls for; the runner and {@code assay check} use the same. */
public final class WorkloadCheckers {
  /**
   * The registers of our own workloads. A failed compare-and-set says that the value was another
   * only when its error is {@code mismatch}: a version that moved on says nothing of the value.
   */
  private static final RegisterModel REGISTER =
      new RegisterModel(FailedOps.CONSTRAIN_MISMATCH, NilReads.ABSENT);

  /** What is asked of every run. */
  private static final List<Checker> OF_RUN =
      List.of(
          new NodeDeathChecker(),
          new RecoveryChecker(),
          new ProgressChecker(),
          new ExercisedChecker());

  private static final Map<String, List<Checker>> DATA = new LinkedHashMap<>();

  static {
    DATA.put("register", List.of(OrderChecker.linearizable(REGISTER)));
    DATA.put("register-local", List.of(OrderChecker.sequential(REGISTER)));
    DATA.put("set", List.of(new SetChecker()));
    DATA.put("session", List.of(new SessionOrderChecker()));
    DATA.put("watch", List.of(new WatchChecker()));
    DATA.put("barrier", List.of(new BarrierChecker()));
    DATA.put("config", List.of(new WatchChecker(), new ConfigChecker()));
    DATA.put("election", ElectionCheckers.all());
    DATA.put("membership", List.of(EphemeralChecker.ofMembers()));
    DATA.put("ephemeral", List.of(new EphemeralChecker()));
    DATA.put("lock", List.of(new MutualExclusionChecker()));
    DATA.put("lock-fenced", List.of(new MutualExclusionChecker(), new FencingChecker()));
    DATA.put("sequence", List.of(new SequenceChecker()));
    DATA.put("bank", List.of(new BankChecker()));
    DATA.put("counter", List.of(new CounterChecker()));
    DATA.put("queue", List.of(new QueueChecker()));
    DATA.put("append", List.of(new AppendChecker()));
    DATA.put("access", List.of(new AccessChecker()));
    DATA.put("replicas", List.of(new ReplicaChecker()));
    DATA.put("list-append", List.of(new ClaimedConsistency(TxnChecker::ofLists)));
    DATA.put("rw-register", List.of(new ClaimedConsistency(TxnChecker::ofRegisters)));
  }

  private WorkloadCheckers() {}

  /** The names that {@link #of} knows. */
  public static List<String> names() {
    return List.copyOf(DATA.keySet());
  }

  /** All the checks of a workload, the data's own promise first; empty for an unknown name. */
  public static Optional<List<Checker>> of(String workload) {
    return ofData(workload).map(data -> Stream.of(data, OF_RUN).flatMap(List::stream).toList());
  }

  /** Those alone that judge the data, for a history that is not of a run of ours. */
  public static Optional<List<Checker>> ofData(String workload) {
    return Optional.ofNullable(DATA.get(workload));
  }
}
