package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.RequiredCoverage;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Locks, about one for three clients, and work on what they protect. There is nothing to read at
 * the end: what the locks promise is about the time in which they are held.
 *
 * <p>Locks that end with their holder's session, each with a resource. The value of every operation
 * is a map with a fresh number, {@code item}.
 *
 * <ul>
 *   <li>{@code acquire} tries once to create the ephemeral lock node, whose data is the item.
 *       Result: the {@code token}, which is the position of that creation. Fails with {@value
 *       #HELD} when another client has it.
 *   <li>{@code work} under a {@code token} writes to the resource. Without fencing it records the
 *       item, whichever client holds the lock. With fencing the resource holds the highest token
 *       that it has seen, and is written under the condition that it did not change since it was
 *       read; work under a lower token fails with {@value FencedResource#FENCED}.
 *   <li>{@code release}, of the {@code item} that it was acquired with, deletes the lock node.
 * </ul>
 *
 * <p>A client may lose its session without knowing, and be given another one: then it must not
 * delete the lock node, which may be another client's. So a second ephemeral node, the witness, is
 * created and deleted together with the lock node: when it is gone, the session is another one, and
 * the release is refused. Its outcome is then unknown, so that the client begins anew.
 *
 * @param fenced whether the resource compares tokens
 */
record LockWorkload(String name, NodePaths paths, boolean fenced) implements TreeWorkload {
  static final String ACQUIRE = "acquire";
  static final String WORK = "work";
  static final String RELEASE = "release";
  static final String TOKEN = "token";
  static final String ITEM = "item";
  static final String HELD = "held";
  private static final int CLIENTS_PER_LOCK = 3;

  @Override
  public RequiredCoverage showing() {
    return new SecondHolderSeen(WORK, TOKEN);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    int locks = Math.max(1, concurrency / CLIENTS_PER_LOCK);
    return new LockGenerator(new Dice(seed), locks, 0, Map.of());
  }

  @Override
  public void carryOut(Operation operation, Conversation conversation) {
    String lock = TreeWorkload.key(operation, "a lock");
    long item = TreeWorkload.number(operation, ITEM);
    switch (operation.f()) {
      case ACQUIRE -> acquire(lock, item, conversation);
      case WORK -> {
        String resource = paths.of(lock + "-resource");
        if (fenced) {
          long token = TreeWorkload.number(operation, TOKEN);
          new FencedResource(resource).write(token, item, conversation);
        } else {
          conversation.put(resource, NumberText.of(item), "work");
        }
      }
      case RELEASE -> release(lock, item, conversation);
      default -> throw new IllegalArgumentException("a lock cannot do " + operation);
    }
  }

  private String witness(long item) {
    return paths.of("witness" + item);
  }

  private void acquire(String lock, long item, Conversation conversation) {
    conversation.change(
        new Request.Multi(
            List.of(
                new Request.Create(witness(item), Conversation.NOTHING, Mode.EPHEMERAL),
                new Request.Create(paths.of(lock), NumberText.of(item), Mode.EPHEMERAL))),
        "the acquisition",
        _ -> acquired(lock, item, conversation),
        Map.of(Refusal.NODE_EXISTS, () -> conversation.fail(HELD)));
  }

  /**
   * On a ring positions begin anew when the lock moves. There the token is how often a child of the
   * run's folder came or went, which a move keeps.
   */
  private void acquired(String lock, long item, Conversation conversation) {
    if (!paths.moving()) {
      token(lock, item, Coordination.Stat::czxid, conversation);
      return;
    }
    conversation.confirm(
        new Request.GetData(paths.root()),
        reply -> {
          if (reply instanceof Reply.Data folder) {
            token(lock, item, _ -> folder.stat().childVersion(), conversation);
          } else {
            conversation.unknown("it was acquired, but then its folder was " + reply);
          }
        });
  }

  /** A session sees what it has done. What is not its own node any more, it has lost already. */
  private void token(
      String lock, long item, ToLongFunction<Coordination.Stat> token, Conversation conversation) {
    conversation.confirm(
        new Request.GetData(paths.of(lock)),
        reply -> {
          if (reply instanceof Reply.Data data && NumberText.shown(data.data()).equals(item)) {
            Object value = Maps.fields(TOKEN, token.applyAsLong(data.stat()), ITEM, item);
            conversation.ok(value, Long.toString(data.stat().czxid()));
          } else {
            conversation.unknown("it was acquired, but then the lock node was " + reply);
          }
        });
  }

  private void release(String lock, long item, Conversation conversation) {
    conversation.change(
        new Request.Multi(
            List.of(
                new Request.Delete(witness(item), ANY_VERSION),
                new Request.Delete(paths.of(lock), ANY_VERSION))),
        "the release",
        Map.of(
            Refusal.NO_NODE, () -> conversation.unknown("the session that acquired it is over")));
  }

  /**
   * Who holds a lock works for a while and releases it; the others try to acquire one. Only what a
   * client can know decides what it does: it takes itself for the holder from the acknowledgement
   * of its acquisition until it is told that its session has ended, or its work was refused.
   *
   * @param locks how many there are
   * @param nextItem the next fresh number
   * @param holders by slot
   */
  record LockGenerator(Dice dice, int locks, long nextItem, Map<Integer, Holder> holders)
      implements Eager {
    private static final double RELEASES = 0.3;

    /**
     * Who takes itself for a holder.
     *
     * @param token a number; nil of a lock without tokens
     * @param item what the lock was acquired with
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
      return new Operation(releases ? RELEASE : WORK, holder.lock(), value);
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

    /** Whether the process may now know that it is the holder no more. */
    private static boolean lost(Holder holder, int process, Entry entry) {
      return process != holder.process() || endsHold(entry, holder.session(), RELEASE);
    }
  }

  /**
   * Whether a client's entry shows that it no longer holds what it acquired in this session.
   *
   * @param release the operation that gives it up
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
