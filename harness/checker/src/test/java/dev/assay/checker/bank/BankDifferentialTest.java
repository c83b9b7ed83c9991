package dev.assay.checker.bank;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.checker.play.Histories;
import dev.assay.checker.play.RandomPlay;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random histories of banks, right and wrong ones, against the definition read literally. */
@Tag("judges")
class BankDifferentialTest {
  private static final long SEED = 20_260_303;
  private static final List<Object> ACCOUNTS = List.of("a", "b", "c");
  private static final Map<String, Object> TERMS = Map.of("accounts", ACCOUNTS, "balance", 10L);

  /** Three accounts; reads may be stale, but once the bank is open they find it open. */
  private static final class BankService implements RandomPlay.Service {
    private final boolean tears;
    private final Random random;
    private final List<TreeMap<String, Long>> states = new ArrayList<>(List.of(new TreeMap<>()));

    private BankService(boolean tears, Random random) {
      this.tears = tears;
      this.random = random;
    }

    @Override
    public RandomPlay.Call call(int process, Random dice) {
      return switch (dice.nextInt(4)) {
        case 0 -> new RandomPlay.Call("open", null, TERMS);
        case 1 -> new RandomPlay.Call("read", null, null);
        default -> {
          Map<String, Object> transfer = new TreeMap<>();
          transfer.put("from", ACCOUNTS.get(dice.nextInt(3)));
          transfer.put("to", ACCOUNTS.get(dice.nextInt(3)));
          transfer.put("doomed", dice.nextInt(4) == 0);
          yield new RandomPlay.Call("transfer", null, transfer);
        }
      };
    }

    @Override
    public @Nullable Object effect(int process, RandomPlay.Call call) {
      TreeMap<String, Long> state = new TreeMap<>(states.getLast());
      if (call.f().equals("read")) {
        return states.get(state.isEmpty() ? 0 : 1 + random.nextInt(states.size() - 1));
      }
      if (call.f().equals("open")) {
        if (!state.isEmpty()) {
          return null;
        }
        ACCOUNTS.forEach(account -> state.put(account.toString(), 10L));
        states.add(state);
        return TERMS;
      }
      Map<?, ?> transfer = (Map<?, ?>) call.value();
      if (transfer == null || state.getOrDefault(String.valueOf(transfer.get("from")), 0L) < 1) {
        return null;
      }
      boolean doomed = Boolean.TRUE.equals(transfer.get("doomed"));
      state.merge(String.valueOf(transfer.get("from")), -1L, Long::sum);
      if (doomed && !tears) {
        return null;
      }
      if (!doomed) {
        state.merge(String.valueOf(transfer.get("to")), 1L, Long::sum);
      }
      states.add(state);
      return doomed ? null : transfer;
    }
  }

  private static Verdict judge(List<Entry> history) {
    return new BankChecker().check(history, Limits.DEFAULT).getFirst().verdict();
  }

  private static boolean explains(List<Entry> history) {
    boolean opened =
        history.stream().anyMatch(entry -> entry.f().equals("open") && opens(history, entry));
    boolean nobodyTried = history.stream().noneMatch(entry -> entry.f().equals("open"));
    Map<?, ?> first = Map.of();
    for (Entry entry : history) {
      if (entry.type() == EntryType.OK && entry.f().equals("transfer") && doomed(entry)) {
        return false;
      }
      if (entry.type() != EntryType.OK
          || !(entry.f().equals("read") && entry.value() instanceof Map<?, ?> shown)) {
        continue;
      }
      first = first.isEmpty() ? shown : first;
      boolean wrong =
          shown.isEmpty()
              ? openBefore(history, entry)
              : shown.values().stream().anyMatch(each -> !(each instanceof Long sum) || sum < 0)
                  || (opened && sum(shown) != 30)
                  || (nobodyTried && sum(shown) != sum(first));
      if (wrong) {
        return false;
      }
    }
    return true;
  }

