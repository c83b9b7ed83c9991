package dev.assay.checker.generate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/** The models of which histories can be made, those that {@code assay check --model} knows. */
@SuppressWarnings("ImmutableEnumChecker") // The factories have no state.
public enum GeneratedModel implements Subject {
  REGISTER((how, random) -> new RegisterStore(how, random, false)),
  CAS_REGISTER((how, random) -> new RegisterStore(how, random, true)),
  MULTI_REGISTER(3, true, (how, random) -> new TxnStore(how, random, TxnStore.Kind.MULTI_REGISTER)),
  MUTEX((_, random) -> new MutexStore(MutexStore.Kind.PLAIN, random)),
  OWNED_MUTEX((_, random) -> new MutexStore(MutexStore.Kind.OWNED, random)),
  REENTRANT_MUTEX((_, random) -> new MutexStore(MutexStore.Kind.REENTRANT, random)),
  FENCED_MUTEX((_, random) -> new MutexStore(MutexStore.Kind.FENCED, random)),
  SET((_, random) -> new SetStore(random)),
  QUEUE((how, random) -> new QueueStore(how, random, true)),
  UNORDERED_QUEUE((how, random) -> new QueueStore(how, random, false)),
  COUNTER(CounterStore::new),
  SET_FULL((_, random) -> new SetFullService(random, false)),
  TOTAL_QUEUE((_, random) -> new TotalQueueService(random)),
  PN_COUNTER((_, random) -> new PnCounterService(random)),
  UNIQUE_IDS((_, random) -> new UniqueIdsService(random)),
  KV(10, false, (_, random) -> new KeyValueStore(random)),
  KAFKA(5, true, KafkaService::new),
  ZNODES(10, true, ZnodeStore::new),
  LIST_APPEND(10, true, (how, random) -> new TxnStore(how, random, TxnStore.Kind.LISTS)),
  RW_REGISTER(10, true, (how, random) -> new TxnStore(how, random, TxnStore.Kind.REGISTERS));

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final int keys;
  private final boolean inside;
  private final BiFunction<How, SplittableRandom, Store> store;

  GeneratedModel(BiFunction<How, SplittableRandom, Store> store) {
    this(1, false, store);
  }

  /**
   * A model.
   *
   * @param keys how many there are by default
   * @param inside whether they are in one object; each is an object of its own if not
   */
  GeneratedModel(int keys, boolean inside, BiFunction<How, SplittableRandom, Store> store) {
    this.store = store;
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
    return store.apply(new How(1, 0, 0, true), new SplittableRandom(0)).plants();
  }

  List<Schedule.Place> places(HistorySettings settings, boolean planted, SplittableRandom random) {
    int count = settings.keys() > 0 ? settings.keys() : keys;
    How how = new How(inside ? count : 1, settings.values(), settings.indeterminate(), planted);
    // A server says the zxid of every answer.
    boolean hints = settings.hints() || this == ZNODES;
    List<Schedule.Place> places = new ArrayList<>();
    for (int key = 0; key < (inside ? 1 : count); key++) {
      String name = inside || count == 1 ? null : "k" + key;
      places.add(new Schedule.Place(name, store.apply(how, random.split()), hints));
    }
    return places;
  }
}
