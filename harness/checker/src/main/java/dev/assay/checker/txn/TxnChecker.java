package dev.assay.checker.txn;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.txn.TxnHistory.TxnHistoryBuilder;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks transactions on lists ({@code append} and {@code r}) or registers ({@code w} and {@code
 * r}) against a {@link Consistency} model, which names the guarantee. An operation's value lists
 * its micro-operations: {@code [["append", "x", 1], ["r", "x", [1]]]}. Values are unique per key.
 *
 * <p>A history is valid if some version order of each key shows no anomaly that the model
 * prohibits; for serializable and stronger models, a serial order is also found and replayed. It is
 * invalid if every version order shows one, and unknown if there are too many orders to try.
 */
public record TxnChecker(boolean lists, Consistency consistency, boolean witness)
    implements Checker {
  /** The variants of repeatable read, snapshot isolation and serializability. */
  public static final Set<Consistency> REPEATABLE_MODELS =
      Set.of(
          Consistency.REPEATABLE_READ,
          Consistency.PARALLEL_SNAPSHOT_ISOLATION,
          Consistency.SNAPSHOT_ISOLATION,
          Consistency.STRONG_SESSION_SNAPSHOT_ISOLATION,
          Consistency.STRONG_SNAPSHOT_ISOLATION,
          Consistency.UPDATE_SERIALIZABLE,
          Consistency.SERIALIZABLE,
          Consistency.STRONG_SESSION_SERIALIZABLE,
          Consistency.STRICT_SERIALIZABLE);

  /** The detail of a result whose graph shows another anomaly than its counterexample. */
  public static final String OTHER_CYCLE = "graphOfAnotherAnomaly";

  private static final int LONGEST_WITNESS = 1_000_000;

  /** A copy whose valid results include the serial order, if the model requires one. */
  @Override
  public TxnChecker withWitness() {
    return new TxnChecker(lists, consistency, true);
  }

  /** A checker for list-append transactions. */
  public static TxnChecker ofLists(Consistency consistency) {
    return new TxnChecker(true, consistency, false);
  }

  /** A checker for transactions on initially empty registers. */
  public static TxnChecker ofRegisters(Consistency consistency) {
    return new TxnChecker(false, consistency, false);
  }

  @Override
  public List<Guarantee> check(List<Entry> entries, Limits limits) {
    return Checks.of(consistency.word(), () -> evaluate(entries, limits));
  }

  private Guarantee evaluate(List<Entry> entries, Limits limits) {
    List<OperationRecord> operations = transactions(entries);
    TxnHistory history = new TxnReader().read(operations);
    return conclude(history, operations, limits);
  }

  private static List<OperationRecord> transactions(List<Entry> entries) {
    List<OperationRecord> all = Operations.ofClients(entries);
    IntStack kept = new IntStack(all.size() + 1);
    for (int at = 0; at < all.size(); at++) {
      OperationRecord operation = all.get(at);
      if (operation.invoke().value() != null || operation.ok()) {
        kept.push(at);
      }
    }
    return Operations.view(kept.size(), at -> all.get(kept.at(at)));
  }

  /** Converts a history for {@link #verdict}; throws {@code HistoryException} if malformed. */
  public TxnHistory read(List<Entry> entries) {
    return new TxnReader().read(transactions(entries));
  }

  /** Returns "valid", the counts of the anomalies found, or "unknown: " and the reason. */
  public String verdict(TxnHistory history, Limits limits) {
    Limits brief = new Limits(limits.timeoutMillis(), limits.memoryBytes(), true, false);
    Guarantee guarantee = conclude(history, List.of(), brief);
    return switch (guarantee.verdict()) {
      case VALID -> "valid";
      case INVALID -> String.valueOf(guarantee.details().get("anomalies"));
      case UNKNOWN -> "unknown: " + guarantee.reason();
    };
  }

  private TxnAnalysis evaluate(TxnHistory history, Limits limits) {
    Meter meter = Meter.start(limits, 3L * history.size(), "analysis steps");
    return TxnAnalysis.of(history, lists, consistency, meter);
  }

  private Guarantee conclude(TxnHistory history, List<OperationRecord> operations, Limits limits) {
    TxnAnalysis analysis = evaluate(history, limits);
    String name = consistency.word();
    if (history.size() == 0) {
      return Guarantee.unknown(name, "The history has no client transactions.");
    }
    if (analysis.anomalies().kinds().stream().anyMatch(consistency::forbids)) {
      return earliest(history, analysis, operations, limits);
    }
    if (history.committed() == 0) {
      return Guarantee.unknown(name, "No transaction is known to be committed.");
    }
    if (!analysis.unknown().isEmpty()) {
      return Guarantee.unknown(name, analysis.unknown());
    }
    Map<String, Object> details = new TreeMap<>(counts(analysis));
    details.put("transactions", (long) history.size());
    details.put("committed", (long) history.committed());
    details.put("aborted", (long) history.count(TxnHistory.FAIL));
    details.put("indeterminate", (long) history.count(TxnHistory.INFO));
    details.put("operations", (long) history.operations());
    int[] order = analysis.order();
    if (witness && consistency.ordered() && order.length <= LONGEST_WITNESS) {
      List<Long> ids = Arrays.stream(order).mapToObj(txn -> operations.get(txn).id()).toList();
      details.put(WITNESS, Map.of("", ids));
    }
    return Guarantee.valid(
        name,
        consistency.ordered()
            ? "All %d transactions that took effect have a valid serial order%s."
                .formatted(order.length, outcomes(history))
            : noAnomaly(history),
        details);
  }

  private String noAnomaly(TxnHistory history) {
    String name = consistency.word();
    String all = history.size() + " transactions" + outcomes(history);
    return consistency
        .checkedFor()
        .map(covered ->
            "No anomaly was found in the %s, but for %s Assay looks only for %s."
                .formatted(all, name, covered))
        .orElse("The %s have no anomaly that %s prohibits.".formatted(all, name));
  }

  /** The counts by outcome in parentheses; empty if every transaction committed. */
  private static String outcomes(TxnHistory history) {
    int unknown = history.count(TxnHistory.INFO);
    return history.committed() == history.size()
        ? ""
        : " (%d committed, %d aborted%s)"
            .formatted(
                history.committed(),
                history.count(TxnHistory.FAIL),
                unknown == 0 ? "" : ", " + unknown + " with an unknown outcome");
  }

  private static Map<String, Object> counts(TxnAnalysis analysis) {
    Map<String, Object> counts = new TreeMap<>();
    analysis.anomalies().counts.forEach((kind, count) -> counts.put(kind.word(), count));
    return counts.isEmpty() ? Map.of() : Map.of("anomalies", counts);
  }

  private Guarantee earliest(
      TxnHistory history, TxnAnalysis analysis, List<OperationRecord> operations, Limits limits) {
    Anomalies all = analysis.anomalies();
    AnomalyKind worst = all.against(consistency).getFirst().kind();
    EarliestAnomaly search = new EarliestAnomaly(history, lists, consistency, limits);
    EarliestAnomaly.Dated first = search.find(all);
    AnomalyKind kind = first.anomaly().kind();
    if (!all.kinds().contains(kind)) {
      // Later reads may give a key another version order, so only the whole history rules out
      // models.
      all.addOneOfMany(first.anomaly(), all.broken());
    }
    Guarantee result = invalid(history, analysis, first.anomaly(), operations);
    Map<String, Object> details = new TreeMap<>(result.details());
    details.put(Earliest.INDEX, first.index());
    if (worst != kind) {
      details.put(Earliest.WORST, worst.word());
    }
    List<String> forbidden =
        all.kinds().stream().filter(consistency::forbids).map(AnomalyKind::word).toList();
    return AnomalyNames.adding(result.withDetails(details), forbidden)
        .followedBy(search.undecided() ? List.of(Earliest.DOUBT) : List.of());
  }

  private Guarantee invalid(
      TxnHistory history, TxnAnalysis analysis, Anomaly first, List<OperationRecord> operations) {
    List<AnomalyKind> against =
        analysis.anomalies().kinds().stream().filter(consistency::forbids).toList();
    List<Consistency> broken = analysis.anomalies().broken();
    List<String> notEven = words(Consistency.weakest(broken));
    String not = String.join(" or ", notEven);
    String weaker = notEven.contains(consistency.word()) ? "" : "; not even " + not + " holds";
    List<String> sentences = new ArrayList<>();
    if (first.graph().isEmpty()) {
      sentences.addAll(new CycleExplainer(history, lists).introduce(first.transactions()));
    }
    sentences.addAll(first.sentences());
    List<String> notes = others(analysis.anomalies(), first, against);
    notes.add(
        "The weakest violated %s %s. All violated models: %s."
            .formatted(
                notEven.size() == 1 ? "model is" : "models are",
                String.join(" and ", notEven),
                String.join(", ", words(broken))));
    FailureGraph graph = graph(analysis, first, against);
    Map<String, Object> details = new TreeMap<>(counts(analysis));
    details.put("notEven", notEven);
    if (first.graph().isEmpty() && !graph.isEmpty()) {
      details.put(OTHER_CYCLE, true);
    }
    details.put("not", words(broken));
    return new Guarantee(
            consistency.word(),
            Verdict.INVALID,
            first.kind().word(),
            "Not %s (%s): %s%s."
                .formatted(consistency.word(), first.kind().word(), first.sentence(), weaker),
            sentences,
            evidence(first, operations),
            details,
            graph,
            List.of())
        .followedBy(notes);
  }

  /** One line for each kind of anomaly that the history has besides the counterexample. */
  private static List<String> others(Anomalies found, Anomaly first, List<AnomalyKind> against) {
    List<String> lines = new ArrayList<>();
    for (AnomalyKind kind : against) {
      long more = found.counts.getOrDefault(kind, 1L) - 1;
      if (kind != first.kind()) {
        String rest = more == 0 ? "" : " (and %d more like it)".formatted(more);
        lines.add("Also %s: %s%s.".formatted(kind.word(), found.of(kind).sentence(), rest));
      } else if (more > 0) {
        lines.addFirst("Also %s: %d more like this one.".formatted(kind.word(), more));
      }
    }
    return lines;
  }

  /** The graph of the counterexample or, if that is no cycle, of the most serious cycle. */
  private static FailureGraph graph(
      TxnAnalysis analysis, Anomaly first, List<AnomalyKind> against) {
    return Stream.concat(Stream.of(first), against.stream().map(analysis.anomalies()::of))
        .map(Anomaly::graph)
        .filter(graph -> !graph.isEmpty())
        .findFirst()
        .orElse(FailureGraph.NONE);
  }

  private static List<String> words(List<Consistency> models) {
    return models.stream().map(Consistency::word).toList();
  }

  private static List<Entry> evidence(Anomaly anomaly, List<OperationRecord> operations) {
    if (operations.isEmpty()) {
      return List.of();
    }
    return Checks.entries(anomaly.transactions().stream().distinct().map(operations::get).toList());
  }

  /**
   * Builds a {@link TxnHistory} from operations whose value is a list of {@code [f, key, value]}:
   * {@code append} and {@code r} for lists, or {@code w} and {@code r} for registers. Transactions
   * keep the order of the operations.
   */
  private final class TxnReader {
    private static final int[] NO_ELEMENTS = {};

    private final TxnHistoryBuilder builder = new TxnHistoryBuilder();

    /** Throws {@code HistoryException}, naming the index, if a transaction is malformed. */
    TxnHistory read(List<OperationRecord> operations) {
      operations.forEach(this::accept);
      return builder.build();
    }

    private void accept(OperationRecord operation) {
      Entry invoke = operation.invoke();
      int number = invoke.actor() instanceof Actor.Client(int process, _) ? process : -1;
      builder.clients(invoke.actor() instanceof Actor.Client client ? client.clients() : 0);
      builder.begin(number, Math.toIntExact(invoke.index()));
      boolean known = operation.ok() && hasResults(operation.lastEntry().value());
      Entry source = known ? operation.lastEntry() : invoke;
      if (!(source.value() instanceof List<?> parts)) {
        throw HistoryException.at(
            source, "the value is not a list of operations: %s", source.value());
      }
      for (Object part : parts) {
        part(source, part, known);
      }
      switch (operation.outcome()) {
        case OK -> builder.committed(Math.toIntExact(operation.returnIndex()));
        case FAIL -> builder.failed(Math.toIntExact(operation.returnIndex()));
        case INFO, INVOKE, EVENT -> builder.unknown();
      }
    }

    /** A completion without a value confirms the commit but gives no read results. */
    private static boolean hasResults(@Nullable Object value) {
      return value != null && value != Nil.NIL;
    }

    private void part(Entry entry, @Nullable Object part, boolean known) {
      if (!(part instanceof List<?> triple)
          || triple.size() < 2
          || triple.size() > 3
          || !(triple.get(0) instanceof String word)) {
        throw HistoryException.at(entry, "not an operation of the form [f, key, value]: %s", part);
      }
      int key = builder.key(keyText(triple.get(1)));
      Object value = triple.size() == 3 ? triple.get(2) : Nil.NIL;
      switch (word.startsWith(":") ? word.substring(1) : word) {
        case "append" -> write(entry, key, value, lists, word);
        case "w", "write" -> write(entry, key, value, !lists, word);
        case "r", "read" -> read(entry, key, value, known);
        default -> throw HistoryException.at(entry, "unknown operation in a transaction: %s", word);
      }
    }

    private void write(Entry entry, int key, @Nullable Object value, boolean right, String word) {
      if (!right || value == null || value == Nil.NIL) {
        String why =
            right
                ? "has no value"
                : "is not allowed in transactions on " + (lists ? "lists" : "registers");
        throw HistoryException.at(entry, "the operation %s %s", word, why);
      }
      builder.write(key, builder.element(key, value));
    }

    private void read(Entry entry, int key, @Nullable Object value, boolean known) {
      if (!known) {
        builder.unread(key);
      } else if (value == null || value == Nil.NIL) {
        builder.read(key, NO_ELEMENTS, 0, 0);
      } else if (!lists) {
        builder.read(key, new int[] {builder.element(key, value)}, 0, 1);
      } else if (value instanceof List<?> list) {
        int[] elements = builder.elements(key, list);
        builder.read(key, elements, 0, elements.length);
      } else {
        throw HistoryException.at(
            entry, "a read of a list did not return a list: %s", EntryJson.valueText(value));
      }
    }

    private static String keyText(@Nullable Object key) {
      return key instanceof Long || key instanceof String ? key.toString() : Words.value(key);
    }
  }
}
