package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.model.Model;
import dev.assay.checker.verdict.Explanation;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * A procedure that decides whether the operations on one object have a legal order. {@link
 * Deciders} tries them in turn.
 */
interface Decider {
  /** Returns null if this decider cannot decide the history. */
  <S, C> @Nullable Decision decide(Subhistory<S, C> history);

  sealed interface Decision {
    /**
     * A legal order exists and was replayed ({@link Subhistory#explained}).
     *
     * @param places the order, as indexes into the list of operations
     * @param configurations how many the search visited
     * @param hinted whether it is the order that the server reported
     */
    record Explained(int[] places, long configurations, boolean hinted) implements Decision {}

    /** No legal order exists. */
    sealed interface NoOrder extends Decision {}

    /** These operations alone have no legal order under this model of the object or a part. */
    record Impossible(Model<?, ?> model, List<OperationRecord> operations) implements NoOrder {}

    /** No legal order exists, for the given reason. */
    record Contradicted(Explanation reason) implements NoOrder {}

    /** The object splits into named parts that can be checked independently. */
    record Parts(SequencedMap<String, List<OperationRecord>> operations) implements Decision {}

    /** A search used up the configurations of its turn; a longer turn may decide. */
    record Paused() implements Decision {}

    /** A limit was reached before a decision. */
    record GaveUp(String why) implements Decision {}
  }
}
