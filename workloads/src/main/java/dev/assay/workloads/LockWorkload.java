package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.lease.Habit;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Locks that end with their holder's session, about one per three clients, each protecting a
 * resource. Every value is a map with a unique number, {@code item}. There are no final reads: the
 * guarantee concerns only the periods in which a lock is held.
 *
 * <ul>
 *   <li>{@code acquire} tries once to create the ephemeral lock node, with the item as its data. It
 *       returns the creation's position as the {@code token}, or fails with {@value #HELD}.
 *   <li>{@code alive} writes the item to the resource under a {@code token}. Without fencing, the
 *       write succeeds no matter which client holds the lock; if {@code fenced}, the resource is a
 *       {@code FencedResource}, which rejects a token below the highest that it has seen.
 *   <li>{@code release}, with the {@code item} of the acquisition, deletes the lock node.
 * </ul>
 *
 * <p>A client may unknowingly lose its session and get a new one. It must then not delete the lock
 * node, which may be another client's. A second ephemeral node, the witness, is therefore created
 * and deleted with the lock node: if it is gone, the session has changed and the release is
 * refused. That outcome is recorded as unknown, so that the client starts over. With leases, it
 * leaves its session instead.
 */
public class LockWorkload extends BuiltInWorkload {
  static final String ACQUIRE = "acquire";
  static final String ALIVE = "alive";
  static final String RELEASE = "release";
  static final String TOKEN = "token";
  static final String ITEM = "item";
  static final String HELD = "held";

  private final boolean fenced;

  public LockWorkload() {
    var draft = new WorkloadDescriptor.Draft("lock", ACQUIRE, ALIVE, "release");
    draft.description = "Acquire and release locks; checks mutual exclusion";
    draft.needs = List.of("acquire", "alive", RELEASE);
    draft.suiteFaults =
        List.of(
            FaultKind.PAUSE,
            FaultKind.ISOLATE_CLIENTS,
            FaultKind.PARTITION_LEADER,
            FaultKind.CLOCK_JUMP);
    this(draft, false);
  }

  private LockWorkload(WorkloadDescriptor.Draft draft, boolean fenced) {
    draft.calls = Calls.LOCKS;
    draft.clientsPerLock = 3;
    draft.extras = leasesWith(Habit.values());
    draft.afterCrash = (seed, _, first) -> new LockGenerator(new Dice(seed), 1, first, Map.of());
    super(draft);
    this.fenced = fenced;
  }

  /** The workload {@code lock-fenced}. */
  public static final class Fenced extends LockWorkload {
    public Fenced() {
      var draft = new WorkloadDescriptor.Draft("lock-fenced", ACQUIRE, ALIVE, "release");
      draft.description =
          "Like lock, but a lock's holder also writes to a resource that rejects old fencing "
              + "tokens";
      draft.needs = List.of("acquire", "alive", "release", "fence");
      draft.suiteFaults =
          List.of(
              FaultKind.PAUSE,
              FaultKind.PARTITION_LEADER,
              FaultKind.KILL_LEADER,
              FaultKind.CLOCK_DRIFT);
      super(draft, true);
    }
  }

  @Override
  public WorkloadTracker tracker() {
    return new SecondHolderSeen(ALIVE, TOKEN);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    int locks = locks(concurrency);
    return holdsLeases()
        ? leases(seed, LeaseGenerator.Use.LOCK, concurrency, locks, 1)
        : new LockGenerator(new Dice(seed), locks, 0, Map.of());
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    String lock = key(operation);
    long item = number(operation, ITEM);
    switch (operation.f()) {
      case ACQUIRE -> acquire(lock, item, conversation);
      case ALIVE -> {
        String resource = conversation.paths.of(lock + "-resource");
        if (fenced) {
          long token = number(operation, TOKEN);
          new FencedResource(resource).write(token, item, conversation);
        } else {
          conversation.put(resource, NumberText.of(item), "alive");
        }
      }
      case RELEASE -> release(lock, item, conversation);
      default -> throw new IllegalArgumentException("unknown lock operation: " + operation);
    }
  }

  private static String witness(long item, Conversation conversation) {
    return conversation.paths.of("witness" + item);
  }

  private void acquire(String lock, long item, Conversation conversation) {
    conversation.change(
        new Request.Multi(
            List.of(
                new Request.Create(
                    witness(item, conversation), Conversation.NOTHING, Mode.EPHEMERAL),
                new Request.Create(
                    conversation.paths.of(lock), NumberText.of(item), Mode.EPHEMERAL))),
        "the acquisition",
        _ -> acquired(lock, item, conversation),
        Map.of(Refusal.NODE_EXISTS, () -> conversation.fail(HELD)));
  }

