package dev.assay.checker.judge;

import static dev.assay.checker.linearizability.LinearizabilityChecker.linearizable;

import dev.assay.checker.Checker;
import dev.assay.checker.access.AccessChecker;
import dev.assay.checker.append.AppendChecker;
import dev.assay.checker.assertion.AssertionChecker;
import dev.assay.checker.bank.BankChecker;
import dev.assay.checker.barrier.BarrierChecker;
import dev.assay.checker.config.ConfigChecker;
import dev.assay.checker.counter.CounterChecker;
import dev.assay.checker.ephemeral.EphemeralChecker;
import dev.assay.checker.eventual.PnCounterChecker;
import dev.assay.checker.eventual.SetFullChecker;
import dev.assay.checker.eventual.TotalQueueChecker;
import dev.assay.checker.eventual.UniqueIdsChecker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.invariant.InvariantChecker;
import dev.assay.checker.judge.UnknownInitialValue.FirstValue;
import dev.assay.checker.kafka.KafkaChecker;
import dev.assay.checker.lease.CacheChecker;
import dev.assay.checker.lease.DiscoveryChecker;
import dev.assay.checker.lease.GrantChecker;
import dev.assay.checker.lease.LeaseKeptChecker;
import dev.assay.checker.linearizability.LinearizabilityChecker;
import dev.assay.checker.lock.ElectionCheckers;
import dev.assay.checker.lock.FencingChecker;
import dev.assay.checker.lock.MutualExclusionChecker;
import dev.assay.checker.lock.OwnershipChecker;
import dev.assay.checker.model.CounterModel;
import dev.assay.checker.model.KeyValueModel;
import dev.assay.checker.model.MultiRegisterModel;
import dev.assay.checker.model.MutexModel;
import dev.assay.checker.model.QueueModel;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.model.UnreadSets;
import dev.assay.checker.model.ZnodeModel;
import dev.assay.checker.persistent.PersistentWatchChecker;
import dev.assay.checker.queue.DrainOrderChecker;
import dev.assay.checker.queue.QueueChecker;
import dev.assay.checker.replica.ReplicaChecker;
import dev.assay.checker.revision.RevisionChecker;
import dev.assay.checker.run.ExercisedChecker;
import dev.assay.checker.run.NodeDeathChecker;
import dev.assay.checker.run.ProgressChecker;
import dev.assay.checker.run.RecoveryChecker;
import dev.assay.checker.sequence.SequenceChecker;
import dev.assay.checker.session.SessionOrderChecker;
import dev.assay.checker.set.SetChecker;
import dev.assay.checker.situation.OutageMeter;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.txn.TxnChecker;
import dev.assay.checker.watch.WatchChecker;
import dev.assay.history.formats.Meaning;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The registry of built-in checks. A name selects the same check as a model and as a workload. */
public final class CheckRegistry {
  /** The settings with which a run checks its own history. */
  public static final ModelSettings OF_RUN =
      ModelSettings.of(Meaning.ASSAY, Consistency.STRICT_SERIALIZABLE);

  private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");
  private static final String OF_QUEUES = "enqueue dequeue drain";
  private static final Map<String, NamedCheck> ALL = new LinkedHashMap<>();

  static {
    registerModel("register").alsoWorkload();
    registerModel("cas-register");
    model("multi-register", it -> NonVacuous.ofTransactions(linearizable(registers(it))))
        .initial(FirstValue::ofRegisters, "{}")
        .prefixClosed();
    mutex("mutex", MutexModel.Kind.PLAIN);
    mutex("owned-mutex", MutexModel.Kind.OWNED);
    mutex("reentrant-mutex", MutexModel.Kind.REENTRANT);
    mutex("fenced-mutex", MutexModel.Kind.FENCED);
    model("set", _ -> new NonVacuous(linearizable(new SetModel()), UnreadSets::in))
        .operations("add read")
        .inRuns(_ -> new SetChecker())
        .prefixClosed();
    model("queue", _ -> NonVacuous.ofQueues(new DrainOrderChecker("linearizable", queue(true))))
        .operations(OF_QUEUES)
        .inRuns(_ -> new QueueChecker())
        .prefixClosed();
    model("unordered-queue", _ -> NonVacuous.ofQueues(queue(false)))
        .operations(OF_QUEUES)
        .prefixClosed();
    model("counter", it -> NonVacuous.needing("read", linearizable(counter(it))))
        .operations("add increase read")
        .initial(FirstValue::ofCounter, "0")
        .inRuns(_ -> new CounterChecker())
        .prefixClosed();
  }

  static {
    model("set-full", it -> new SetFullChecker(false, it.failOnStale()))
        .operations("add broadcast read")
        .inRuns(it -> new SetFullChecker(true, it.failOnStale()));
    model("total-queue", _ -> new TotalQueueChecker(false))
        .operations(OF_QUEUES)
        .inRuns(_ -> new TotalQueueChecker(true));
    model("pn-counter", _ -> new PnCounterChecker()).operations("add read");
    model(
            "unique-ids",
            _ -> new UnrelatedOperations(new UniqueIdsChecker(), Set.of("generate"), false))
        .alsoWorkload()
        .prefixClosed();
    model("kv", _ -> NonVacuous.needing("get", linearizable(new KeyValueModel()))).prefixClosed();
    model("kafka", _ -> new KafkaChecker()).alsoWorkload();
    model("znodes", _ -> linearizable(new ZnodeModel())).prefixClosed();
  }

