package dev.assay.workloads;

import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Counters that are increased by compare-and-set, and read. Several are worked on at once, about
 * one for two clients, so that increments meet. At the end every node reads each counter.
 *
 * <p>Counters on nodes: the data is the count, as decimal text; a counter that is absent stands at
 * 0.
 *
 * <ul>
 *   <li>{@code increase} reads count and version, and writes one more under the condition of that
 *       version. When the version was refused it begins again, now after a {@code sync}; after a
 *       reply that leaves open what happened it does not. Fails with {@value #CONTENDED} when
 *       others come first each time.
 *   <li>{@code read} is {@code sync} + read.
 * </ul>
 */
record CounterWorkload(String name, NodePaths paths) implements TreeWorkload {
  static final String INCREASE = "increase";
  static final String READ = "read";
  private static final int CLIENTS_PER_COUNTER = 2;
  private static final Keys KEYS = new Keys("c", 300);
  private static final double READS = 0.3;

  @Override
  public Generator main(Seed seed, int concurrency) {
    return KEYS.generator(
        seed,
        concurrency / CLIENTS_PER_COUNTER,
        (own, _) -> Generators.repeat(own, CounterWorkload::next));
  }

  private static Operation next(RandomGenerator random) {
    boolean read = random.nextDouble() < READS;
    return new Operation(read ? READ : INCREASE, null, null);
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return TreeWorkload.onEachNode(keys, READ, null);
  }

  @Override
  public void carryOut(Operation operation, Conversation conversation) {
    String path = paths.of(TreeWorkload.key(operation, "a counter"));
    switch (operation.f()) {
      case INCREASE ->
          conversation.update(
              path, "the increment", "the count was read as", "1", CounterWorkload::more);
      case READ -> conversation.sync(path, () -> conversation.value(path, NumberText::shown, 0L));
      default -> throw new IllegalArgumentException("a counter cannot do " + operation);
    }
  }

  private static Optional<String> more(String count) {
    return NumberText.shown(count) instanceof Long number
        ? Optional.of(Long.toString(number + 1))
        : Optional.empty();
  }
}
