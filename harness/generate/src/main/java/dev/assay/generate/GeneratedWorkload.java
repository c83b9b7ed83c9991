package dev.assay.generate;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * The workloads of {@code assay check --workload} for which histories can be generated. Such a
 * history looks like that of a cluster run, with sessions and a final phase.
 */
@SuppressWarnings(
    "ImmutableEnumChecker") // The lists are never changed, and the factories have no state.
public enum GeneratedWorkload implements Subject {
  SET(0, "add read", SetService::new),
  SESSION(4, "init burst", SessionService::new),
  WATCH(3, "write observe add list", WatchService::new),
  BARRIER(0, "enter pass leave exit", BarrierService::new),
  CONFIG(3, "write observe", ConfigService::new),
  ELECTION(2, "campaign lead alive resign", ElectionService::new),
  MEMBERSHIP(
      3, "join quit leave die members", setup -> new EphemeralService(setup, "join", "members")),
  EPHEMERAL(
      0, "own touch leave die move list", setup -> new EphemeralService(setup, "own", "list")),
  LOCK(2, "acquire alive release", setup -> new LockService(setup, false)),
  LOCK_FENCED(2, "acquire alive release", setup -> new LockService(setup, true)),
  SEQUENCE(3, "next drop", SequenceService::new),
  BANK(2, "open transfer read", BankService::new),
  COUNTER(2, "increase read", CounterService::new),
  QUEUE(2, "enqueue dequeue", QueueService::new),
  APPEND(2, "append read", AppendService::new),
  ACCESS(0, "enter write leave pry listen", AccessService::new),
  REPLICAS(0, "change look", ReplicaService::new),
  SET_FULL(0, "add read", setup -> new SetFullService(setup, true)),
  TOTAL_QUEUE(0, "enqueue dequeue", TotalQueueService::new);

  private final Function<Store.Setup, Store> service;
  private final int keys;
  final List<String> kinds;

  /**
   * Takes the default number of objects in use at a time (0 if not configurable) and the operation
   * names as a run's first line lists them.
   */
  GeneratedWorkload(int keys, String kinds, Function<Store.Setup, Store> service) {
    this.keys = keys;
    this.kinds = List.of(kinds.split(" "));
    this.service = service;
  }

  Store service(HistorySettings settings, Sessions sessions, SplittableRandom random) {
    int count = settings.keys() > 0 ? settings.keys() : keys;
    return service.apply(new Store.Setup(settings, count, false, true, sessions, random));
  }

  @Override
  public List<Plant> all() {
    return service.apply(Store.Setup.unused()).plants();
  }

  public static Optional<GeneratedWorkload> of(String word) {
    return Arrays.stream(values()).filter(workload -> workload.word().equals(word)).findFirst();
  }

  public static List<String> names() {
    return Arrays.stream(values()).map(GeneratedWorkload::word).toList();
  }

  @Override
  public boolean keyed() {
    return keys > 0;
  }
}
