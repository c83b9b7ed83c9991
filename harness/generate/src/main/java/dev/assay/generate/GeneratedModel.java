package dev.assay.generate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/** The models of {@code assay check --model} for which histories can be generated. */
@SuppressWarnings("ImmutableEnumChecker") // The factories have no state.
public enum GeneratedModel implements Subject {
  REGISTER(setup -> new RegisterStore(setup, false)),
  CAS_REGISTER(setup -> new RegisterStore(setup, true)),
  MULTI_REGISTER(3, true, setup -> new TxnStore(setup, TxnStore.Kind.MULTI_REGISTER)),
  MUTEX(setup -> new MutexStore(MutexStore.Kind.PLAIN, setup)),
  OWNED_MUTEX(setup -> new MutexStore(MutexStore.Kind.OWNED, setup)),
  REENTRANT_MUTEX(setup -> new MutexStore(MutexStore.Kind.REENTRANT, setup)),
  FENCED_MUTEX(setup -> new MutexStore(MutexStore.Kind.FENCED, setup)),
  SET(SetStore::new),
  QUEUE(setup -> new QueueStore(setup, true)),
  UNORDERED_QUEUE(setup -> new QueueStore(setup, false)),
  COUNTER(CounterStore::new),
  SET_FULL(setup -> new SetFullService(setup, false)),
  TOTAL_QUEUE(TotalQueueService::new),
  PN_COUNTER(PnCounterService::new),
  UNIQUE_IDS(UniqueIdsService::new),
  KV(10, false, KeyValueStore::new),
  KAFKA(5, true, KafkaService::new),
  ZNODES(10, true, ZnodeStore::new),
  LIST_APPEND(10, true, setup -> new TxnStore(setup, TxnStore.Kind.LISTS)),
  RW_REGISTER(10, true, setup -> new TxnStore(setup, TxnStore.Kind.REGISTERS));

  private final int keys;
  private final boolean inside;
  private final Function<Store.Setup, Store> store;

  GeneratedModel(Function<Store.Setup, Store> store) {
    this(1, false, store);
  }

  /** Takes the default key count; the keys are {@code inside} one object or are one each. */
  GeneratedModel(int keys, boolean inside, Function<Store.Setup, Store> store) {
    this.store = store;
    this.keys = keys;
    this.inside = inside;
  }

  public static Optional<GeneratedModel> of(String word) {
    return Arrays.stream(values()).filter(model -> model.word().equals(word)).findFirst();
  }

  public static List<String> names() {
    return Arrays.stream(values()).map(GeneratedModel::word).toList();
  }

  @Override
  public boolean repeats() {
    return this == REGISTER || this == CAS_REGISTER;
  }

  @Override
  public List<Plant> all() {
    return store.apply(Store.Setup.unused()).plants();
  }

  List<Interleaving.Place> places(
      HistorySettings settings, boolean planted, SplittableRandom random) {
    int count = settings.keys() > 0 ? settings.keys() : keys;
    Sessions none = new Sessions(List.of());
    // A server reports the zxid with every response.
    boolean hints = settings.hints() || this == ZNODES;
    boolean zxids = List.of(SET_FULL, TOTAL_QUEUE, PN_COUNTER, UNIQUE_IDS, KAFKA).contains(this);
    List<Interleaving.Place> places = new ArrayList<>();
    for (int key = 0; key < (inside ? 1 : count); key++) {
      String name = inside || count == 1 ? null : "k" + key;
      Store.Setup setup =
          new Store.Setup(settings, inside ? count : 1, planted, zxids, none, random.split());
      places.add(new Interleaving.Place(name, store.apply(setup), hints));
    }
    return places;
  }
}
