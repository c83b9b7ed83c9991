package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sequential node numbering. Several sequences are active, each for a bounded number of operations,
 * so that sequences often start and their newest node is often deleted. The final phase draws one
 * more number of each on every server: one that started from a snapshot must continue counting.
 *
 * <p>A sequence is a folder. {@code next} creates a sequential node with the value as its data, and
 * returns its number; {@code drop} deletes the node of a number.
 */
public final class SequenceWorkload extends BuiltInWorkload {
  static final String NEXT = "next";
  static final String DROP = "drop";
  private static final String PREFIX = "n";
  private static final int ACTIVE_KEYS = 3;
  private static final Keys KEYS = new Keys("q", 200);

  /** More than the number of keys that the final phase reads. */
  private static final long FINAL_KEYS = 100_000;

  public SequenceWorkload() {
    var draft = new WorkloadDescriptor.Draft("sequence", NEXT, DROP);
    draft.description =
        "Create sequential znodes; checks that the numbers in their names are unique and "
            + "increasing";
    draft.extras = List.of(EMPTYING);
    draft.afterCrash = toLatestKeys("q0", (key, value) -> new Operation(NEXT, key, value));
    super(draft);
  }

  /** Uses any free process, and derives unique data from the process and the key's number. */
  private record Last(String key, long number) implements Generator {
    @Override
    public Next next(Context context) {
      if (context.free().isEmpty()) {
        return new Next.Pending(Long.MAX_VALUE, this);
      }
      int process = context.free().getFirst();
      long id = -1 - (process * FINAL_KEYS + number);
      Operation next = new Operation(NEXT, key, id);
      return new Next.Emit(next, process, context.nowNanos(), this);
    }
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return emptying(
        it -> it.f().equals(DROP),
        KEYS.generator(
            seed,
            ACTIVE_KEYS,
            (own, number) ->
                new SequenceGenerator(new Dice(own), number * KEYS.operations(), List.of())));
  }

  @Override
  public Generator finalReads(List<String> keys) {
    List<Generator> last =
        IntStream.range(0, keys.size())
            .mapToObj(number -> new Last(keys.get(number), number))
            .map(Generators::untilOk)
            .toList();
    return Generators.eachNode(Generators.concat(last));
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    long number = number(operation);
    String folder = conversation.paths.of(key(operation));
    switch (operation.f()) {
      case NEXT -> next(folder, number, conversation);
      case DROP -> drop(folder, number, conversation);
      default -> throw new IllegalArgumentException("unknown sequence operation: " + operation);
    }
  }

  private static void next(String folder, long id, Conversation conversation) {
    String prefix = folder + "/" + PREFIX;
    Consumer<Reply.Done> done = reply -> given(prefix, reply, conversation);
    conversation.create(
        prefix, NumberText.of(id), Mode.PERSISTENT_SEQUENTIAL, "the creation", done);
  }

  private static void given(String prefix, Reply.Done done, Conversation conversation) {
    @Nullable String path = done.path();
    if (path != null
        && path.startsWith(prefix)
        && path.substring(prefix.length()).matches("-?\\d{1,18}")) {
      conversation.ok(Long.parseLong(path.substring(prefix.length())), done.zxid());
    } else {
      conversation.unknown("the znode was created as " + path);
    }
  }

  private static void drop(String folder, long number, Conversation conversation) {
    String name = PREFIX + String.format(Locale.ROOT, "%010d", number);
    conversation.change(
        new Request.Delete(folder + "/" + name, ANY_VERSION), "the deletion", Map.of());
  }

  /**
   * Draws numbers and drops some (the newest or any), so that a server that counts existing
   * children soon issues a duplicate.
   *
   * @param nextId the next unique data
   * @param given the numbers issued and not dropped, in acknowledgement order
   */
  record SequenceGenerator(Dice dice, long nextId, List<Long> given) implements EagerGenerator {
    private static final double DROPS = 0.35;
    private static final int MOST_REMEMBERED = 100;

    SequenceGenerator {
      given = List.copyOf(given);
    }

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      if (given.isEmpty() || random.nextDouble() >= DROPS) {
        return new Step(NEXT, nextId, new SequenceGenerator(dice.next(), nextId + 1, given));
      }
      List<Long> left = new ArrayList<>(given);
      int chosen = random.nextBoolean() ? left.size() - 1 : random.nextInt(left.size());
      Long number = left.remove(chosen);
      return new Step(DROP, number, new SequenceGenerator(dice.next(), nextId, left));
    }

    @Override
    public Generator update(Context context, Entry entry) {
      boolean more = entry.type() == EntryType.OK && entry.f().equals(NEXT);
      if (!more || !(entry.value() instanceof Long number)) {
        return this;
      }
      List<Long> known = new ArrayList<>(given);
      known.add(number);
      int first = Math.max(0, known.size() - MOST_REMEMBERED);
      return new SequenceGenerator(dice, nextId, known.subList(first, known.size()));
    }
  }
}
