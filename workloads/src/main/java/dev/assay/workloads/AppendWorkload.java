package dev.assay.workloads;

import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.history.fault.FaultKind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Appends unique elements to lists by compare-and-set, and reads the lists. About one list per two
 * clients is active, each for a bounded number of operations, since every read returns the whole
 * list. The final phase reads each list on every node.
 *
 * <p>A list is a node with space-separated decimal elements; an absent node is an empty list.
 * {@code append} is a {@code Conversation.update}, and {@code read} is {@code sync} + read.
 */
public final class AppendWorkload extends BuiltInWorkload {
  static final String APPEND = "append";
  static final String READ = "read";
  private static final int CLIENTS_PER_LIST = 2;
  private static final Keys KEYS = new Keys("a", 150);

  public AppendWorkload() {
    var draft = new WorkloadDescriptor.Draft("append", APPEND, READ);
    draft.description = "Append unique elements to lists by compare-and-set, and read the lists";
    draft.valueBytes = ELEMENT_BYTES;
    draft.calls = Calls.DATA;
    draft.independentKeys = true;
    draft.abilities = Set.of(Ability.STRETCHES);
    draft.keyRead = READ;
    draft.afterCrash = toLatestKeys("a0", (key, value) -> new Operation(APPEND, key, value));
    draft.needs = List.of("list", "append");
    draft.suiteFaults = List.of(FaultKind.KILL_LEADER, FaultKind.PARTITION, FaultKind.POWER_LOSS);
    super(draft);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return KEYS.generator(
        seed, concurrency / CLIENTS_PER_LIST, (own, _) -> new AppendGenerator(new Dice(own), 0));
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return onEachNode(keys, READ, null);
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    String path = conversation.paths.of(key(operation));
    switch (operation.f()) {
      case APPEND -> {
        long element = number(operation);
        Function<String, Optional<String>> next = list -> Optional.of(list + " " + element);
        conversation.update(path, "the append", "reading the list returned", "" + element, next);
      }
      case READ ->
          conversation.sync(
              path, () -> conversation.value(path, AppendWorkload::elements, List.of()));
      default -> throw new IllegalArgumentException("unknown list operation: " + operation);
    }
  }

  private static List<Object> elements(byte[] data) {
    String text = new String(data, StandardCharsets.US_ASCII);
    return Arrays.stream(text.split(" ")).map(NumberText::shown).toList();
  }

  /** Appends unique numbers to one list, and reads it. */
  record AppendGenerator(Dice dice, long nextElement) implements EagerGenerator {
    private static final double READS = 0.4;

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      return random.nextDouble() < READS
          ? new Step(READ, null, new AppendGenerator(dice.next(), nextElement))
          : new Step(APPEND, nextElement, new AppendGenerator(dice.next(), nextElement + 1));
    }
  }
}
