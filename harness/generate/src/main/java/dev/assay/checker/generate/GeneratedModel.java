package dev.assay.checker.generate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The models of which histories can be made, those that {@code assay check --model} knows. */
public enum GeneratedModel implements Subject {
  REGISTER("register"),
  CAS_REGISTER("cas-register"),
  MULTI_REGISTER("multi-register", 3, true),
  MUTEX("mutex"),
  OWNED_MUTEX("owned-mutex"),
  REENTRANT_MUTEX("reentrant-mutex"),
  FENCED_MUTEX("fenced-mutex"),
  SET("set"),
  QUEUE("queue"),
  UNORDERED_QUEUE("unordered-queue"),
  COUNTER("counter"),
  SET_FULL("set-full"),
  TOTAL_QUEUE("total-queue"),
  PN_COUNTER("pn-counter"),
  UNIQUE_IDS("unique-ids"),
  KV("kv", 10, false),
  KAFKA("kafka", 5, true),
  ZNODES("znodes", 10, true),
  LIST_APPEND("list-append", 10, true),
  RW_REGISTER("rw-register", 10, true);

  private final String word;
  private final int keys;
  private final boolean inside;

  GeneratedModel(String word) {
    this(word, 1, false);
  }

  /**
   * A model.
   *
   * @param keys how many there are by default
   * @param inside whether they are in one object; each is an object of its own if not
   */
  GeneratedModel(String word, int keys, boolean inside) {
    this.word = word;
    this.keys = keys;
    this.inside = inside;
  }

  /**
   * What a store is made for.
   *
   * @param keys on how many keys, if one object has several
   * @param values see {@link HistorySettings}
   * @param indeterminate see {@link HistorySettings}
   * @param planted whether violations will be planted
   */
  record How(int keys, int values, int indeterminate, boolean planted) {}

  private Store store(How how, SplittableRandom random) {
    return switch (this) {
      case REGISTER -> new RegisterStore(how, random, false);
      case CAS_REGISTER -> new RegisterStore(how, random, true);
      case MULTI_REGISTER -> new TxnStore(how, random, TxnStore.Kind.MULTI_REGISTER);
      case MUTEX -> new MutexStore(MutexStore.Kind.PLAIN, random);
      case OWNED_MUTEX -> new MutexStore(MutexStore.Kind.OWNED, random);
      case REENTRANT_MUTEX -> new MutexStore(MutexStore.Kind.REENTRANT, random);
      case FENCED_MUTEX -> new MutexStore(MutexStore.Kind.FENCED, random);
      case SET -> new SetStore(random);
      case QUEUE -> new QueueStore(how, random, true);
      case UNORDERED_QUEUE -> new QueueStore(how, random, false);
      case COUNTER -> new CounterStore(how, random);
      case SET_FULL -> new SetFullService(random, false);
      case TOTAL_QUEUE -> new TotalQueueService(random);
      case PN_COUNTER -> new PnCounterService(random);
      case UNIQUE_IDS -> new UniqueIdsService(random);
      case KV -> new KeyValueStore(random);
      case KAFKA -> new KafkaService(how, random);
      case ZNODES -> new ZnodeStore(how, random);
      case LIST_APPEND -> new TxnStore(how, random, TxnStore.Kind.LISTS);
      case RW_REGISTER -> new TxnStore(how, random, TxnStore.Kind.REGISTERS);
    };
  }

  @Override
  public String word() {
    return word;
  }

  /** The model of this name; empty if there is none. */
  public static Optional<GeneratedModel> of(String word) {
    return Arrays.stream(values()).filter(model -> model.word.equals(word)).findFirst();
  }

  /** The names of all. */
  public static List<String> names() {
    return Arrays.stream(values()).map(GeneratedModel::word).toList();
  }

  @Override
  public boolean repeats() {
    return this == REGISTER || this == CAS_REGISTER;
  }

  @Override
  public boolean keyed() {
    return true;
  }

  @Override
  public List<Plant> all() {
    return store(new How(1, 0, 0, true), new SplittableRandom(0)).plants();
  }

  List<Schedule.Place> places(HistorySettings settings, boolean planted, SplittableRandom random) {
    int count = settings.keys() > 0 ? settings.keys() : keys;
    How how = new How(inside ? count : 1, settings.values(), settings.indeterminate(), planted);
    // A server says the zxid of every answer.
    boolean hints = settings.hints() || this == ZNODES;
    List<Schedule.Place> places = new ArrayList<>();
    for (int key = 0; key < (inside ? 1 : count); key++) {
      String name = inside || count == 1 ? null : "k" + key;
      places.add(new Schedule.Place(name, store(how, random.split()), hints));
    }
    return places;
  }
}
