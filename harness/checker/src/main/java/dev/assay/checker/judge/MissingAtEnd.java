package dev.assay.checker.judge;

import static dev.assay.checker.verdict.AnomalyNames.MISSING_AT_END;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.linearizability.LinearizabilityChecker;
import dev.assay.checker.session.SessionOrderChecker;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.txn.TxnChecker;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import dev.assay.history.fault.FaultFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Distinguishes a write that a node still lacks in the final reads from a read that was briefly
 * stale. Most checkers stop at the first operation that misses a write, where both look alike. This
 * only renames or adds an anomaly of a guarantee that is already violated, so no verdict changes.
 */
final class MissingAtEnd {
  /** These forbid stale reads, so any final read that lacks a write violates them. */
  private static final Set<String> FRESH =
      Set.of(
          "linearizable", "counter", "append", "configuration", "revisions", "strict-serializable");

  /** Under these, such a read counts only if the counterexample is about its key and node. */
  private static final Set<String> LAGGING =
      Stream.concat(
              Stream.of(LinearizabilityChecker.SEQUENTIAL, SessionOrderChecker.NAME),
              TxnChecker.REPEATABLE_MODELS.stream().map(Consistency::word))
          .collect(Collectors.toUnmodifiableSet());

  private final List<KeyAccess> accesses;
  private final List<MissingWrite> losses = new ArrayList<>();

  private MissingAtEnd(List<Entry> history) {
    List<OperationRecord> operations = Operations.ofClients(history);
    accesses =
        operations.stream()
            .sorted(Comparator.comparingLong(OperationRecord::invokeIndex))
            .flatMap(KeyAccess::of)
            .toList();
    long finalPhase = Events.finalPhase(history);
    Set<String> swept = hasSweep(history) ? NodesAsked.nodes(history, operations) : Set.of();
    accesses.stream()
        .collect(Collectors.groupingBy(KeyAccess::key, LinkedHashMap::new, Collectors.toList()))
        .forEach((_, all) -> audit(finalReads(all, finalPhase, swept), all));
  }

  static Guarantee addedTo(Guarantee result, List<Entry> history) {
    boolean applies =
        result.verdict() == Verdict.INVALID
            && (FRESH.contains(result.name()) || LAGGING.contains(result.name()))
            && Events.finalPhase(history) < Long.MAX_VALUE
            && AnomalyNames.of(result).stream().noneMatch(AnomalyNames::isLasting);
    return applies ? new MissingAtEnd(history).named(result) : result;
  }

  private static boolean hasSweep(List<Entry> history) {
    return history.stream()
        .map(Events::fields)
        .flatMap(it ->
            Stream.of(FaultFields.AWAIT, FaultFields.UNTIL)
                .flatMap(key -> Events.texts(it, key).stream()))
        .anyMatch(FaultFields.SWEEP::equals);
  }

  /**
   * Each node's last read of a key. The final phase omits a key that a sweep has read from all
   * nodes since its last write, so those reads take its place. They run under faults, and so prove
   * nothing lasting unless they agree.
   */
  private static Collection<KeyAccess> finalReads(
      List<KeyAccess> all, long finalPhase, Set<String> swept) {
    Map<String, KeyAccess> last = new TreeMap<>();
    long written = -1;
    for (KeyAccess each : all) {
      if (each.reads()) {
        last.put(Objects.requireNonNullElse(each.operation().node(), ""), each);
      } else {
        written = each.begin();
      }
    }
    boolean readAtEnd = last.values().stream().anyMatch(read -> read.begin() > finalPhase);
    long since = readAtEnd || swept.isEmpty() ? finalPhase : written;
    last.values().removeIf(read -> read.begin() < since);
    boolean agree = last.values().stream().map(KeyAccess::value).distinct().count() == 1;
    return readAtEnd || (agree && last.keySet().containsAll(swept)) ? last.values() : List.of();
  }

  private void audit(Collection<KeyAccess> reads, List<KeyAccess> all) {
    int known = losses.size();
    reads.forEach(read -> MissingWrite.in(read, all).ifPresent(losses::add));
    if (losses.size() > known) {
      return;
    }
    for (KeyAccess read : reads) {
      reads.stream()
          .filter(other -> MissingWrite.diverge(read, other, all))
          .findFirst()
          .ifPresent(other -> losses.add(new MissingWrite(read, other)));
    }
  }

