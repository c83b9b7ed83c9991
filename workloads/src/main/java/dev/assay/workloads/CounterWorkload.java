package dev.assay.workloads;

import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Increments counters by compare-and-set, and reads them. About one counter per two clients is
 * active, so that increments conflict. The final phase reads each counter on every node.
 *
 * <p>A counter is a node with the count in decimal; an absent node is 0. {@code increase} is a
 * {@code Conversation.update}, and {@code read} is {@code sync} + read.
 */
public final class CounterWorkload extends BuiltInWorkload {
  static final String INCREASE = "increase";
  static final String READ = "read";
  private static final int CLIENTS_PER_COUNTER = 2;
  private static final Keys KEYS = new Keys("c", 300);
  private static final double READS = 0.3;

  public CounterWorkload() {
    var draft = new WorkloadDescriptor.Draft("counter", INCREASE, READ);
    draft.description = "Increment counters by compare-and-set, and read them";
    draft.calls = Calls.DATA;
    draft.independentKeys = true;
    draft.abilities = Set.of(Ability.STRETCHES);
    draft.keyRead = READ;
    draft.afterCrash = toLatestKeys("c0", (key, _) -> new Operation(INCREASE, key, null));
    draft.needs = List.of("count", "increase");
    draft.suiteFaults = List.of(FaultKind.RESET, FaultKind.KILL_LEADER, FaultKind.LOSS);
    super(draft);
  }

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
    return onEachNode(keys, READ, null);
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    String path = conversation.paths.of(key(operation));
    switch (operation.f()) {
      case INCREASE ->
          conversation.update(
              path, "the increment", "reading the counter returned", "1", CounterWorkload::more);
      case READ -> conversation.sync(path, () -> conversation.value(path, NumberText::shown, 0L));
      default -> throw new IllegalArgumentException("unknown counter operation: " + operation);
    }
  }

  private static Optional<String> more(String count) {
    return NumberText.shown(count) instanceof Long number
        ? Optional.of(Long.toString(number + 1))
        : Optional.empty();
  }
}
