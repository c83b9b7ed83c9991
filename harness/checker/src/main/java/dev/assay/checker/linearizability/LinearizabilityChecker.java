package dev.assay.checker.linearizability;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.linearizability.EarliestViolation.Violation;
import dev.assay.checker.model.Model;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the operations on each key have an order that the model allows (guarantee {@code
 * linearizable} or {@code sequential}). An independent verifier replays every order found. Keys
 * take turns with growing budgets, so a hard key does not delay a violation on another. The result
 * shows the {@link Earliest} violation of all keys.
 */
public final class LinearizabilityChecker<S, C> implements Checker {
  /** The guarantee that {@link #sequential} checks. */
  public static final String SEQUENTIAL = "sequential";

  /** The reason for the unknown verdict on a history with no operation to order. */
  static final String NOTHING_SAID =
      "Nothing to check: no operation is known to have changed or read a value.";

  /** Detail of an invalid result: the number of keys with a violation. */
  public static final String KEYS_INVALID = "keysInvalid";

  /** Detail: the number of keys without a verdict; absent if 0 and only one key is invalid. */
  public static final String KEYS_UNCHECKED = "keysUnchecked";

  /** Detail of an invalid result: the anomaly of each further key with a violation. */
  public static final String OTHER_KEYS = "otherKeys";

  /** Naming a key's anomaly costs a counterexample, so further keys stay unnamed. */
  private static final int MAX_OTHER_KEYS = 100;

  /** Each turn restarts the search, so a large factor keeps repeated work small. */
  private static final long GROWTH = 8;

  private static final long EXPLAIN_MILLIS = 10_000;
  private static final int LONGEST_WITNESS = 1_000_000;

  private final String name;
  private final Model<S, C> model;
  private final Order order;
  private final boolean witness;

  private LinearizabilityChecker(String name, Model<S, C> model, Order order, boolean witness) {
    this.name = name;
    this.model = model;
    this.order = order;
    this.witness = witness;
  }

  /** Checks that each key has a legal order that respects real time. */
  public static <S, C> LinearizabilityChecker<S, C> linearizable(Model<S, C> model) {
    return new LinearizabilityChecker<>("linearizable", model, Order.REAL_TIME, false);
  }

  /**
   * Checks each key for ZooKeeper's guarantee: writes respect real time and each session's
   * operations keep their order, but reads may be stale.
   */
  public static <S, C> LinearizabilityChecker<S, C> sequential(Model<S, C> model) {
    return new LinearizabilityChecker<>(SEQUENTIAL, model, Order.SESSION, false);
  }

  /**
   * A copy whose valid results include the order found as the detail {@code witness}, a map from
   * key to a list of operation ids. It is omitted beyond 1,000,000 operations.
   */
  @Override
  public LinearizabilityChecker<S, C> withWitness() {
    return new LinearizabilityChecker<>(name, model, order, true);
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(name, () -> evaluate(history, limits));
  }

  /**
   * Returns only the verdict, without building a counterexample.
   *
   * @throws dev.assay.checker.history.HistoryException if the history does not fit the model
   */
  public Verdict decide(List<Entry> history, Limits limits) {
    Tally tally = tally(ReadHistory.of(history).byKey(), limits);
    if (tally.first != null) {
      return Verdict.INVALID;
    }
    return tally.placed == 0 || !tally.gaveUp.isEmpty() ? Verdict.UNKNOWN : Verdict.VALID;
  }

  private Guarantee evaluate(List<Entry> history, Limits limits) {
    List<List<OperationRecord>> keys = ReadHistory.of(history).byKey();
    return keys.isEmpty()
        ? Guarantee.unknown(name, "The history has no client operations.")
        : conclude(tally(keys, limits), limits);
  }

  /** A key that waits for its turn, and its first line; its operations are loaded only then. */
  private record Turn(Supplier<KeyHistory> key, long begin, long growth) {
    static Turn first(List<OperationRecord> operations, Supplier<KeyHistory> key) {
      return new Turn(key, operations.getFirst().invokeIndex(), 1);
    }
  }

  private Tally tally(List<List<OperationRecord>> keys, Limits limits) {
    Budget budget = Budget.start(limits);
    Tally tally = new Tally();
    Deque<Turn> left = new ArrayDeque<>();
    keys.forEach(operations -> left.add(Turn.first(operations, () -> loaded(operations))));
    while (!left.isEmpty() && (tally.first == null || limits.allKeys())) {
      Turn turn = left.remove();
      KeyHistory key = turn.key().get();
      long most = key.configurations(turn.growth());
      Budget searches = left.isEmpty() ? budget : budget.turn(most);
      switch (Deciders.decide(new Subhistory<>(key, model, order, budget, searches))) {
        case Decision.Explained found -> explained(key, found, tally);
        case Decision.Parts parts -> {
          String prefix = key.key() == null ? "" : key.key() + " ";
          parts
              .operations()
              .reversed()
              .forEach((part, own) ->
                  left.addFirst(Turn.first(own, () -> new KeyHistory(prefix + part, own))));
        }
        case Decision.Paused _ ->
            left.add(new Turn(turn.key(), turn.begin(), turn.growth() * GROWTH));
        case Decision.GaveUp stop -> {
          tally.gaveUp.add("Not decided" + Words.on(key.key()) + ": " + stop.why());
          tally.undecided.add(turn);
        }
        case Decision.NoOrder none when tally.first == null ->
            tally.first = Violation.of(key, none, Long.MAX_VALUE);
        case Decision.NoOrder none -> {
          tally.alsoInvalid.add(turn);
          if (limits.explains() && tally.further.size() < MAX_OTHER_KEYS) {
            tally.further.add(Violation.of(key, none, Long.MAX_VALUE));
          }
        }
      }
    }
    tally.undecided.addAll(left);
    return tally;
  }

