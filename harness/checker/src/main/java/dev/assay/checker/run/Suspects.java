package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.StaleRelease;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownThen;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Tells which faults may have led to a violation, and names the likeliest. Only shrinking can prove
 * that a fault was needed, so the sentence says what preceded the violation, and not what caused
 * it.
 */
public final class Suspects {
  /** These are broken by the clients in their proofs, whatever happens to the others. */
  private static final Set<String> OF_RIVALS = Set.of("mutual-exclusion", "one-leader", "permits");

  private static final int MOST_NAMED = 3;
  private static final long MILLI = 1_000_000;

  private final List<Entry> history;
  private final List<Entry> evidence;
  private final boolean ofRivals;
  private final long shownNanos;
  private final Set<Integer> clients;

  /**
   * Finds the suspects for a violation of the guarantee {@code name}.
   *
   * @param brokenLine the index of the line at which it was broken; -1 if that is the last
   */
  public Suspects(String name, List<Entry> evidence, long brokenLine, List<Entry> history) {
    this.history = history;
    this.evidence = evidence;
    this.ofRivals = OF_RIVALS.contains(name);
    // Other proofs may show their violation only through lines that follow the broken one.
    this.shownNanos =
        evidence.stream()
            .filter(it -> ofRivals && it.index() == brokenLine)
            .mapToLong(Entry::time)
            .findFirst()
            .orElse(evidence.stream().mapToLong(Entry::time).max().orElse(Long.MAX_VALUE));
    Set<String> keys =
        evidence.stream().map(Entry::key).filter(Objects::nonNull).collect(Collectors.toSet());
    Stream<Entry> involved =
        ofRivals || keys.isEmpty()
            ? evidence.stream()
            : history.stream().filter(it -> it.key() != null && keys.contains(it.key()));
    boolean all = !ofRivals && keys.isEmpty();
    this.clients = all ? Set.of() : clients(involved, LockStates.clients(history));
  }

  public static Suspects of(Guarantee broken, List<Entry> history) {
    long line =
        broken.known().stream()
            .filter(KnownThen::broken)
            .mapToLong(KnownThen::line)
            .max()
            .orElse(-1);
    return new Suspects(broken.name(), broken.evidence(), line, history);
  }

  private static Set<Integer> clients(Stream<Entry> lines, int slots) {
    return lines
        .map(it -> it.actor() instanceof Actor.Client(int process, _) ? process % slots : -1)
        .filter(it -> it >= 0)
        .collect(Collectors.toSet());
  }

  List<Entry> evidence() {
    return evidence;
  }

  /** False for a fault that began after the violation, or that hit only uninvolved clients. */
  public boolean includes(RecordedFault fault) {
    return fault.begunNanos() <= shownNanos
        && (clients.isEmpty()
            || fault.clients().isEmpty()
            || !Collections.disjoint(clients, fault.clients()));
  }

  /** Empty if the proof has no times, or the history is another tool's. */
  public Optional<Circumstance.Lead> lead() {
    List<Entry> crashes = Events.crashes(history);
    if (!crashes.isEmpty()) {
      return Optional.of(new Circumstance.Lead(ofCrash(Events.fields(crashes.getLast()))));
    }
    if (evidence.isEmpty() || evidence.getFirst().time() < 0 || Events.run(history).isEmpty()) {
      return Optional.empty();
    }
    List<RecordedFault> faults =
        RecordedFault.all(history).stream().filter(it -> !it.isNothing() && includes(it)).toList();
    String other =
        RecordedFault.all(history).isEmpty() ? "" : " that hit the clients or their nodes";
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
   * Otherwise it is the nearest to the proof, without its final reads, which may come much later.
   */
  private Optional<RecordedFault> likeliest(List<RecordedFault> faults) {
    long healed =
        Events.of(history, Events.HEALED).mapToLong(Entry::time).min().orElse(Long.MAX_VALUE);
    long[] all = evidence.stream().mapToLong(Entry::time).sorted().toArray();
    long[] times = all[0] < healed ? LongStream.of(all).filter(it -> it < healed).toArray() : all;
    ToLongFunction<RecordedFault> distance =
        fault ->
            LongStream.of(times)
                .map(it -> Math.abs(it - Math.clamp(it, fault.begunNanos(), end(fault))))
                .min()
                .orElseThrow();
    Comparator<RecordedFault> order =
        Comparator.comparing((RecordedFault it) -> !it.isProven())
            .thenComparing(it -> end(it) < times[0])
            .thenComparingLong(it -> ofRivals && end(it) >= times[0] ? -length(it) : 0)
            .thenComparingLong(distance)
            .thenComparingLong(it -> -it.begunNanos());
    return faults.stream().min(order);
  }

  private long end(RecordedFault fault) {
    return Math.max(fault.begunNanos(), Math.min(fault.endedNanos(), history.getLast().time()));
  }

  private long length(RecordedFault fault) {
    return Math.min(end(fault), shownNanos) - fault.begunNanos();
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
    boolean outlasted = ofRivals && lease.isClaimed() && length(first) > lease.nanos();
    return "It followed the %s, from %s to %s%s."
        .formatted(
            first.text(),
            Entry.moment(first.begunNanos()),
            Entry.moment(end(first)),
            outlasted ? ", which outlasted the lease of " + lease.nanos() / MILLI + " ms" : "");
  }
}
