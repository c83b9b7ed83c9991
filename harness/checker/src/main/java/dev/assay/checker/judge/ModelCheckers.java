package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.eventual.PnCounterChecker;
import dev.assay.checker.eventual.SetFullChecker;
import dev.assay.checker.eventual.TotalQueueChecker;
import dev.assay.checker.eventual.UniqueIdsChecker;
import dev.assay.checker.history.Nil;
import dev.assay.checker.kafka.KafkaChecker;
import dev.assay.checker.linear.OrderChecker;
import dev.assay.checker.model.CounterModel;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.KeyValueModel;
import dev.assay.checker.model.Model;
import dev.assay.checker.model.MultiRegisterModel;
import dev.assay.checker.model.MutexModel;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.model.QueueModel;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.model.UnreadSets;
import dev.assay.checker.model.ZnodeModel;
import dev.assay.checker.queue.DrainOrderChecker;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.txn.TxnChecker;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Checkers for a single model, for histories recorded by other tools. */
public final class ModelCheckers {
  private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");

  private static final Map<String, Function<ModelSettings, Checker>> ALL = new LinkedHashMap<>();

  static {
    ALL.put("register", settings -> OrderChecker.linearizable(register(settings)));
    ALL.put("cas-register", settings -> OrderChecker.linearizable(register(settings)));
    ALL.put(
        "multi-register",
        settings -> NonVacuous.ofTransactions(OrderChecker.linearizable(registers(settings))));
    linearizable("mutex", new MutexModel(MutexModel.Kind.PLAIN));
    linearizable("owned-mutex", new MutexModel(MutexModel.Kind.OWNED));
    linearizable("reentrant-mutex", new MutexModel(MutexModel.Kind.REENTRANT));
    linearizable("fenced-mutex", new MutexModel(MutexModel.Kind.FENCED));
    ALL.put("set", _ -> new NonVacuous(OrderChecker.linearizable(new SetModel()), UnreadSets::in));
    Checker fifo = OrderChecker.linearizable(new QueueModel(true));
    ALL.put("queue", _ -> NonVacuous.ofQueues(new DrainOrderChecker("linearizable", fifo)));
    Checker unordered = OrderChecker.linearizable(new QueueModel(false));
    ALL.put("unordered-queue", _ -> NonVacuous.ofQueues(unordered));
    ALL.put(
        "counter",
        settings -> NonVacuous.needing("read", OrderChecker.linearizable(counter(settings))));
    ALL.put("set-full", settings -> new SetFullChecker(false, settings.failOnStale()));
    ALL.put("total-queue", _ -> new TotalQueueChecker(false));
    ALL.put("pn-counter", _ -> new PnCounterChecker());
    ALL.put("unique-ids", _ -> new UniqueIdsChecker());
    ALL.put("kv", _ -> NonVacuous.needing("get", OrderChecker.linearizable(new KeyValueModel())));
    ALL.put("kafka", _ -> new KafkaChecker());
    linearizable("znodes", new ZnodeModel());
    ALL.put(
        "list-append",
        settings -> NonVacuous.ofTransactions(TxnChecker.ofLists(settings.consistency())));
    ALL.put("rw-register", settings -> NonVacuous.ofTransactions(transactions(settings)));
  }

  private static void linearizable(String name, Model<?, ?> model) {
    ALL.put(name, _ -> OrderChecker.linearizable(model));
  }

  private ModelCheckers() {}

  /** The names that {@link #of} knows. */
  public static List<String> names() {
    return List.copyOf(ALL.keySet());
  }

  /** The models that accept a user-supplied initial value. */
  public static List<String> beginningAnywhere() {
    return List.of("register", "cas-register", "multi-register", "counter", "rw-register");
  }

  /**
   * A model's checker; empty for an unknown name. {@code failedOps} and {@code nilReads} apply to
   * registers, {@code consistency} to transactions.
   */
  public static Optional<Checker> of(
      String model, FailedOps failedOps, NilReads nilReads, Consistency consistency) {
    return of(model, new ModelSettings(failedOps, nilReads, consistency, Optional.empty()));
  }

  /**
   * A model's checker; empty for an unknown name. Throws {@code IllegalArgumentException}, naming
   * the expected form, if the initial value does not suit the model.
   */
  public static Optional<Checker> of(String model, ModelSettings settings) {
    return Optional.ofNullable(ALL.get(model))
        .map(checker -> IgnoredResults.of(model, settings, checker.apply(settings)))
        .map(checker -> UnrelatedOperations.of(model, checker));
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