  private Guarantee named(Guarantee result) {
    Optional<MissingWrite> shown =
        losses.stream().filter(each -> explains(each, result)).findFirst();
    if (shown.isEmpty() && (losses.isEmpty() || !FRESH.contains(result.name()))) {
      return result;
    }
    MissingWrite loss = shown.orElseGet(losses::getFirst);
    String sentence = Words.on(loss.read().key()) + ": " + clause(loss);
    if (shown.isPresent() && result.anomaly().equals(AnomalyNames.REVIVED_KEY)) {
      // This name says more, so it stays.
      String lasting = "This was not just a stale read: " + clause(loss);
      return AnomalyNames.adding(result.followedBy(List.of(lasting)), List.of(MISSING_AT_END));
    }
    String title = result.name().equals("linearizable") ? "Not linearizable" : "A lasting loss";
    String anomaly = shown.isPresent() ? MISSING_AT_END : result.anomaly();
    Map<String, Object> details = new TreeMap<>(result.details());
    details.keySet().removeAll(Set.of(Earliest.WORST, AnomalyNames.ALL));
    if (shown.isEmpty()) {
      details.put(Earliest.WORST, MISSING_AT_END);
    }
    String reason =
        shown.isPresent()
            ? "%s (%s)%s".formatted(title, MISSING_AT_END, sentence)
            : "%s Also %s%s".formatted(result.reason(), MISSING_AT_END, sentence);
    List<String> proof = new ArrayList<>(result.proof());
    shown.map(MissingAtEnd::lastRead).ifPresent(proof::add);
    Guarantee renamed =
        new Guarantee(
            result.name(),
            Verdict.INVALID,
            anomaly,
            reason,
            proof,
            result.evidence(),
            details,
            result.graph(),
            result.known(),
            result.remarks());
    return AnomalyNames.adding(renamed, unexplained(result, shown.isPresent()));
  }

  /** The result's anomalies that are not just earlier signs of the missing writes. */
  private List<String> unexplained(Guarantee result, boolean shownIsExplained) {
    if (result.details().get(LinearizabilityChecker.OTHER_KEYS) instanceof Map<?, ?> others) {
      Set<String> keys = losses.stream().map(it -> it.read().key()).collect(Collectors.toSet());
      return others.entrySet().stream()
          .filter(it ->
              !keys.contains("" + it.getKey()) || !AnomalyNames.isMissedWrite("" + it.getValue()))
          .map(it -> "" + it.getValue())
          .toList();
    }
    return AnomalyNames.of(result).stream()
        .filter(each -> !shownIsExplained || !AnomalyNames.isMissedWrite(each))
        .toList();
  }

  /** Whether the counterexample ends on the node, and touches the key, that lack the write. */
  private boolean explains(MissingWrite loss, Guarantee result) {
    if (!AnomalyNames.isMissedWrite(result.anomaly()) || result.evidence().isEmpty()) {
      return false;
    }
    KeyAccess read = loss.read();
    List<Entry> evidence = result.evidence();
    Set<Long> lines = evidence.stream().map(Entry::index).collect(Collectors.toSet());
    return Objects.equals(evidence.getLast().node(), read.operation().node())
        && !hasMovedOn(read, evidence.getLast())
        && accesses.stream()
            .anyMatch(each -> lines.contains(each.begin()) && each.key().equals(read.key()));
  }

  /** Whether a register has changed since the stale read, which then missed another write. */
  private boolean hasMovedOn(KeyAccess last, Entry stale) {
    return stale.f().equals("read")
        && !last.value().equals(Objects.requireNonNullElse(stale.value(), Nil.NIL))
        && accesses.stream()
            .anyMatch(each -> each.kind() == KeyAccess.Kind.WRITE && each.key().equals(last.key()));
  }

  private String clause(MissingWrite loss) {
    KeyAccess witness = loss.witness();
    String key = loss.read().key();
    List<String> nodes =
        losses.stream()
            .filter(each -> each.read().key().equals(key))
            .map(each -> Objects.requireNonNullElse(each.read().operation().node(), "the cluster"))
            .toList();
    long keys = losses.stream().map(each -> each.read().key()).distinct().count();
    String more = keys == 1 ? "" : "; %d keys are affected".formatted(keys);
    if (witness.reads()
        && losses.stream()
            .anyMatch(each -> each.read().equals(witness) && each.witness().equals(loss.read()))) {
      return "after all faults were healed, %s still disagreed%s."
          .formatted(Words.list(nodes), more);
    }
    return "after all faults were healed, %s still lacked a %s that %s at %s%s."
        .formatted(
            Words.list(nodes),
            witness.operation().f().equals("delete") ? "delete" : "write",
            witness.reads() ? "a client had read" : "was acknowledged",
            Words.end(witness.operation()),
            more);
  }

  private static String lastRead(MissingWrite loss) {
    KeyAccess read = loss.read();
    String value =
        read.value() instanceof List<?> list
            ? "a list of length " + list.size()
            : Words.value(read.value());
    return "This was not just a stale read: the last read by %s, %s, still returned %s%s."
        .formatted(
            Words.who(read.operation()),
            Words.when(read.operation()),
            read.kind() == KeyAccess.Kind.READ_VERSION ? "version " : "",
            value);
  }
}
