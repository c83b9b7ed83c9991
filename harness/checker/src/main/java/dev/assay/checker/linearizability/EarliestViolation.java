package dev.assay.checker.linearizability;

import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.model.Model;
import dev.assay.checker.verdict.Earliest;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Earliest} violation once some key is known to have one, by deciding prefixes of
 * that key and of the others. Single-use, one thread.
 */
final class EarliestViolation<S, C> {
  /** A prefix gets as long a search as a key in its third turn, so a hard one delays little. */
  private static final long GROWTH = 64;

  private final Model<S, C> model;
  private final Order order;
  private final Budget budget;
  private Violation earliest;
  private boolean undecided;

  /** A key whose operations up to {@code index} have no legal order, and the reason. */
  record Violation(KeyHistory key, Decision.NoOrder why, long index) {
    static Violation of(KeyHistory key, Decision.NoOrder why, long end) {
      long index =
          switch (why) {
            case Decision.Impossible shown -> Earliest.index(shown.operations());
            case Decision.Contradicted shown -> Earliest.index(shown.reason().finding());
          };
      return new Violation(key, why, Math.min(end, index));
    }
  }

  private EarliestViolation(Model<S, C> model, Order order, Budget budget, Violation found) {
    this.model = model;
    this.order = order;
    this.budget = budget;
    this.earliest = found;
  }

  /** Starts from a violation, and moves to the earliest one on its key. */
  static <S, C> EarliestViolation<S, C> from(
      Violation found, Model<S, C> model, Order order, Budget budget) {
    EarliestViolation<S, C> search = new EarliestViolation<>(model, order, budget, found);
    search.narrow(found);
    return search;
  }

  Violation earliest() {
    return earliest;
  }

  /** Whether a prefix before {@link #earliest} could not be cleared. */
  boolean undecided() {
    return undecided;
  }

  /** Whether another key, whose first line is {@code begin}, has an earlier violation. */
  boolean improvedBy(Supplier<KeyHistory> key, long begin) {
    if (begin >= earliest.index) {
      return false;
    }
    Prefixes prefixes = new Prefixes(key, false);
    Violation found = prefixes.within(earliest.index - 1);
    undecided |= prefixes.doubtful;
    if (found != null) {
      narrow(found);
    }
    return found != null;
  }

  private void narrow(Violation found) {
    boolean searched =
        found.why instanceof Decision.Impossible shown
            && shown.operations().size() == found.key.operations().size();
    Prefixes prefixes = new Prefixes(found::key, searched);
    earliest = Earliest.search(found, Violation::index, prefixes::within);
    undecided |= prefixes.doubtful;
  }

  /** Decides the prefixes of one key. */
  private final class Prefixes {
    private final Supplier<KeyHistory> key;

    /** Whether it took the search to decide the whole key, so that prefixes may take as long. */
    private final boolean searched;

    /** Whether the latest prefix without a violation, which is the longest, was undecided. */
    private boolean doubtful;

    Prefixes(Supplier<KeyHistory> key, boolean searched) {
      this.key = key;
      this.searched = searched;
    }

    @Nullable Violation within(long end) {
      if (budget.timeIsUp()) {
        doubtful = true;
        return null;
      }
      try {
        KeyHistory whole = key.get();
        Decision decision =
            decide(whole.key(), HistoryShrinker.prefix(model, whole.operations(), end));
        if (decision instanceof Decision.NoOrder why) {
          return Violation.of(whole, why, end);
        }
        doubtful = decision != null;
      } catch (HistoryException _) {
        // A malformed key must not hide the violation on another.
        doubtful = true;
      }
      return null;
    }

    /** Null if there is a legal order. */
    private @Nullable Decision decide(@Nullable String name, List<OperationRecord> prefix) {
      KeyHistory history = new KeyHistory(name, KeyHistory.held(model, prefix));
      Budget searches = searched ? budget : budget.turn(history.configurations(GROWTH));
      Decision decision =
          prefix.isEmpty()
              ? null
              : Deciders.decide(new Subhistory<>(history, model, order, budget, searches));
      if (!(decision instanceof Decision.Parts parts)) {
        return decision instanceof Decision.Explained ? null : decision;
      }
      Decision worst = null;
      for (List<OperationRecord> part : parts.operations().values()) {
        Decision own = worst instanceof Decision.NoOrder ? null : decide(name, part);
        worst = own == null ? worst : own;
      }
      return worst;
    }
  }
}
