package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Numbered;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** What one check has found over all keys: violations, counts, and the first reason for doubt. */
public final class Tally {
  private final String guarantee;
  private final Findings findings;
  private final Map<String, Long> counts = new TreeMap<>();
  private Optional<String> doubt = Optional.empty();

  /**
   * An empty tally for these anomalies, worst first. {@code counters} names, separated by spaces,
   * the details that are reported even if they are 0.
   */
  public Tally(String guarantee, List<String> anomalies, String counters) {
    this(guarantee, anomalies.toArray(String[]::new));
    List.of(counters.split(" ")).forEach(counter -> counts.put(counter, 0L));
  }

  public Tally(String guarantee, String... anomalies) {
    this(guarantee, new Findings(guarantee, List.of(anomalies)));
  }

  private Tally(String guarantee, Findings findings) {
    this.guarantee = guarantee;
    this.findings = findings;
  }

  /**
   * Checks each key; violations found before a limit is reached still count. Then {@code valid}
   * supplies the reason for a valid verdict, and may still add a doubt.
   */
  public List<Guarantee> check(
      List<Entry> history,
      BiConsumer<String, List<OperationRecord>> checkKey,
      Supplier<String> valid) {
    return Checks.of(
        guarantee,
        () -> {
          var keys = Operations.byKey(Operations.ofClients(history));
          doubtIf(keys.isEmpty(), "The history has no operations.");
          within(() -> keys.forEach((key, own) -> checkKey.accept(Words.of(key), own)));
          return conclude(Map.of(), valid.get());
        });
  }

  /** Runs a check. If it reaches a limit, that replaces any other doubt, and this returns false. */
  public boolean within(Runnable check) {
    try {
      check.run();
      return true;
    } catch (LimitReached e) {
      doubt = Optional.of(e.undecided());
      return false;
    }
  }

  /**
   * Invalid if there is a violation, else unknown if there is a doubt, else valid with the given
   * reason. The details are reported together with the counters.
   */
  public Guarantee conclude(Map<String, Object> details, String valid) {
    Map<String, Object> all = new TreeMap<>(details);
    all.putAll(counts);
    return findings.conclude(all, doubt, valid);
  }

  /** Reports a violation with its {@linkplain Earliest index}. */
  public void violation(String anomaly, long index, Supplier<Explanation> story) {
    findings.note(anomaly, index, () -> story.get().finding());
  }

  /** Reports a violation that the result of this operation completes. */
  public void violation(String anomaly, OperationRecord impossible, Supplier<Explanation> story) {
    violation(anomaly, Earliest.index(impossible), story);
  }

  /** A check that reports some violation if there is one, but not necessarily the earliest. */
  public interface PrefixCheck {
    /** Checks the results up to the index {@code end}. */
    void check(long end, Tally into);
  }

  /** Runs a check on the whole history and, if it fails, on prefixes for an earlier violation. */
  public void narrowing(PrefixCheck check) {
    Findings all = upTo(Long.MAX_VALUE, check);
    Findings.Example found = all.earliest();
    if (found == null) {
      return;
    }
    Findings.Example known = findings.earliest();
    findings.addAll(all);
    findings.keep(
        Earliest.search(
            known != null && known.index() < found.index() ? known : found,
            Findings.Example::index,
            end -> upTo(end, check).earliest()));
  }

  private Findings upTo(long end, PrefixCheck check) {
    Findings found = findings.fresh();
    check.check(end, new Tally(guarantee, found));
    return found;
  }

  /** Reports each repeated number; {@code explain} gets the earlier one first. */
  public void requireUnique(
      List<Numbered> numbers, String anomaly, BiFunction<Numbered, Numbered, Explanation> explain) {
    Map<Long, Numbered> first = new HashMap<>();
    for (Numbered next : numbers) {
      Numbered other = Earliest.keep(first, next.number(), next, Numbered::operation);
      if (other != null) {
        boolean last = next.operation().returnIndex() > other.operation().returnIndex();
        Numbered later = last ? next : other;
        violation(anomaly, later.operation(), () -> explain.apply(last ? other : next, later));
      }
    }
  }

  /** Reports each number below one that was acknowledged before its invocation. */
  public void requireOrder(
      List<Numbered> numbers, String anomaly, BiFunction<Numbered, Numbered, Explanation> explain) {
    Numbered.inRealTime(
        numbers,
        (before, later) -> {
          if (later.number() < before.number()) {
            violation(anomaly, later.operation(), () -> explain.apply(before, later));
          }
        });
  }

  public boolean violated() {
    return !findings.none();
  }

  public void add(String counter, long amount) {
    counts.merge(counter, amount, Long::sum);
  }

  public void max(String counter, long value) {
    counts.merge(counter, value, Math::max);
  }

  public long count(String counter) {
    return counts.getOrDefault(counter, 0L);
  }

  /** A counter with its words, as in {@code "3 stale"}; empty if it is 0. */
  public String counted(String counter, String words) {
    return count(counter) == 0 ? "" : String.format(Locale.ROOT, "%,d %s", count(counter), words);
  }

  public void doubtIf(boolean so, String why) {
    doubt(Checks.doubt(so, why));
  }

  /** Makes the verdict unknown unless there is a violation. The first reason is reported. */
  public void doubt(Optional<String> why) {
    doubt = doubt.or(() -> why);
  }
}
