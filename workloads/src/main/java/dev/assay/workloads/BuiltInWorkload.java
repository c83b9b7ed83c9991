package dev.assay.workloads;

import dev.assay.checker.Checker;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import dev.assay.core.steer.HoldsLeases;
import dev.assay.core.system.Clients;
import dev.assay.history.fault.FaultKind;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A workload with the properties that only Assay's own have. A subclass passes them to the
 * constructor, as a {@link WorkloadDescriptor}. Its checks are those that the checker's registry
 * has under its name, unless it overrides {@link #checkers}.
 */
public abstract class BuiltInWorkload
    implements Clients.TreeWorkload, WorkloadTracker.Source, HoldsLeases, Cloneable {
  /** The expected version of an unconditional change. */
  static final int ANY_VERSION = -1;

  /** The largest element of a set or a list, since one read returns all of them. */
  static final int ELEMENT_BYTES = 256;

  /** The largest message of a queue or a log, since a new client may have to read all of them. */
  static final int MESSAGE_BYTES = 4_096;

  /** The {@linkplain #extras() extra} of workloads that can delete their keys. */
  public static final String DELETES = "deletes";

  /** The extra of workloads whose state can {@linkplain Emptying run empty}. */
  public static final String EMPTYING = "emptying";

  /** The extra of workloads whose clients can hold their locks for the length of a lease. */
  public static final String LEASES = "leases";

  final WorkloadDescriptor descriptor;

  // What a run selects. These change only in a new copy, before it is returned.
  private List<String> operations;
  private List<String> features;
  private List<String> extras;
  private List<String> chosen = List.of();
  private LeaseClaims lease = LeaseClaims.NONE;
  private long recoveryNanos;
  private @Nullable NodePaths ringPaths;

  /** How operations become the calls of a client without a tree (docs/reference/operations.md). */
  public enum Calls {
    /** The workload needs a tree. */
    NONE,
    /** As for a user's workload; the subclass overrides {@link #probe}. */
    UNCHANGED,
    /** One call per operation; the first of {@link #needs} is the call that reads. */
    DATA,
    LOCKS,
    /** One call, which {@link #needs} names. A tree has no transactions that read. */
    TRANSACTIONS,
    BANK,
    /** Sends and polls, which a tree does not have. */
    LOG,
    /** Keys with revisions, and watch streams, which a tree does not have. */
    REVISIONS,
    /** A generator of ids, which may be any values. */
    IDS,
    /** Semaphores and read/write locks, which only resident clients use. */
    SHARED_LOCKS,
    /** Members and cached keys, which only resident clients use. */
    VIEWS;

    public boolean needsLease() {
      return this == SHARED_LOCKS || this == VIEWS;
    }

    boolean isDeclared() {
      return this == LOG || this == REVISIONS || this == IDS || needsLease();
    }
  }

  BuiltInWorkload(WorkloadDescriptor.Draft draft) {
    this.descriptor = draft.build();
    this.operations = descriptor.operations();
    this.features = descriptor.features();
    this.extras = descriptor.extras();
  }

  @Override
  public String name() {
    return descriptor.name();
  }

  @Override
  public String description() {
    return descriptor.description();
  }

  @Override
  public List<String> operations() {
    return operations;
  }

  @Override
  public List<String> needs() {
    return descriptor.needs();
  }

  @Override
  public Operation probe() {
    return Operation.PROBE;
  }

  @Override
  public List<Checker> checkers() {
    return WorkloadCheckers.ofData(name()).orElseThrow();
  }

  @Override
  public WorkloadTracker tracker() {
    return WorkloadTracker.NONE;
  }

  @Override
  public Set<Ability> abilities() {
    return descriptor.abilities();
  }

  @Override
  public Optional<String> keyRead() {
    return Optional.ofNullable(descriptor.keyRead());
  }

  @Override
  public List<String> reads() {
    return Objects.requireNonNullElseGet(descriptor.reads(), Clients.TreeWorkload.super::reads);
  }

  @Override
  public Optional<Writes> afterCrash() {
    return Optional.ofNullable(descriptor.afterCrash());
  }

  /** The generator, which runs the state empty now and then if that extra is on. */
  Generator emptying(Predicate<Operation> removes, Generator usual) {
    return chosen.contains(EMPTYING) ? new Emptying(usual, removes, 0) : usual;
  }

  /**
   * Writes to the latest keys in turn, or else to {@code spare}; {@code write} gets a new value.
   */
  static Writes toLatestKeys(String spare, BiFunction<String, Long, Operation> write) {
    return (seed, keys, first) ->
        Generators.numbered(
            seed,
            (_, number) ->
                write.apply(
                    keys.isEmpty() ? spare : keys.get((int) (number % keys.size())),
                    first + number));
  }

  public Calls calls() {
    return descriptor.calls();
  }

  /**
   * Faults aimed at weak points that no search for a seeded bug covers. Lock holders and leaders
   * keep a stale belief when they are cut off or paused, or their clocks are wrong. A
   * compare-and-set is applied twice or never when a response is lost. Local reads are stale on an
   * isolated node. Watchers and members must resume after they lose their connections.
   */
  public List<FaultKind> suiteFaults() {
    return descriptor.suiteFaults();
  }

  @Override
  public Client client(Coordination session, String scope) {
    Arguments.refuse(
        !scope.matches("[A-Za-z0-9-]{1,100}"),
        "a run's data prefix (scope) must be letters, digits and dashes: " + scope);
    return client(session, ringPaths == null ? new NodePaths(scope) : ringPaths);
  }

  Client client(Coordination session, NodePaths paths) {
    return new SessionClient(session, paths, this::execute, _ -> {});
  }

  /** A copy for a ring; its znodes are below {@code key} if they must share an owner. */
  public BuiltInWorkload onRing(String key) {
    BuiltInWorkload copy = copy();
    copy.ringPaths = descriptor.independentKeys() ? NodePaths.beside(key) : NodePaths.below(key);
    return copy;
  }

  /**
   * This workload without the optional operations that a client does not declare. A client with a
   * tree declares none, and performs all.
   */
  public BuiltInWorkload forClient(Supplier<Set<String>> declared) {
    List<String> optional = descriptor.optional();
    Set<String> known = optional.isEmpty() ? Set.of() : declared.get();
    if (known.containsAll(optional) || !lacking(known).isEmpty()) {
      return this;
    }
    BuiltInWorkload copy = copy();
    copy.operations =
        operations.stream().filter(f -> known.contains(f) || !optional.contains(f)).toList();
    return copy;
  }

  /** The size to which a run may pad a workload's values. {@code ofClients} may block. */
  public static int largestValue(Workload workload, IntSupplier ofClients) {
    return workload instanceof BuiltInWorkload ours && ours.descriptor.valueBytes() > 0
        ? Math.clamp(ofClients.getAsInt(), 0, ours.descriptor.valueBytes())
        : 0;
  }

  public List<String> features() {
    return features;
  }

  /** The features that are off unless a run {@linkplain #with chooses} them. */
  public List<String> extras() {
    return extras;
  }

  /** The {@link #extras()} that are on. */
  public List<String> chosen() {
    return chosen;
  }

  /** This workload with exactly these extras. It ignores those that it does not have. */
  public BuiltInWorkload with(List<String> wanted) {
    BuiltInWorkload copy = copy();
    copy.chosen = extras.stream().filter(wanted::contains).toList();
    return copy.chosen.equals(chosen) ? this : copy;
  }

  /** This workload with the extra {@link #LEASES} on these claims, or without it if none. */
  public BuiltInWorkload leasing(LeaseClaims claims, long recoveryMillis) {
    BuiltInWorkload copy = copy();
    copy.lease = claims;
    copy.recoveryNanos = recoveryMillis * 1_000_000;
    copy.chosen =
        extras.stream()
            .filter(it -> it.equals(LEASES) ? claims.isClaimed() : chosen.contains(it))
            .toList();
    return copy;
  }

  @Override
  public boolean holdsLeases() {
    return lease.isClaimed();
  }

  /** The main generator if it {@link #holdsLeases}. */
  Generator leases(Seed seed, LeaseGenerator.Use use, int clients, int locks, int permits) {
    var setting = new LeaseGenerator.Setting(use, clients, locks, permits, pace());
    return HabitGenerator.of(seed, setting, Habit.among(chosen));
  }

  /** The extras of a workload with holders that can have these habits. */
  static List<String> leasesWith(Habit... habits) {
    return Stream.concat(Stream.of(LEASES), Stream.of(habits).map(Habit::word)).toList();
  }

  @Override
  public boolean sharesPrograms() {
    return holdsLeases() && chosen.contains(Habit.SHARING.word());
  }

  /** The number of independent locks or elections that this many clients use; at least one. */
  public int locks(int clients) {
    return descriptor.clientsPerLock() == 0
        ? 1
        : Math.max(1, clients / descriptor.clientsPerLock());
  }

  /** Throws {@link IllegalArgumentException} unless it {@link #holdsLeases}. */
  Pace pace() {
    Arguments.refuse(!holdsLeases(), "the workload " + name() + " needs a claimed lease");
    return new Pace(lease, recoveryNanos);
  }

  /** Whether it can have clients that hold something under a lease, at which faults can aim. */
  public boolean hasHolders() {
    return extras.contains(LEASES);
  }

  /** This workload for a client that cannot perform this extra. */
  public BuiltInWorkload lacking(String extra) {
    BuiltInWorkload copy = copy();
    copy.extras = extras.stream().filter(each -> !each.equals(extra)).toList();
    return copy.with(chosen);
  }

  /** A search prefers the workload with the highest, which shows the most kinds of anomaly. */
  public int priority() {
    return descriptor.priority();
  }

  /** This workload without some features. It ignores those that it does not have. */
  public BuiltInWorkload without(List<String> omitted) {
    if (Collections.disjoint(features, omitted)) {
      return this;
    }
    BuiltInWorkload copy = copy();
    copy.features = features.stream().filter(each -> !omitted.contains(each)).toList();
    return copy;
  }

  /** The operations that a client must also declare to run this workload. */
  List<String> lacking(Set<String> declared) {
    return needs().stream()
        .filter(f -> !declared.contains(f) && !descriptor.optional().contains(f))
        .toList();
  }

  private BuiltInWorkload copy() {
    try {
      return (BuiltInWorkload) clone();
    } catch (CloneNotSupportedException impossible) {
      throw new AssertionError(impossible);
    }
  }

  /** Executes one operation on a tree. A workload with state per client overrides the client. */
  void execute(Operation operation, Conversation conversation) {
    throw new IllegalArgumentException(name() + " does not run on a tree");
  }

  static String key(Operation operation) {
    return required(String.class, operation.key(), "key");
  }

  static long number(Operation operation) {
    return required(Long.class, operation.value(), "value");
  }

  static long number(Operation operation, String name) {
    return field(Long.class, operation.value(), name);
  }

  static <T> T field(Class<T> type, @Nullable Object map, String name) {
    return required(type, required(Map.class, map, name).get(name), name);
  }

  /** Casts a part of an operation. A mismatch is a bug in the generator. */
  static <T> T required(Class<T> type, @Nullable Object part, String name) {
    if (part == null || !type.isInstance(part)) {
      throw new IllegalArgumentException(
          "an operation's %s must be a %s, not %s".formatted(name, type.getSimpleName(), part));
    }
    return type.cast(part);
  }

  /** Keys named {@code prefix} + number, used in turn for {@code operations} operations each. */
  record Keys(String prefix, int operations) {
    /** Works on {@code active} keys at once, at least one; {@code ofKey} gets a key's number. */
    Generator generator(Seed seed, int active, BiFunction<Seed, Long, Generator> ofKey) {
      LongFunction<Generator> limited =
          number ->
              Generators.limit(operations, ofKey.apply(seed.fork("key").fork(number), number));
      return Generators.perKey(seed.fork("keys"), Math.max(1, active), prefix, limited);
    }
  }

  /** The same operation on each key of each node, until it succeeds. */
  static Generator onEachNode(List<String> keys, String f, @Nullable Object value) {
    return Generators.eachNode(Generators.eachKey(keys, f, value));
  }
}