  static {
    model("list-append", it -> NonVacuous.ofTransactions(TxnChecker.ofLists(it.consistency())))
        .ofTransactions();
    model("rw-register", it -> NonVacuous.ofTransactions(transactions(it)))
        .initial(FirstValue::ofTransactions, "{}")
        .ofTransactions();
    workload("access", () -> List.of(new AccessChecker()));
    workload("append", () -> List.of(new AppendChecker())).prefixClosed();
    workload("bank", () -> List.of(new BankChecker()));
    workload("barrier", () -> List.of(new BarrierChecker()));
    workload("cache", () -> List.of(new CacheChecker()));
    workload("config", () -> List.of(new WatchChecker(), new ConfigChecker()));
    workload("discovery", () -> List.of(new DiscoveryChecker(), new LeaseKeptChecker()));
    locks("election", ElectionCheckers::all);
    workload("ephemeral", () -> List.of(new EphemeralChecker()));
    locks("etcd-lock", OwnershipChecker::withLockCheckers);
    workload("kafka-txn", () -> List.of(new KafkaChecker()));
    locks("lock", () -> List.of(new MutualExclusionChecker()));
    locks("lock-fenced", () -> List.of(new MutualExclusionChecker(), new FencingChecker()));
    workload("membership", () -> List.of(EphemeralChecker.ofMembers()));
    workload("register-local", () -> List.of(LinearizabilityChecker.sequential(register(OF_RUN))));
    workload("replicas", () -> List.of(new ReplicaChecker()));
    workload("revisions", () -> List.of(new RevisionChecker()));
    locks("rw-lock", () -> List.of(new MutualExclusionChecker()));
    locks("semaphore", () -> List.of(MutualExclusionChecker.ofSemaphores()));
    workload("sequence", () -> List.of(new SequenceChecker())).prefixClosed();
    workload("session", () -> List.of(new SessionOrderChecker()));
    workload("watch", () -> List.of(new WatchChecker()));
    workload("watch-persistent", () -> List.of(new PersistentWatchChecker()));
  }

  private CheckRegistry() {}

  public static Optional<NamedCheck> named(String name) {
    return Optional.ofNullable(ALL.get(name));
  }

  public static List<String> names(Predicate<NamedCheck> which) {
    return ALL.keySet().stream().filter(name -> which.test(ALL.get(name))).toList();
  }

  /** Whether a history, or its start, has the events of an Assay run. */
  public static boolean isRun(List<Entry> history) {
    return Events.besideOperations(history).anyMatch(Events::ofRunner);
  }

  /** A workload's checkers, followed by those that apply to every run. */
  public static List<Checker> withRunChecks(List<Checker> ofData) {
    List<Checker> ofRun =
        List.of(
            new InvariantChecker(),
            new AssertionChecker(),
            new NodeDeathChecker(),
            new RecoveryChecker(),
            new ProgressChecker(OutageMeter::slowestFailoverMillis),
            new ExercisedChecker());
    return Stream.concat(ofData.stream(), ofRun.stream()).toList();
  }

  private static NamedCheck model(String name, Function<ModelSettings, Checker> checker) {
    NamedCheck check = new NamedCheck(true, settings -> List.of(checker.apply(settings)));
    ALL.put(name, check);
    return check;
  }

  private static NamedCheck workload(String name, Supplier<List<Checker>> checkers) {
    NamedCheck check = new NamedCheck(false, _ -> checkers.get()).alsoWorkload();
    ALL.put(name, check);
    return check;
  }

  private static void locks(String name, Supplier<List<Checker>> ofSafety) {
    List<Checker> ofLeases = List.of(new GrantChecker(), new LeaseKeptChecker());
    workload(name, () -> Stream.concat(ofSafety.get().stream(), ofLeases.stream()).toList());
  }

  private static NamedCheck registerModel(String name) {
    return model(name, it -> linearizable(register(it)))
        .initial(FirstValue::ofRegister, "null")
        .prefixClosed();
  }

  private static void mutex(String name, MutexModel.Kind kind) {
    model(name, _ -> linearizable(new MutexModel(kind))).prefixClosed();
  }

  private static Checker queue(boolean fifo) {
    return linearizable(new QueueModel(fifo));
  }

  private static RegisterModel register(ModelSettings settings) {
    return new RegisterModel(
        settings.failedOps(), settings.nilReads(), settings.initial().orElse(Nil.NIL));
  }

  private static Checker transactions(ModelSettings settings) {
    Checker checker = TxnChecker.ofRegisters(settings.consistency());
    return settings
        .initial()
        .<Checker>map(value -> new FirstVersions(checker, value))
        .orElse(checker);
  }

  private static Map<?, ?> byKey(ModelSettings settings) {
    if (settings.initial().orElse(Map.of()) instanceof Map<?, ?> values) {
      return values;
    }
    throw new IllegalArgumentException(
        "the initial value of several registers must be an object, {\"key\": value, …}");
  }

  private static MultiRegisterModel registers(ModelSettings settings) {
    Map<Object, Object> initial = new HashMap<>();
    // JSON keys are always strings; keys in the history may be numbers.
    byKey(settings)
        .forEach((key, value) -> {
          String name = String.valueOf(key);
          initial.put(name, value);
          if (WHOLE.matcher(name).matches()) {
            initial.put(Long.valueOf(name), value);
          }
        });
    return new MultiRegisterModel(settings.nilReads(), initial);
  }

  private static CounterModel counter(ModelSettings settings) {
    if (settings.initial().orElse(0L) instanceof Long start) {
      return new CounterModel(false, start);
    }
    throw new IllegalArgumentException("the initial value of a counter must be an integer");
  }
}
