package dev.assay.checker.history;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Whether the times of a history agree with the order of its lines. They may run backwards by the
 * clocks' grain, which is the greatest number that divides all of them.
 *
 * @param backwards by how many nanoseconds they run backwards at most
 * @param line the line, from 0, at which they do so for the first time
 */
public record TimeOrder(long backwards, long line) {
  /** Where they run backwards; empty if they do not, or if an operation's line has no time. */
  public static Optional<TimeOrder> broken(List<Entry> entries) {
    if (entries instanceof ReadHistory read && read.timesAscend()) {
      return Optional.empty();
    }
    long latest = -1;
    long most = 0;
    long line = -1;
    BigInteger grain = BigInteger.ZERO;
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
    for (Entry entry : entries) {
      if (Events.isOfOperation(entry)) {
        grain = grain.gcd(BigInteger.valueOf(entry.time()));
      }
    }
    return most > grain.longValue() ? Optional.of(new TimeOrder(most, line)) : Optional.empty();
  }

  /**
   * The operations of clients in the order of their times; empty if the times of one process run
   * backwards, so that they are no order either.
   */
  public static Optional<List<Entry>> sorted(List<Entry> entries) {
    Map<Object, Long> last = new HashMap<>();
    for (Entry entry : entries) {
      Object whose = entry.op() >= 0 ? (Object) entry.op() : entry.actor();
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