  /**
   * On a ring, positions restart when the lock moves. The token there is the child version of the
   * run's folder, which a move preserves.
   */
  private void acquired(String lock, long item, Conversation conversation) {
    if (!conversation.paths.moving()) {
      token(lock, item, Coordination.Stat::czxid, conversation);
      return;
    }
    conversation.confirm(
        new Request.GetData(conversation.paths.root()),
        reply -> {
          if (reply instanceof Reply.Data folder) {
            token(lock, item, _ -> folder.stat().childVersion(), conversation);
          } else {
            conversation.unknown("the lock was acquired, but reading its parent returned " + reply);
          }
        });
  }

  /** A session reads its own writes, so if the node is not its own, the lock is already lost. */
  private void token(
      String lock, long item, ToLongFunction<Coordination.Stat> token, Conversation conversation) {
    conversation.confirm(
        new Request.GetData(conversation.paths.of(lock)),
        reply -> {
          if (reply instanceof Reply.Data data && NumberText.shown(data.data()).equals(item)) {
            Object value = Maps.fields(TOKEN, token.applyAsLong(data.stat()), ITEM, item);
            conversation.ok(value, Long.toString(data.stat().czxid()));
          } else {
            conversation.unknown("the lock was acquired, but reading its znode returned " + reply);
          }
        });
  }

  private void release(String lock, long item, Conversation conversation) {
    conversation.change(
        new Request.Multi(
            List.of(
                new Request.Delete(witness(item, conversation), ANY_VERSION),
                new Request.Delete(conversation.paths.of(lock), ANY_VERSION))),
        "the release",
        Map.of(Refusal.NO_NODE, () -> notHolder(conversation)));
  }

  private void notHolder(Conversation conversation) {
    if (holdsLeases()) {
      conversation.leave("expired");
    } else {
      conversation.unknown("the lock holder's session has ended");
    }
  }

  /**
   * A holder works for a while and releases its lock; other clients try to acquire one. A client
   * acts only on its own knowledge: it considers itself the holder from the acknowledged
   * acquisition until it learns that its session has ended or its work was fenced. {@code holders}
   * is keyed by slot.
   */
  record LockGenerator(Dice dice, int locks, long nextItem, Map<Integer, Holder> holders)
      implements EagerGenerator {
    private static final double RELEASES = 0.3;

    /**
     * A client that believes it holds a lock, acquired with {@code item}. The {@code token} is a
     * number, or nil for a lock without tokens.
     */
    record Holder(int process, String session, String lock, Object token, long item) {}

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      Holder holder = holders.get(process % context.slots());
      Operation operation =
          holder == null || holder.process() != process
              ? new Operation(ACQUIRE, "l" + random.nextInt(locks), Map.of("item", nextItem))
              : held(holder, random);
      return new Step(operation, new LockGenerator(dice.next(), locks, nextItem + 1, holders));
    }

    private Operation held(Holder holder, RandomGenerator random) {
      boolean releases = random.nextDouble() < RELEASES;
      Object value = Maps.fields(TOKEN, holder.token(), ITEM, releases ? holder.item() : nextItem);
      return new Operation(releases ? RELEASE : ALIVE, holder.lock(), value);
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      if (entry.type() == EntryType.INVOKE) {
        return this;
      }
      int slot = process % context.slots();
      Holder acquired = acquired(process, entry);
      Holder holder = holders.get(slot);
      if (acquired == null && (holder == null || !lost(holder, process, entry))) {
        return this;
      }
      return new LockGenerator(dice, locks, nextItem, Maps.with(holders, slot, acquired));
    }

    private static @Nullable Holder acquired(int process, Entry entry) {
      String session = entry.session();
      String lock = entry.key();
      if (entry.type() == EntryType.OK
          && entry.f().equals(ACQUIRE)
          && session != null
          && lock != null
          && Events.fields(entry).get(ITEM) instanceof Long item) {
        Object token = Events.fields(entry).get(TOKEN) instanceof Long number ? number : Nil.NIL;
        return new Holder(process, session, lock, token, item);
      }
      return null;
    }

    /** Whether the process can now know that it is no longer the holder. */
    private static boolean lost(Holder holder, int process, Entry entry) {
      return process != holder.process() || endsHold(entry, holder.session(), RELEASE);
    }
  }

  /**
   * Whether a client's entry shows that it no longer holds what it acquired in this session. {@code
   * release} names the operation that gives it up.
   */
  static boolean endsHold(Entry entry, String session, String release) {
    return !session.equals(entry.session())
        || switch (entry.type()) {
          case OK -> entry.f().equals(release);
          case FAIL -> FencedResource.FENCED.equals(entry.error());
          case INFO -> true;
          case EVENT -> Notices.isOver(entry);
          case INVOKE -> false;
        };
  }
}
