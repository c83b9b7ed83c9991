package dev.assay.checker.history;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A disagreement between a history's times and its line order. Times may run backwards by up to the
 * clock's granularity, taken as their greatest common divisor.
 *
 * @param backwards the largest step backwards, in nanoseconds
 * @param line the first line, from 0, at which times run backwards
 */
public record TimeOrder(long backwards, long line) {
  /** Finds times that run backwards; empty if none do or an operation's line has no time. */
  public static Optional<TimeOrder> broken(List<Entry> entries) {
    if (entries instanceof ReadHistory read && read.timesAscend()) {
      return Optional.empty();
    }
    long latest = -1;
    long most = 0;
    long line = -1;

    for (Entry entry : entries) {
      if (!Events.isOfOperation(entry)) {
        continue;
      }
      if (entry.time() < 0) {
        return Optional.empty();
      }
      if (latest > entry.time()) {
        line = line < 0 ? entry.index() : line;
        most = Math.max(most, latest - entry.time());
      }
      latest = Math.max(latest, entry.time());
    }
    if (most == 0) {
      return Optional.empty();
    }
    BigInteger grain =
        entries.stream()
            .filter(Events::isOfOperation)
            .map(entry -> BigInteger.valueOf(entry.time()))
            .reduce(BigInteger.ZERO, BigInteger::gcd);
    return most > grain.longValue() ? Optional.of(new TimeOrder(most, line)) : Optional.empty();
  }

  /** Clients' operation lines sorted by time; empty if a process's own times run backwards. */
  public static Optional<List<Entry>> sorted(List<Entry> entries) {
    Map<Object, Long> last = new HashMap<>();
    for (Entry entry : entries) {
      Object whose = OpenOperations.identity(entry);
      if (Events.isOfOperation(entry) && last.getOrDefault(whose, -1L) > entry.time()) {
        return Optional.empty();
      }
      last.put(whose, entry.time());
    }
    List<Entry> sorted = new ArrayList<>(entries.stream().filter(Events::isOfOperation).toList());
    sorted.sort(Comparator.comparingLong(Entry::time));
    for (int at = 0; at < sorted.size(); at++) {
      sorted.set(at, sorted.get(at).withIndex(at));
    }
    return Optional.of(sorted);
  }
}
