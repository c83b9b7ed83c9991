package dev.assay.checker.linear;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.model.Model;
import dev.assay.checker.verdict.Finding;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * A way to find out whether the operations on one object have an order. {@link OrderChecker} tries
 * all of them in turn.
 */
interface Decider {
  /** Null where this way cannot tell. */
  <S, C> @Nullable Decision decide(Subhistory<S, C> history);

  /** What was found out. */
  sealed interface Decision {
    /**
     * There is an order, which was replayed ({@link Subhistory#explained}).
     *
     * @param places of the operations in their list, in that order
     * @param configurations how many a search went through
     * @param hinted whether it is the order that the server reported
     */
    record Explained(int[] places, long configurations, boolean hinted) implements Decision {}

    /** There is no order. */
    sealed interface NoOrder extends Decision {}

    /**
     * Some operations alone have none.
     *
     * @param model what the object, or a part of it, is meant to do
     * @param operations these alone have no order
     */
    record Impossible(Model<?, ?> model, List<OperationRecord> operations) implements NoOrder {}

    /** There is none, for this reason. */
    record Contradicted(Finding reason) implements NoOrder {}

    /** The object consists of several ones, by their names, which may be judged alone. */
    record Parts(SequencedMap<String, List<OperationRecord>> operations) implements Decision {}

    /** A search used up the configurations of its turn; a longer one may decide. */
    record Paused() implements Decision {}

    /** The limits did not suffice. */
    record GaveUp(String why) implements Decision {}
  }
}
