package dev.assay.workloads;

import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Lists to which unique elements are appended by compare-and-set, and which are read. Several are
 * worked on at once, about one for two clients, each for a bounded number of operations, since
 * every read shows the whole list. At the end every node reads each list.
 *
 * <p>Lists on nodes: the data is the elements, as decimal text with spaces between. A list that is
 * absent is empty.
 *
 * <ul>
 *   <li>{@code append} reads list and version, and writes the list with one more element at its end
 *       under the condition of that version. When the version was refused it begins again, now
 *       after a {@code sync}; after a reply that leaves open what happened it does not. Fails with
 *       {@value #CONTENDED} when others come first each time.
 *   <li>{@code read} is {@code sync} + read.
 * </ul>
 */
record AppendWorkload(String name, NodePaths paths) implements TreeWorkload {
  static final String APPEND = "append";
  static final String READ = "read";
  private static final int CLIENTS_PER_LIST = 2;
  private static final Keys KEYS = new Keys("a", 150);

  @Override
  public Generator main(Seed seed, int concurrency) {
    return KEYS.generator(
        seed, concurrency / CLIENTS_PER_LIST, (own, _) -> new AppendGenerator(new Dice(own), 0));
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return TreeWorkload.onEachNode(keys, READ, null);
  }

  @Override
  public void carryOut(Operation operation, Conversation conversation) {
    String path = paths.of(TreeWorkload.key(operation, "a list"));
    switch (operation.f()) {
      case APPEND -> {
        long element = TreeWorkload.value(operation, "an element is a number");
        Function<String, Optional<String>> next = list -> Optional.of(list + " " + element);
        conversation.update(path, "the append", "the list was read as", "" + element, next);
      }
      case READ ->
          conversation.sync(
              path, () -> conversation.value(path, AppendWorkload::elements, List.of()));
      default -> throw new IllegalArgumentException("a list cannot do " + operation);
    }
  }

  private static List<Object> elements(byte[] data) {
    String text = new String(data, StandardCharsets.US_ASCII);
    return Arrays.stream(text.split(" ")).map(NumberText::shown).toList();
  }

  /**
   * Appends fresh numbers to one list, and reads it.
   *
   * @param nextElement the next fresh number
   */
  record AppendGenerator(Dice dice, long nextElement) implements Eager {
    private static final double READS = 0.4;

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      return random.nextDouble() < READS
          ? new Step(READ, null, new AppendGenerator(dice.next(), nextElement))
          : new Step(APPEND, nextElement, new AppendGenerator(dice.next(), nextElement + 1));
    }
  }
}
