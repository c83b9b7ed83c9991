package dev.assay.checker.judge;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.StaleRelease;
import dev.assay.checker.run.RecordedFault;
import dev.assay.checker.run.Suspects;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * Names the likeliest fault of a violation, and the deciding event. Only shrinking can prove that a
 * fault was needed, so the sentence says what preceded the violation, and not what caused it.
 */
public final class LikeliestCause {
  private static final int MOST_NAMED = 3;
  private static final long MILLI = 1_000_000;

  private final Suspects suspects;
  private final List<Entry> evidence;
  private final List<Entry> history;

  public LikeliestCause(Suspects suspects, List<Entry> history) {
    this.suspects = suspects;
    this.evidence = suspects.evidence();
    this.history = history;
  }

  /** Gives a violated guarantee its lead. */
  public static Guarantee addedTo(Guarantee guarantee, List<Entry> history) {
    if (guarantee.verdict() != Verdict.INVALID) {
      return guarantee;
    }
    var cause = new LikeliestCause(Suspects.of(guarantee, history), history);
    return guarantee.remarking(cause.find().stream().toList());
  }

  /** Empty if the proof has no times, or the history is another tool's. */
  public Optional<Circumstance.Lead> find() {
    List<Entry> crashes = Events.crashes(history);
    if (!crashes.isEmpty()) {
      return Optional.of(new Circumstance.Lead(ofCrash(Events.fields(crashes.getLast()))));
    }
    if (evidence.isEmpty() || evidence.getFirst().time() < 0 || Events.run(history).isEmpty()) {
      return Optional.empty();
    }
    List<RecordedFault> faults =
        RecordedFault.all(history).stream()
            .filter(it -> !it.isNothing() && suspects.includes(it))
            .toList();
    String other =
        RecordedFault.all(history).stream()
                .anyMatch(it -> !it.isNothing() && it.begunNanos() <= suspects.shownNanos())
            ? " of a node or of these clients"
            : "";
    String sentence =
        likeliest(faults).map(it -> after(it, faults)).orElse("No fault" + other + " preceded it.");
    return Optional.of(new Circumstance.Lead(sentence + staleRelease()));
  }

  private static String ofCrash(Map<?, ?> crash) {
    List<String> calls = Events.texts(crash, "calls");
    return "It followed a crash: %s.%s"
        .formatted(
            crash.get("text"),
            calls.isEmpty() ? "" : " The last disk call was that of " + calls.getLast() + ".");
  }

  private String staleRelease() {
    return StaleRelease.in(evidence, history)
        .map(it -> " At %s, %s.".formatted(Entry.moment(it.toNanos()), it.text()))
        .orElse("");
  }

  /**
   * For rivals, that is the longest fault since the first grant, because it must cost a lease.
   * Otherwise it is the nearest to the proof. Data that is still missing at the end was probably
   * lost long before it was read, so only the proof's first operation counts then.
   */
  private Optional<RecordedFault> likeliest(List<RecordedFault> faults) {
    long healed =
        Events.of(history, Events.HEALED).mapToLong(Entry::time).min().orElse(Long.MAX_VALUE);
    long[] all = evidence.stream().mapToLong(Entry::time).sorted().toArray();
    boolean lasting = !suspects.areOfRivals() && all[0] < healed && all[all.length - 1] > healed;
    long[] times = lasting ? LongStream.of(all).limit(2).filter(it -> it < healed).toArray() : all;
    ToLongFunction<RecordedFault> distance =
        fault ->
            LongStream.of(times)
                .map(it -> Math.abs(it - Math.clamp(it, fault.begunNanos(), end(fault))))
                .min()
                .orElseThrow();
    Comparator<RecordedFault> order =
        Comparator.comparing((RecordedFault it) -> !it.isProven())
            .thenComparing(it -> end(it) < times[0])
            .thenComparingLong(
                it -> suspects.areOfRivals() && end(it) >= times[0] ? -length(it) : 0)
            .thenComparingLong(distance)
            .thenComparingLong(it -> -it.begunNanos());
    return faults.stream().min(order);
  }

  private long end(RecordedFault fault) {
    return Math.max(fault.begunNanos(), Math.min(fault.endedNanos(), history.getLast().time()));
  }

  private long length(RecordedFault fault) {
    return Math.min(end(fault), suspects.shownNanos()) - fault.begunNanos();
  }

  private String after(RecordedFault first, List<RecordedFault> faults) {
    List<RecordedFault> series =
        faults.stream()
            .filter(it -> first.stretch() > 0 && it.stretch() == first.stretch())
            .toList();
    if (series.size() > 1) {
      List<String> names = series.stream().limit(MOST_NAMED).map(RecordedFault::text).toList();
      return "It followed a series of faults from %s on: %s%s."
          .formatted(
              Entry.moment(series.getFirst().begunNanos()),
              String.join("; ", names),
              series.size() > MOST_NAMED ? "; and " + (series.size() - MOST_NAMED) + " more" : "");
    }
    LeaseClaims lease = LeaseClaims.in(history);
    boolean outlasted =
        suspects.areOfRivals() && lease.isClaimed() && length(first) > lease.nanos();
    return "It followed the %s, from %s to %s%s%s."
        .formatted(
            first.text(),
            Entry.moment(first.begunNanos()),
            Entry.moment(end(first)),
            outlasted ? ", which outlasted the lease of " + lease.nanos() / MILLI + " ms" : "",
            faults.size() > 1 ? " (the likeliest of " + faults.size() + " faults)" : "");
  }
}
