package dev.assay.checker.linear;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.model.Model;
import java.util.Arrays;
import java.util.List;

/**
 * The operations on one object as the search wants them: numbered from 0 in the order of their
 * calls, the {@link #mandatory} ones first, then the optional ones that may pay.
 *
 * @param order which operations must come before which
 * @param source the operations that it was made from
 * @param place by number, the operation's place in {@code source}
 * @param kind by number, its call as {@code steps} knows it
 * @param mandatory how many are mandatory
 * @param call from which position of the history on an operation may stand in the order
 * @param ret the position of the completion; {@link Integer#MAX_VALUE} for an optional operation
 * @param before for each operation the mandatory ones of its session that come right before it;
 *     empty if the intervals say it all
 * @param groups the interchangeable optional operations, each group in the order of calls
 * @param steps the model over numbers
 */
record Problem(
    Order order,
    List<OperationRecord> source,
    int[] place,
    int[] kind,
    int mandatory,
    int[] call,
    int[] ret,
    int[][] before,
    int[][] groups,
    Steps steps) {

  /**
   * Sets the problem up.
   *
   * @throws dev.assay.checker.history.HistoryException if the model cannot interpret an operation
   */
  static <S, C> Problem of(Model<S, C> model, List<OperationRecord> operations, Order order) {
    return new ProblemBuilder<>(model, operations).build(order);
  }

  /** The operations by number. */
  List<OperationRecord> operations() {
    return Operations.view(size(), number -> source.get(place[number]));
  }

  /** The places in {@link #source} of the operations of these numbers. */
  int[] places(int[] numbers) {
    int[] places = new int[numbers.length];
    Arrays.setAll(places, at -> place[numbers[at]]);
    return places;
  }

  int size() {
    return kind.length;
  }
}