  /** Whether anything had shown the bank open when this read was invoked. */
  private static boolean openBefore(List<Entry> history, Entry read) {
    return history.subList(0, (int) read.index()).reversed().stream()
        .dropWhile(entry -> !entry.actor().equals(read.actor()))
        .anyMatch(entry -> entry.type() == EntryType.OK && !Map.of().equals(entry.value()));
  }

  private static long sum(Map<?, ?> shown) {
    return shown.values().stream().mapToLong(each -> (Long) each).sum();
  }

  private static boolean doomed(Entry entry) {
    return entry.value() instanceof Map<?, ?> map && Boolean.TRUE.equals(map.get("doomed"));
  }

  /** Whether this line is the invocation of an opening that did not fail. */
  private static boolean opens(List<Entry> history, Entry invocation) {
    if (invocation.type() != EntryType.INVOKE) {
      return false;
    }
    for (Entry entry : history.subList((int) invocation.index() + 1, history.size())) {
      if (entry.actor().equals(invocation.actor())) {
        return entry.type() != EntryType.FAIL;
      }
    }
    return true;
  }

  @Test
  void aCorrectBankIsNeverInvalid() {
    int valid = 0;
    for (long seed = SEED; seed < SEED + Histories.count(2_000); seed++) {
      List<Entry> history = history(seed, false, 60);
      assertThat(judge(history)).as("seed %d: %s", seed, history).isNotEqualTo(Verdict.INVALID);
      valid += judge(history) == Verdict.VALID ? 1 : 0;
    }
    assertThat(valid).as("valid histories").isGreaterThan(1_000);
  }

  private static List<Entry> history(long seed, boolean tears, int most) {
    int operations = 3 + (int) (seed % most);
    BankService service = new BankService(tears, new Random(-seed));
    return RandomPlay.of(seed, service, operations, 1 + (int) (seed % 5), 0.15);
  }

  @Test
  void agreesWithTheDefinitionOnWrongBanksAndChangedResults() {
    int invalid = 0;
    int histories = Histories.count(4_000);
    for (long seed = SEED; seed < SEED + histories; seed++) {
      List<Entry> history = history(seed, seed % 2 == 0, 25);
      List<Entry> changed = seed % 4 < 2 ? changed(history, new Random(seed)) : history;
      assertThat(judge(changed) == Verdict.INVALID)
          .as("seed %d: %s", seed, changed)
          .isEqualTo(!explains(changed));
      invalid += explains(changed) ? 0 : 1;
    }
    assertThat(invalid).as("invalid histories").isBetween(histories / 8, histories * 7 / 8);
  }

  private static Map<?, ?> changed(Map<?, ?> shown, Random random) {
    Map<Object, Object> other = new TreeMap<>(shown);
    long both = sum(shown) - (shown.get("c") instanceof Long c ? c : 0);
    switch (random.nextInt(6)) {
      case 0 -> other.clear();
      case 1 -> other.put("a", Nil.NIL);
      case 2 -> other.put("a", (long) random.nextInt(12));
      case 3 -> other.remove("a");
      case 4 -> other.putAll(Map.of("a", -1L, "b", both + 1));
      default -> {
        other.remove("a");
        other.put("b", both);
      }
    }
    return other;
  }

  private static List<Entry> changed(List<Entry> history, Random random) {
    List<Entry> changed = new ArrayList<>();
    for (Entry entry : history) {
      boolean read = entry.type() == EntryType.OK && entry.f().equals("read");
      if (read && random.nextInt(5) == 0 && entry.value() instanceof Map<?, ?> shown) {
        changed.add(entry.withValue(shown.isEmpty() ? shown : changed(shown, random)));
      } else {
        boolean refused = entry.type() == EntryType.FAIL && entry.f().equals("transfer");
        boolean done = refused && random.nextInt(5) == 0;
        changed.add(done ? entry.withType(EntryType.OK) : entry);
      }
    }
    return changed;
  }
}
