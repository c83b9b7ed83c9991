package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Padding;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination.Refusal;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes and compare-and-sets on registers. Several are active at once, each for a bounded
 * number of operations, since the cost of checking grows with a key's history and its indeterminate
 * operations. A register is a node with a decimal number; it is absent until first written. Only
 * the further keys of {@link DeletedKeys} are deleted. They get no compare-and-sets, since a znode
 * that is created again repeats its versions.
 *
 * <p>A compare-and-set reads value and version after a {@code sync}, and writes conditional on that
 * version. To a checker, the error {@value #MISMATCH} means that the value differed from the
 * expected one at some point during the operation. Both of its causes imply that:
 *
 * <ul>
 *   <li>the read, which is linearizable, returned another value or none;
 *   <li>the version was refused, so another client wrote after the read. That changed the value,
 *       because no value is written to a key twice: the generator counts up, for compare-and-sets
 *       too, and nothing is retried after an unknown reply.
 * </ul>
 *
 * <p>Other failures (not connected, ...) have other errors and imply nothing about the value.
 *
 * <p>Reads follow a {@code sync}, except in {@link Local}. There, operations are only sequentially
 * consistent, and there is no compare-and-set. A client that does not declare {@code cas} gets
 * writes instead.
 */
public class RegisterWorkload extends BuiltInWorkload {
  /** The error of a compare-and-set that found another value. */
  static final String MISMATCH = "mismatch";

  private static final int ACTIVE_KEYS = 5;
  private static final Keys KEYS = new Keys("r", 200);

  private final boolean linearizable;

  public RegisterWorkload() {
    var draft = new WorkloadDescriptor.Draft("register", "read", "write", "cas");
    draft.priority = 3;
    draft.optional = List.of("cas");
    draft.description =
        "Read, write and compare-and-set registers; checks linearizability (the default)";
    this(draft, true);
  }

  private RegisterWorkload(WorkloadDescriptor.Draft draft, boolean linearizable) {
    draft.needs = draft.operations;
    draft.valueBytes = Padding.MAX_BYTES;
    draft.calls = Calls.DATA;
    draft.independentKeys = true;
    draft.abilities = EnumSet.of(Ability.STRETCHES, Ability.CRASH_STATES);
    draft.keyRead = "read";
    draft.extras = List.of(DELETES);
    super(draft);
    this.linearizable = linearizable;
  }

  /** The workload {@code register-local}. */
  public static final class Local extends RegisterWorkload {
    public Local() {
      var draft = new WorkloadDescriptor.Draft("register-local", "read", "write");
      draft.description =
          "Like register, but a node may answer a read from its local copy; checks sequential "
              + "consistency";
      draft.suiteFaults =
          List.of(FaultKind.PARTITION_ONEWAY, FaultKind.PARTITION_ONE, FaultKind.DELAY);
      super(draft, false);
    }
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    boolean cas = operations().contains("cas");
    Generator kept =
        KEYS.generator(
            seed,
            ACTIVE_KEYS,
            (own, _) -> new RegisterGenerator(new Dice(own), cas, 0, RegisterGenerator.NONE));
    return chosen().contains(DELETES) ? new DeletedKeys(seed.fork(DELETES), kept) : kept;
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return onEachNode(keys, "read", null);
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    String path = conversation.paths.of(key(operation));
    switch (operation.f()) {
      case "read" -> {
        Runnable read = () -> conversation.value(path, NumberText::shown, Nil.NIL);
        if (linearizable) {
          conversation.sync(path, read);
        } else {
          read.run();
        }
      }
      case "write" -> conversation.put(path, NumberText.of(number(operation)), "write");
      case "delete" -> conversation.delete(path, "the delete", "absent");
      case "cas" -> {
        List<?> pair = required(List.class, operation.value(), "value");
        compareAndSet(path, (Long) pair.get(0), (Long) pair.get(1), conversation);
      }
      default -> throw new IllegalArgumentException("unknown register operation: " + operation);
    }
  }

  private static void compareAndSet(
      String path, long expected, long replacement, Conversation conversation) {
    Runnable mismatch = () -> conversation.fail(MISMATCH);
    Consumer<Reply.Data> present =
        data -> {
          if (NumberText.shown(data.data()).equals(expected)) {
            conversation.change(
                new Request.SetData(path, NumberText.of(replacement), data.version()),
                "the compare-and-set",
                Map.of(Refusal.BAD_VERSION, mismatch));
          } else {
            mismatch.run();
          }
        };
    String error = "the read returned";
    conversation.sync(path, () -> conversation.read(path, error, present, mismatch));
  }

  /**
   * The operations on one register. Every written value is unique, so a read identifies its write,
   * and a changed version implies a changed value. {@code lastSeen} is the highest value that an
   * acknowledged operation wrote or read, initially {@link #NONE}.
   */
  record RegisterGenerator(Dice dice, boolean compareAndSets, long nextValue, long lastSeen)
      implements EagerGenerator {
    static final long NONE = -1;

    private static final double READS = 0.5;
    private static final double WRITES = 0.3;

    /** The share of compare-and-sets that expect a random old value, and so should fail. */
    private static final double WRONG_GUESSES = 0.1;

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      double kind = random.nextDouble();
      if (kind < READS) {
        return step("read", null, nextValue);
      }
      if (kind < READS + WRITES || !compareAndSets || lastSeen == NONE) {
        return step("write", nextValue, nextValue + 1);
      }
      boolean wrong = random.nextDouble() < WRONG_GUESSES;
      long expected = wrong ? random.nextLong(nextValue) : lastSeen;
      return step("cas", List.of(expected, nextValue), nextValue + 1);
    }

    private Step step(String f, @Nullable Object value, long next) {
      return new Step(f, value, new RegisterGenerator(dice.next(), compareAndSets, next, lastSeen));
    }

    @Override
    public Generator update(Context context, Entry entry) {
      if (entry.type() != EntryType.OK) {
        return this;
      }
      return switch (entry.value()) {
        case Long value -> seen(value);
        case List<?> pair when pair.getLast() instanceof Long value -> seen(value);
        case null, default -> this;
      };
    }

    private Generator seen(long value) {
      return new RegisterGenerator(dice, compareAndSets, nextValue, Math.max(lastSeen, value));
    }
  }
}
