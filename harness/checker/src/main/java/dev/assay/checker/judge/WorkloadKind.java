package dev.assay.checker.judge;

import static dev.assay.checker.fault.FaultKind.CLOCK_DRIFT;
import static dev.assay.checker.fault.FaultKind.CLOCK_JUMP;
import static dev.assay.checker.fault.FaultKind.DELAY;
import static dev.assay.checker.fault.FaultKind.ISOLATE_CLIENTS;
import static dev.assay.checker.fault.FaultKind.KILL_ALL;
import static dev.assay.checker.fault.FaultKind.KILL_LEADER;
import static dev.assay.checker.fault.FaultKind.LOSS;
import static dev.assay.checker.fault.FaultKind.PARTITION;
import static dev.assay.checker.fault.FaultKind.PARTITION_LEADER;
import static dev.assay.checker.fault.FaultKind.PARTITION_ONE;
import static dev.assay.checker.fault.FaultKind.PARTITION_ONEWAY;
import static dev.assay.checker.fault.FaultKind.PAUSE;
import static dev.assay.checker.fault.FaultKind.PAUSE_LEADER;
import static dev.assay.checker.fault.FaultKind.POWER_LOSS;
import static dev.assay.checker.fault.FaultKind.RESET;
import static dev.assay.checker.fault.FaultKind.ROLLING_RESTART;

import dev.assay.checker.Checker;
import dev.assay.checker.access.AccessChecker;
import dev.assay.checker.append.AppendChecker;
import dev.assay.checker.bank.BankChecker;
import dev.assay.checker.barrier.BarrierChecker;
import dev.assay.checker.config.ConfigChecker;
import dev.assay.checker.counter.CounterChecker;
import dev.assay.checker.ephemeral.EphemeralChecker;
import dev.assay.checker.eventual.SetFullChecker;
import dev.assay.checker.eventual.TotalQueueChecker;
import dev.assay.checker.fault.FaultKind;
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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The definition of each workload: its data, its required operations, its checkers, and the faults
 * that a quick suite gives it. It is here so that a history can be checked without clients on the
 * class path; the module {@code workloads} adds the generator and the client.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable, and checkers have no state.
