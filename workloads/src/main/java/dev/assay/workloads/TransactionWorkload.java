package dev.assay.workloads;

import dev.assay.checker.history.Nil;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Transactions of a few steps {@code [f, key, value]}, which read ({@code r}) or {@code change}
 * keys ({@code append} for lists, {@code w} for registers) with unique numbers. A small sliding
 * window of keys makes transactions conflict and keeps lists short. It needs a transactional
 * client: a coordination service has no transactions that read.
 *
 * <p>A register is read before it is written, which reveals the version order that a checker would
 * otherwise have to search for. An operation's key is that of its first change, so that the final
 * phase knows what to read.
 */
public abstract class TransactionWorkload extends BuiltInWorkload {
  private static final String TXN = "txn";
  private static final int MOST_STEPS = 4;
  private static final int ACTIVE_KEYS = 5;
  private static final int CHANGES_PER_KEY = 32;

  private final String change;

  private TransactionWorkload(WorkloadDescriptor.Draft draft, String change, String call) {
    draft.calls = Calls.TRANSACTIONS;
    draft.abilities = Set.of(Ability.STRETCHES);
    draft.needs = List.of(call);
    draft.afterCrash =
        toLatestKeys(
            "k0",
            (key, value) ->
                new Operation(TXN, key, List.of(read(key), List.of(change, key, value))));
    super(draft);
    this.change = change;
  }

  /** The workload {@code list-append}. */
  public static final class ListAppend extends TransactionWorkload {
    public ListAppend() {
      var draft = new WorkloadDescriptor.Draft("list-append", TXN);
      draft.description = "Transactions that append to lists and read them, as in Elle";
      super(draft, "append", "txn-lists");
    }
  }

  /** The workload {@code rw-register}. */
  public static final class RwRegister extends TransactionWorkload {
    public RwRegister() {
      var draft = new WorkloadDescriptor.Draft("rw-register", TXN);
      draft.description = "Transactions that read and write registers, as in Elle";
      super(draft, "w", "txn-registers");
    }
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new Transactions(new Dice(seed), change, 0);
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return Generators.eachNode(
        Generators.concat(
            keys.stream()
                .map(key -> Generators.untilOk(new Operation(TXN, key, List.of(read(key)))))
                .toList()));
  }

  private static List<Object> read(String key) {
    return List.of("r", key, Nil.NIL);
  }

  private record Transactions(Dice dice, String change, long nextValue) implements EagerGenerator {
    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      List<List<Object>> steps = new ArrayList<>();
      long value = nextValue;
      String changed = null;
      for (int left = 1 + random.nextInt(MOST_STEPS); left > 0; left--) {
        String key = "k" + (nextValue / CHANGES_PER_KEY + random.nextInt(ACTIVE_KEYS));
        if (random.nextBoolean()) {
          steps.add(read(key));
        } else {
          if (change.equals("w")) {
            steps.add(read(key));
          }
          steps.add(List.of(change, key, value++));
          changed = changed == null ? key : changed;
        }
      }
      return new Step(
          new Operation(TXN, changed, steps), new Transactions(dice.next(), change, value));
    }
  }
}
