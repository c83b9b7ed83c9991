package dev.assay.checker.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.model.CounterModel;
import dev.assay.checker.play.Histories;
import dev.assay.checker.play.Orders;
import dev.assay.checker.play.RandomPlay;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counters to which one amount is always added: by the shortcut, against all orders. */
@Tag("judges")
class UniqueCounterDifferentialTest {
  private static final long SEED = 20_261_129;
  private static final int HISTORIES = Histories.count(10_000);
  private static final CounterModel COUNTER = new CounterModel();
  private static final long[] AMOUNTS = {1, -1, 5};
  private static final Limits LIMITS = new Limits(600_000, 64 << 20);

  /** Adds; a wrong one reads late, and forgets or repeats an add now and then. */
  private static final class Adder implements RandomPlay.Service {
    private final boolean wrong;
    private final long amount;
    private final Random random;
    private long before;
    private long count;

    private Adder(long seed, boolean wrong, long amount) {
      this.random = new Random(seed);
      this.wrong = wrong;
      this.amount = amount;
    }

    @Override
    public RandomPlay.Call call(int process, Random dice) {
      return dice.nextBoolean()
          ? new RandomPlay.Call("read", null, null)
          : new RandomPlay.Call("add", null, amount);
    }

    @Override
    public Object effect(int process, RandomPlay.Call call) {
      boolean errs = wrong && random.nextInt(5) == 0;
      if (call.f().equals("read")) {
        return errs ? before : count;
      }
      before = count;
      count += errs ? 2 * amount * random.nextInt(2) : amount;
      return amount;
    }
  }

  private static List<Entry> history(long seed, int operations, long amount) {
    Adder adder = new Adder(seed, seed % 2 == 0, amount);
    double lost = seed % 5 == 0 ? 0.5 : 0.2;
    List<Entry> played = RandomPlay.of(seed, adder, operations, 1 + (int) (seed % 6), lost);
    return seed % 4 == 1 ? changed(played, amount, new Random(seed)) : played;
  }

  /** Some read shows something else, and some add failed. */
  private static List<Entry> changed(List<Entry> history, long amount, Random random) {
    List<Entry> changed = new ArrayList<>();
    for (Entry entry : history) {
      boolean ok = entry.type() == EntryType.OK && random.nextInt(4) == 0;
      if (ok && entry.f().equals("read")) {
        long by = random.nextInt(8) == 0 ? 1 : amount * (random.nextInt(3) - 1);
        changed.add(entry.withValue(Values.number(entry) + by));
      } else {
        boolean fails = ok && random.nextInt(4) == 0;
        changed.add(fails ? entry.withType(EntryType.FAIL) : entry);
      }
    }
    return changed;
  }

  private static boolean explained(CounterModel model, List<OperationRecord> operations) {
    return Orders.explain(
        operations.stream().filter(each -> model.interpret(each) != null).toList(),
        model.initial(),
        (state, next) -> model.step(state, Objects.requireNonNull(model.interpret(next))));
  }

  @Test
  void agreesWithAllOrders() {
    int invalid = 0;
    int midway = 0;
    int unknown = 0;
    for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
      List<Entry> history = history(seed, 2 + (int) (seed % 9), AMOUNTS[(int) (seed % 3)]);
      List<OperationRecord> operations = Operations.ofClients(history);
      boolean expected = explained(COUNTER, operations);
      switch (UniqueCounter.decide(HistoryBuilder.object(COUNTER, operations))) {
        case Decision.Explained _ -> assertThat(expected).as("seed %d: %s", seed, history).isTrue();
        case Decision.Impossible(CounterModel part, List<OperationRecord> shown) -> {
          assertThat(expected).as("seed %d: %s", seed, history).isFalse();
          assertShown(seed, part, shown);
          invalid++;
          midway += part.midway() ? 1 : 0;
        }
        case null, default -> throw new AssertionError("seed %d: it is undecided".formatted(seed));
      }
      if (seed % 10 == 0) {
        assertThat(
                LinearizabilityChecker.linearizable(COUNTER)
                    .check(history, LIMITS)
                    .getFirst()
                    .verdict())
            .as("seed %d: %s", seed, history)
            .isEqualTo(Orders.verdict(COUNTER, operations, expected));
      }
      unknown += operations.stream().anyMatch(each -> each.outcome() == EntryType.INFO) ? 1 : 0;
    }
    assertThat(invalid).as("invalid").isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
    assertThat(midway).as("shown from a read on").isGreaterThan(invalid / 10);
    assertThat(unknown).as("with unknown outcomes").isGreaterThan(HISTORIES / 3);
  }

  /** What is shown is impossible, and none of its reads can be spared. */
  private static void assertShown(long seed, CounterModel part, List<OperationRecord> shown) {
    assertThat(explained(part, shown)).as("seed %d: %s", seed, shown).isFalse();
    for (OperationRecord read : shown) {
      if (read.invoke().f().equals("read")) {
        List<OperationRecord> rest = new ArrayList<>(shown);
        rest.remove(read);
        assertThat(explained(part, rest)).as("seed %d: %s of %s", seed, read, shown).isTrue();
      }
    }
  }

  /** Of histories that are too long to try all orders. */
  @Test
  void agreesWithTheCheckOfPairsOfReads() {
    int invalid = 0;
    int rounds = HISTORIES / 10;
    for (long seed = SEED; seed < SEED + rounds; seed++) {
      List<Entry> history = history(seed % 8 == 0 ? seed : 2 * seed + 1, 20 + (int) (seed % 60), 1);
      List<OperationRecord> operations = Operations.ofClients(history);
      boolean expected = pairsOfReadsAgree(operations);
      Decision decision = UniqueCounter.decide(HistoryBuilder.object(COUNTER, operations));
      assertThat(decision instanceof Decision.Explained).as("seed %d", seed).isEqualTo(expected);
      invalid += expected ? 0 : 1;
    }
    assertThat(invalid).as("invalid").isBetween(rounds / 10, rounds * 9 / 10);
  }

  /** What a read showed, and when; the beginning is a read of 0. */
  private record Seen(long begin, long end, long number) {}

  /** Whether between any two reads no fewer and no more was added than they show. */
  private static boolean pairsOfReadsAgree(List<OperationRecord> operations) {
    List<Seen> reads = new ArrayList<>(List.of(new Seen(-1, -1, 0)));
    List<OperationRecord> adds = new ArrayList<>();
    for (OperationRecord each : operations) {
      CounterModel.Call call = COUNTER.interpret(each);
      if (call != null && call.read()) {
        reads.add(new Seen(each.invoke().index(), each.returnIndex(), call.number()));
      } else if (call != null) {
        adds.add(each);
      }
    }
    for (Seen from : reads) {
      for (Seen to : reads) {
        long least = adds.stream().filter(add -> isBetween(from, add, to)).count();
        long most = adds.stream().filter(add -> mayBeBetween(from, add, to)).count();
        if ((from.end() < to.begin() && to.number() < from.number() + least)
            || to.number() > from.number() + most) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean isBetween(Seen from, OperationRecord add, Seen to) {
    return add.invoke().index() > from.end() && add.returnIndex() < to.begin();
  }

  private static boolean mayBeBetween(Seen from, OperationRecord add, Seen to) {
    return add.invoke().index() < to.end() && add.returnIndex() > from.begin();
  }
}
