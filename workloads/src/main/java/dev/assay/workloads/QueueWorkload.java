package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Convergence;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Queues into which unique elements are put, and out of which they are taken. Several are worked on
 * at once, about one for three clients. At the end every node takes what is left, until it is told
 * that nothing is there.
 *
 * <p>Queues, each a folder, by ZooKeeper's recipe: the elements are nodes to whose names the
 * service adds a growing number; who deletes a node has taken its element.
 *
 * <ul>
 *   <li>{@code enqueue} creates the node of an element; it is tried once.
 *   <li>{@code dequeue} lists the names after a {@code sync}, reads the data of the lowest, and
 *       deletes it. A node that is gone by then was taken by another client: then it is the next
 *       one's turn, and after the last one another list's. Result: the element; nil if the list was
 *       empty. Fails with {@value #CONTENDED} when others come first each time.
 * </ul>
 *
 * <p>A dequeue whose deletion leaves open what happened says in its outcome which element it may
 * have taken. Every deletion before was refused for certain.
 *
 * @param eventual whether elements may be delivered late, as in {@code total-queue}
 */
record QueueWorkload(String name, NodePaths paths, boolean eventual) implements TreeWorkload {
  static final String ENQUEUE = "enqueue";
  static final String DEQUEUE = "dequeue";
  private static final String PREFIX = "n";
  private static final int MOST_LISTS = 3;
  private static final int CLIENTS_PER_QUEUE = 3;
  private static final Keys KEYS = new Keys("q", 600);

  @Override
  public Generator main(Seed seed, int concurrency) {
    return KEYS.generator(
        seed,
        concurrency / CLIENTS_PER_QUEUE,
        (own, number) -> new QueueGenerator(new Dice(own), number * KEYS.operations(), 0));
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return Generators.eachNode(drains(keys));
  }

  static Generator drains(List<String> keys) {
    return Generators.concat(
        keys.stream().<Generator>map(key -> new Drain(key, Drain.NONE, 0)).toList());
  }

  @Override
  public Optional<Convergence> convergence() {
    return eventual ? Optional.of(new QueueConvergence()) : Optional.empty();
  }

  @Override
  public void carryOut(Operation operation, Conversation conversation) {
    String folder = paths.of(TreeWorkload.key(operation, "a queue"));
    switch (operation.f()) {
      case ENQUEUE -> {
        byte[] element = NumberText.of(TreeWorkload.value(operation, "an element is a number"));
        conversation.create(
            folder + "/" + PREFIX, element, Mode.PERSISTENT_SEQUENTIAL, "the creation");
      }
      case DEQUEUE -> dequeue(folder, MOST_LISTS, conversation);
      default -> throw new IllegalArgumentException("a queue cannot do " + operation);
    }
  }

  /** Lists the folder, at most {@code lists} times, and takes its lowest element. */
  private static void dequeue(String folder, int lists, Conversation conversation) {
    Runnable empty = () -> conversation.ok(Nil.NIL, null);
    Runnable again =
        lists > 1
            ? () -> dequeue(folder, lists - 1, conversation)
            : () -> conversation.fail(Conversation.CONTENDED);
    Consumer<List<String>> found =
        names -> {
          Stream<String> nodes = names.stream().sorted().map(name -> folder + "/" + name);
          take(nodes.iterator(), names.isEmpty() ? empty : again, conversation);
        };
    String error = "the list of names was answered by";
    conversation.sync(folder, () -> conversation.names(folder, error, found, empty));
  }

  /** Takes the first of these nodes that is still there; runs {@code none} if all are gone. */
  private static void take(Iterator<String> left, Runnable none, Conversation conversation) {
    if (!left.hasNext()) {
      none.run();
      return;
    }
    String path = left.next();
    Runnable gone = () -> take(left, none, conversation);
    conversation.read(
        path, "the element was read as", data -> delete(path, data, gone, conversation), gone);
  }

  private static void delete(
      String path, Reply.Data data, Runnable gone, Conversation conversation) {
    Object element = NumberText.shown(data.data());
    conversation.change(
        new Request.Delete(path, data.version()),
        element,
        Conversation.expect(
            Reply.Done.class,
            done -> conversation.ok(element, done.zxid()),
            Map.of(Refusal.NO_NODE, gone),
            reply -> conversation.unexpected("the deletion", reply)));
  }

  /**
   * Puts fresh numbers in and takes some out; more of the one or of the other, so that a queue is
   * empty now and then, and never long.
   *
   * @param nextElement the next fresh number
   * @param length about how many elements are there, as far as acknowledgements tell
   */
  record QueueGenerator(Dice dice, long nextElement, long length) implements Eager {
    private static final long LONG = 15;
    private static final double PUTS = 0.55;
    private static final double PUTS_WHEN_LONG = 0.25;

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      return random.nextDouble() < (length >= LONG ? PUTS_WHEN_LONG : PUTS)
          ? new Step(ENQUEUE, nextElement, new QueueGenerator(dice.next(), nextElement + 1, length))
          : new Step(DEQUEUE, null, new QueueGenerator(dice.next(), nextElement, length));
    }

    @Override
    public Generator update(Context context, Entry entry) {
      if (entry.type() != EntryType.OK) {
        return this;
      }
      return switch (entry.f()) {
        case ENQUEUE -> new QueueGenerator(dice, nextElement, length + 1);
        case DEQUEUE ->
            new QueueGenerator(
                dice, nextElement, entry.value() == Nil.NIL ? 0 : Math.max(0, length - 1));
        default -> this;
      };
    }
  }

  /**
   * Takes from a queue until it is told that nothing is there, with a pause after each failure. It
   * has one operation open at a time, and follows it by its process.
   *
   * @param process whose operation is open; {@link #NONE} or {@link #DONE}
   * @param notBeforeNanos when the next one may begin
   */
  record Drain(String key, int process, long notBeforeNanos) implements OfClients {
    private static final int NONE = -1;
    private static final int DONE = -2;
    private static final long PAUSE_NANOS = 50_000_000;

    @Override
    public Next next(Context context) {
      if (process == DONE) {
        return new Next.Exhausted();
      }
      if (process != NONE || context.free().isEmpty()) {
        return new Next.Pending(Long.MAX_VALUE, this);
      }
      if (context.nowNanos() < notBeforeNanos) {
        return new Next.Pending(notBeforeNanos, this);
      }
      int free = context.free().getFirst();
      Operation dequeue = new Operation(DEQUEUE, key, null);
      return new Next.Emit(dequeue, free, context.nowNanos(), new Drain(key, free, notBeforeNanos));
    }

    @Override
    public Generator after(Context context, int client, Entry entry) {
      if (client != process || !entry.type().completes()) {
        return this;
      }
      if (entry.type() == EntryType.OK) {
        return new Drain(key, entry.value() == Nil.NIL ? DONE : NONE, notBeforeNanos);
      }
      return new Drain(key, NONE, context.nowNanos() + PAUSE_NANOS);
    }
  }
}