public enum WorkloadKind {
  REGISTER(Data.KEYS, "read write cas", List.of(OrderChecker.linearizable(register()))),
  REGISTER_LOCAL(
      Data.KEYS,
      "read write",
      List.of(OrderChecker.sequential(register())),
      PARTITION_ONEWAY,
      PARTITION_ONE,
      DELAY),
  SET(Data.SUBTREE, "add read", List.of(new SetChecker())),
  SESSION(Data.KEYS, "init burst", List.of(new SessionOrderChecker())),
  WATCH(Data.SUBTREE, "write observe add list", List.of(new WatchChecker())),
  BARRIER(
      Data.SUBTREE,
      "enter pass leave exit",
      List.of(new BarrierChecker()),
      ISOLATE_CLIENTS,
      KILL_LEADER,
      PAUSE),
  CONFIG(
      Data.SUBTREE,
      "write observe",
      List.of(new WatchChecker(), new ConfigChecker()),
      ISOLATE_CLIENTS,
      RESET,
      ROLLING_RESTART),
  ELECTION(
      Data.SUBTREE,
      "campaign lead publish resign",
      ElectionCheckers.all(),
      PAUSE_LEADER,
      ISOLATE_CLIENTS,
      PARTITION_ONE,
      CLOCK_JUMP),
  MEMBERSHIP(
      Data.SUBTREE,
      "join quit leave die members",
      List.of(EphemeralChecker.ofMembers()),
      PAUSE,
      ISOLATE_CLIENTS,
      KILL_LEADER),
  EPHEMERAL(Data.SUBTREE, "own touch leave die move list", List.of(new EphemeralChecker())),
  LOCK(
      Data.SUBTREE,
      "acquire work release",
      List.of(new MutualExclusionChecker()),
      PAUSE,
      ISOLATE_CLIENTS,
      PARTITION_LEADER,
      CLOCK_JUMP),
  LOCK_FENCED(
      Data.SUBTREE,
      "acquire work release",
      List.of(new MutualExclusionChecker(), new FencingChecker()),
      PAUSE,
      PARTITION_LEADER,
      KILL_LEADER,
      CLOCK_DRIFT),
  SEQUENCE(Data.SUBTREE, "next drop", List.of(new SequenceChecker())),
  BANK(Data.SUBTREE, "open transfer read", List.of(new BankChecker())),
  COUNTER(Data.KEYS, "increase read", List.of(new CounterChecker()), RESET, KILL_LEADER, LOSS),
  QUEUE(
      Data.SUBTREE,
      "enqueue dequeue",
      List.of(new QueueChecker()),
      RESET,
      KILL_ALL,
      PARTITION_LEADER),
  APPEND(
      Data.KEYS, "append read", List.of(new AppendChecker()), KILL_LEADER, PARTITION, POWER_LOSS),
  ACCESS(Data.SUBTREE, "enter write leave pry listen", List.of(new AccessChecker())),
  REPLICAS(Data.SUBTREE, "change look", List.of(new ReplicaChecker())),
  LIST_APPEND(Data.TRANSACTIONS, "txn", List.of(new ClaimedConsistency(TxnChecker::ofLists))),
  RW_REGISTER(Data.TRANSACTIONS, "txn", List.of(new ClaimedConsistency(TxnChecker::ofRegisters))),
  SET_FULL(Data.SUBTREE, "add read", List.of(new SetFullChecker(true, false))),
  TOTAL_QUEUE(Data.SUBTREE, "enqueue dequeue", List.of(new TotalQueueChecker(true)));

  public enum Data {
    /** Independent znodes, which different ensembles of a ring may own. */
    KEYS,
    /** Znodes that must have one owner. */
    SUBTREE,
    /** Needs a client with transactions, which the reference server lacks. */
    TRANSACTIONS
  }

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final Data data;
  private final List<String> operations;
  private final List<FaultKind> suiteFaults;
  final List<Checker> checkers;

  WorkloadKind(Data data, String operations, List<Checker> checkers, FaultKind... suiteFaults) {
    this.data = data;
    this.operations = List.of(operations.split(" "));
    this.checkers = checkers;
    this.suiteFaults = List.of(suiteFaults);
  }

  /**
   * A failed compare-and-set shows that the value differed only if its error is {@code mismatch}: a
   * newer version implies nothing about the value.
   */
  private static RegisterModel register() {
    return new RegisterModel(FailedOps.CONSTRAIN_MISMATCH, NilReads.ABSENT);
  }

  public static Optional<WorkloadKind> of(String word) {
    return Stream.of(values()).filter(kind -> kind.word.equals(word)).findFirst();
  }

  /** Throws {@link IllegalArgumentException} for an unknown name. */
  public static WorkloadKind named(String word) {
    return of(word).orElseThrow(() -> new IllegalArgumentException("unknown workload: " + word));
  }

  /** The name in histories and on the command line. */
  public String word() {
    return word;
  }

  /** Whether it checks a weaker guarantee on the operations of another workload. */
  public boolean isRelaxed() {
    return this == SET_FULL || this == TOTAL_QUEUE;
  }

  public Data data() {
    return data;
  }

  /** The operations ({@code f}) that must each succeed at least once for a run to be valid. */
  public List<String> operations() {
    return operations;
  }

  /**
   * Faults aimed at weak points that no search for a seeded bug covers. Lock holders and leaders
   * keep a stale belief when they are cut off or paused, or their clocks are wrong. A
   * compare-and-set is applied twice or never when a response is lost. Local reads are stale on an
   * isolated node. Watchers and members must resume after they lose their connections.
   */
  public List<FaultKind> suiteFaults() {
    return suiteFaults;
  }
}