  private KeyHistory loaded(List<OperationRecord> operations) {
    return new KeyHistory(
        operations.getFirst().invoke().key(), model.expand(KeyHistory.held(model, operations)));
  }

  private static final class Tally {
    private @Nullable Violation first;
    private final List<Turn> alsoInvalid = new ArrayList<>();
    private final List<Violation> further = new ArrayList<>();
    private final List<Turn> undecided = new ArrayList<>();
    private final List<String> gaveUp = new ArrayList<>();
    private final Map<String, Object> witnesses = new TreeMap<>();
    private long keys;
    private long configurations;
    private long hinted;
    private long placed;
  }

  private void explained(KeyHistory key, Decision.Explained found, Tally tally) {
    tally.keys++;
    tally.hinted += found.hinted() ? 1 : 0;
    tally.configurations += found.configurations();
    tally.placed += found.places().length;
    if (witness && tally.placed <= LONGEST_WITNESS) {
      tally.witnesses.put(
          key.key() == null ? "" : key.key(),
          Arrays.stream(found.places()).mapToObj(at -> key.operations().get(at).id()).toList());
    }
  }

  private Guarantee conclude(Tally tally, Limits limits) {
    if (tally.first != null) {
      return invalid(tally.first, tally, limits);
    }
    if (!tally.gaveUp.isEmpty()) {
      long all = tally.keys + tally.gaveUp.size();
      String share = " (undecided keys: %d of %d)".formatted(tally.gaveUp.size(), all);
      return Guarantee.unknown(name, tally.gaveUp.getFirst() + (all == 1 ? "" : share) + ".");
    }
    if (tally.placed == 0) {
      return Guarantee.unknown(name, NOTHING_SAID);
    }
    Map<String, Object> details = new TreeMap<>();
    details.put("keys", tally.keys);
    details.put("operations", tally.placed);
    details.put("configurations", tally.configurations);
    details.put("keysByHints", tally.hinted);
    if (witness && tally.placed <= LONGEST_WITNESS) {
      details.put(WITNESS, tally.witnesses);
    }
    return Guarantee.valid(name, explained(name, tally.keys, tally.placed), details);
  }

  private static String explained(String guarantee, long keys, long operations) {
    String subject = keys == 1 ? "The history is" : "All " + keys + " keys are";
    String property = guarantee.equals(SEQUENTIAL) ? "sequentially consistent" : guarantee;
    return String.format(Locale.ROOT, "%s %s (%,d operations).", subject, property, operations);
  }

  /** Finding and shrinking a counterexample has its own time limit, however long the check took. */
  private Guarantee invalid(Violation found, Tally tally, Limits limits) {
    long millis = Math.min(EXPLAIN_MILLIS, limits.timeoutMillis());
    Budget budget = Budget.start(new Limits(millis, limits.memoryBytes()));
    int invalid = 1 + tally.alsoInvalid.size();
    int undecided = tally.undecided.size();
    if (!limits.explains()) {
      String reason = "Not " + name + Words.on(found.key().key()) + ".";
      Guarantee brief =
          found.why() instanceof Decision.Contradicted
              ? explain(found, invalid, budget)
              : Guarantee.invalid(name, "non-" + name, reason, List.of(), List.of());
      return withOtherKeys(brief, invalid, undecided);
    }
    var search = EarliestViolation.from(found, model, order, budget.slice(2));
    tally.alsoInvalid.forEach(turn -> search.improvedBy(turn.key(), turn.begin()));
    for (Turn turn : tally.undecided) {
      if (search.improvedBy(turn.key(), turn.begin())) {
        invalid++;
        undecided--;
      }
    }
    Guarantee shown = explain(search.earliest(), invalid, budget);
    long index = Math.min(search.earliest().index(), shown.evidence().getLast().index());
    Guarantee named = withOtherAnomalies(Earliest.dated(shown, index), found, tally, budget);
    return withOtherKeys(named, invalid, undecided)
        .followedBy(search.undecided() ? List.of(Earliest.DOUBT) : List.of());
  }

  /** Another key may show another bug. */
  private Guarantee withOtherAnomalies(
      Guarantee shown, Violation found, Tally tally, Budget budget) {
    Map<String, String> others = new TreeMap<>();
    Budget brief = budget.slice(4);
    Stream.concat(Stream.of(found), tally.further.stream())
        .filter(each -> !Objects.equals(each.key().key(), shown.evidence().getLast().key()))
        .forEach(each -> others.put("" + each.key().key(), explain(each, 1, brief).anomaly()));
    if (others.isEmpty()) {
      return shown;
    }
    Map<String, Object> details = new TreeMap<>(shown.details());
    details.put(OTHER_KEYS, others);
    return AnomalyNames.adding(shown.withDetails(details), others.values());
  }

  private static Guarantee withOtherKeys(Guarantee result, long invalid, long undecided) {
    if (undecided == 0 && invalid == 1) {
      return result;
    }
    Map<String, Object> details = new TreeMap<>(result.details());
    details.put(KEYS_INVALID, invalid);
    details.put(KEYS_UNCHECKED, undecided);
    return result.withDetails(details);
  }

  private Guarantee explain(Violation first, int invalidKeys, Budget budget) {
    return switch (first.why()) {
      case Decision.Impossible(Model<?, ?> part, List<OperationRecord> shown) ->
          new Explainer<>(name, part, order)
              .explain(first.key(), shown, first.index(), invalidKeys, budget);
      case Decision.Contradicted(Explanation reason) ->
          reason.invalid(name, "non-" + name, "Not " + name + ": ");
    };
  }
}
