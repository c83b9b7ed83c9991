package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * ZooKeeper's queue recipe with unique elements: a queue is a folder of sequential nodes, and
 * deleting a node takes its element. About one queue per three clients is active. The final phase
 * drains the queues through every node. If {@code relaxed} ({@code total-queue}), elements may be
 * delivered late.
 *
 * <ul>
 *   <li>{@code enqueue} tries once to create the element's node.
 *   <li>{@code dequeue} lists the folder after a {@code sync}, then reads and deletes the lowest
 *       node. If another client took it, the next is tried, and after the last a new list. It
 *       returns the element, or nil for an empty list, and fails as {@code contended} if it loses
 *       every race.
 * </ul>
 *
 * <p>After an indefinite deletion, the outcome names the element that may have been taken. All
 * earlier deletions were definitely refused.
 */
public class QueueWorkload extends BuiltInWorkload {
  static final String ENQUEUE = "enqueue";
  static final String DEQUEUE = "dequeue";
  private static final String PREFIX = "n";
  private static final int MOST_LISTS = 3;
  private static final int CLIENTS_PER_QUEUE = 3;
  private static final Keys KEYS = new Keys("q", 600);

  public QueueWorkload() {
    var draft = new WorkloadDescriptor.Draft("queue", ENQUEUE, DEQUEUE);
    draft.description = "Pass unique elements through FIFO queues, and drain them at the end";
    draft.suiteFaults = List.of(FaultKind.RESET, FaultKind.KILL_ALL, FaultKind.PARTITION_LEADER);
    this(draft);
  }

  private QueueWorkload(WorkloadDescriptor.Draft draft) {
    draft.valueBytes = MESSAGE_BYTES;
    draft.calls = Calls.DATA;
    draft.needs = List.of("dequeue", "enqueue");
    draft.extras = List.of(EMPTYING);
    draft.afterCrash = toLatestKeys("q0", (key, value) -> new Operation(ENQUEUE, key, value));
    super(draft);
  }

  /** The workload {@code total-queue}. */
  public static final class Total extends QueueWorkload {
    public Total() {
      var draft = new WorkloadDescriptor.Draft("total-queue", ENQUEUE, DEQUEUE);
      draft.description =
          "Like queue, but for queues that deliver each element at least once and in any order";
      draft.relaxed = true;
      super(draft);
    }
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return emptying(
        it -> it.f().equals(DEQUEUE),
        KEYS.generator(
            seed,
            concurrency / CLIENTS_PER_QUEUE,
            (own, number) -> new QueueGenerator(new Dice(own), number * KEYS.operations(), 0)));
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
  public WorkloadTracker tracker() {
    return descriptor.relaxed() ? new QueueConvergence() : WorkloadTracker.NONE;
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    String folder = conversation.paths.of(key(operation));
    switch (operation.f()) {
      case ENQUEUE -> {
        byte[] element = NumberText.of(number(operation));
        conversation.create(
            folder + "/" + PREFIX, element, Mode.PERSISTENT_SEQUENTIAL, "the creation");
      }
      case DEQUEUE -> dequeue(folder, MOST_LISTS, conversation);
      default -> throw new IllegalArgumentException("unknown queue operation: " + operation);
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
    String error = "listing the children returned";
    conversation.sync(folder, () -> conversation.names(folder, error, found, empty));
  }

  /** Takes the first of these nodes that still exists; runs {@code none} if all are gone. */
  private static void take(Iterator<String> left, Runnable none, Conversation conversation) {
    if (!left.hasNext()) {
      none.run();
      return;
    }
    String path = left.next();
    Runnable gone = () -> take(left, none, conversation);
    conversation.read(
        path, "reading the element returned", data -> delete(path, data, gone, conversation), gone);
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
   * Enqueues unique numbers and dequeues, in a ratio that keeps the queue short and sometimes
   * empty. {@code length} is estimated from acknowledgements.
   */
  record QueueGenerator(Dice dice, long nextElement, long length) implements EagerGenerator {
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
   * Dequeues until the queue is empty, one operation at a time, pausing after each failure. {@code
   * process} is that of the open operation, {@link #NONE} or {@link #DONE}.
   */
  record Drain(String key, int process, long notBeforeNanos) implements ClientGenerator {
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
