package dev.assay.checker.bank;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of a successful read: a map from account to balance, a list of [account, balance]
 * pairs, or a list of balances indexed by account. A nil result has no accounts.
 *
 * @param nil describes a nil account or balance in the result; null if there is none
 */
record Balances(Map<String, Long> amounts, @Nullable String nil) {
  /** Parses a read; throws {@code HistoryException} if its value has another shape. */
  static Balances of(OperationRecord read) {
    Entry done = Values.completion(read);
    Map<String, Long> amounts = new TreeMap<>();
    for (List<?> pair : pairs(done)) {
      String account = String.valueOf(pair.getFirst());
      if (pair.getFirst() == Nil.NIL) {
        return new Balances(Map.of(), "an account named nil");
      }
      if (pair.getLast() == Nil.NIL) {
        return new Balances(Map.of(), "nil as the balance of the account " + account);
      }
      long amount = Values.number(done, pair.getLast(), "the balance " + account);
      amounts.merge(account, amount, Math::addExact);
    }
    return new Balances(amounts, null);
  }

  private static List<List<?>> pairs(Entry done) {
    List<List<?>> pairs = new ArrayList<>();
    if (done.value() instanceof List<?> list) {
      for (Object each : list) {
        pairs.add(
            each instanceof List<?> pair && pair.size() == 2 ? pair : List.of(pairs.size(), each));
      }
    } else if (done.value() != null && done.value() != Nil.NIL) {
      Values.map(done).forEach((account, balance) -> pairs.add(List.of(account, balance)));
    }
    return pairs;
  }

  long sum() {
    return amounts.values().stream().reduce(0L, Math::addExact);
  }
}
