package dev.assay.checker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.kafka.SlowLog.Item;
import dev.assay.checker.kafka.SlowLog.Op;
import dev.assay.checker.play.Histories;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checker finds the same anomalies as {@link SlowLog} in random histories. */
class KafkaDifferentialTest {
  private static final List<String> KEYS = List.of("x", "y");

  @Test
  @Tag("runs")
  void theCheckerAgreesWithTheReference() {
    Set<String> covered = new TreeSet<>();
    for (int seed = 0; seed < Histories.count(3_000); seed++) {
      List<Op> ops = new Draw(seed).ops();
      Guarantee result = new KafkaChecker().check(lines(ops), Limits.DEFAULT).getFirst();
      Set<String> errors = new SlowLog(ops).anomalies();
      covered.addAll(errors);
      covered.add(result.verdict().word());
      boolean unpolled = errors.remove("unpolled");
      Set<String> allowed = new TreeSet<>(Set.of("int-send-skip"));
      if (ops.stream().anyMatch(op -> op.f().equals("subscribe"))) {
        allowed.addAll(Set.of("poll-skip", "nonmonotonic-poll"));
      }
      allowed.retainAll(errors);
      errors.removeAll(allowed);
      boolean tested = !unpolled && ops.stream().anyMatch(op -> op.ok() && !op.polled().isEmpty());
      Verdict clean = tested ? Verdict.VALID : Verdict.UNKNOWN;
      assertThat(result.verdict())
          .as("seed %d: %s", seed, result.reason())
          .isEqualTo(errors.isEmpty() ? clean : Verdict.INVALID);
      if (result.details().get("allowed") instanceof Map<?, ?> counts) {
        assertThat(counts.keySet()).as("seed %d", seed).isEqualTo(allowed);
        assertThat(errors(result)).as("seed %d", seed).isEqualTo(errors);
      }
    }
    assertThat(covered).as("16 anomalies, unpolled and 3 verdicts").hasSize(20);
  }

  /** A pure cycle can hide one through real time, so the latter is compared only without it. */
  private static Set<String> errors(Guarantee result) {
    Set<String> errors = new TreeSet<>(result.details().keySet());
    errors.removeAll(Set.of("allowed", "polled", errors.contains("G1c") ? "G1c-realtime" : ""));
    errors.removeAll(Set.of(Earliest.INDEX, Earliest.WORST, AnomalyNames.ALL));
    return errors;
  }

  private static List<Entry> lines(List<Op> ops) {
    List<Entry> lines = new ArrayList<>();
    for (Op op : ops) {
      List<Object> steps = new ArrayList<>();
      for (Item item : op.sent()) {
        steps.add(List.of("send", item.key(), List.of(item.offset(), item.message())));
      }
      for (Item item : op.polled()) {
        List<Long> pair = List.of(item.offset(), item.message());
        steps.add(List.of("poll", Map.of(item.key(), List.of(pair))));
      }
      if (op.f().equals("txn")) {
        steps.addAll(List.of(List.of("poll", Map.of()), List.of("rebalance", op.keys())));
      }
      Object value = Set.of("txn", "send").contains(op.f()) ? steps : op.keys();
      Actor process = new Actor.Client(op.process());
      lines.add(Entry.line(op.begin(), EntryType.INVOKE, process, op.f(), value));
      lines.add(Entry.line(op.end(), op.outcome(), process, op.f(), value));
    }
    lines.sort(Comparator.comparingLong(Entry::index));
    return lines;
  }

  /** Mostly correct operations of three processes; a message is usually its own offset. */
  private static final class Draw {
    private final SplittableRandom random;
    private final int oneFaultIn;
    private final long[] sent = new long[2];
    private final long[][] polled = new long[3][2];

    Draw(long seed) {
      this.random = new SplittableRandom(seed);
      this.oneFaultIn = 3 + random.nextInt(30);
    }

    List<Op> ops() {
      List<Op> ops = new ArrayList<>();
      int[] free = new int[3];
      for (int turn = 0, count = 2 + random.nextInt(9); ops.size() < count; turn++) {
        int process = random.nextInt(3);
        if (free[process] <= turn) {
          free[process] = turn + 1 + random.nextInt(3);
          ops.add(op(process, 4 * turn + 3, 4 * free[process] + process));
        }
      }
      return ops;
    }

    private Op op(int process, int begin, int end) {
      List<String> kinds = List.of("assign", "subscribe", "crash", "send", "send", "send");
      int choice = random.nextInt(14);
      String f = choice < kinds.size() ? kinds.get(choice) : "txn";
      EntryType other = random.nextBoolean() ? EntryType.FAIL : EntryType.INFO;
      EntryType outcome = random.nextInt(5) == 0 ? other : EntryType.OK;
      List<Item> polls = new ArrayList<>();
      List<Item> sends = new ArrayList<>();
      for (int left = f.equals("txn") ? random.nextInt(6) : 0; left > 0; left--) {
        int key = random.nextInt(2);
        if (polled[process][key] < sent[key] || faulty()) {
          long message = Math.max(0, polled[process][key] + (faulty() ? random.nextInt(-2, 2) : 0));
          polled[process][key] = message + 1;
          polls.add(item(key, message));
        }
      }
      for (int left = choice < 3 ? 0 : random.nextInt(3); left > 0; left--) {
        int key = random.nextInt(2);
        sends.add(item(key, sent[key]++));
      }
      boolean keyed = choice < 2 || (f.equals("txn") && random.nextInt(5) == 0);
      List<String> keys = keyed ? List.of(KEYS.get(random.nextInt(2))) : List.of();
      return new Op(process, f, outcome, begin, end, sends, polls, keys);
    }

    private boolean faulty() {
      return random.nextInt(oneFaultIn) == 0;
    }

    private Item item(int key, long message) {
      return new Item(KEYS.get(key), faulty() ? random.nextInt(8) : 2 * message, message);
    }
  }
}
