package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.model.Model;
import java.util.List;

/**
 * The operations on one object, prepared for the search. They are numbered from 0 in invocation
 * order: first the {@link #mandatory} ones, then the optional ones that may be useful.
 *
 * @param place each operation's index in {@code source}
 * @param kind each operation's call number in {@code steps}
 * @param call the earliest history position at which each operation may take effect
 * @param ret the position of each completion; {@link Integer#MAX_VALUE} for an optional operation
 * @param before each operation's immediate mandatory predecessors in its session; empty if the
 *     intervals alone define the order
 * @param groups the interchangeable optional operations, each group in invocation order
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

  /** Builds the problem; throws {@code HistoryException} if the model rejects an operation. */
  static <S, C> Problem of(Model<S, C> model, List<OperationRecord> operations, Order order) {
    return new ProblemBuilder<>(model, operations).build(order);
  }

  /** The operations by number. */
  List<OperationRecord> operations() {
    return Operations.view(size(), number -> source.get(place[number]));
  }

  /** Maps operation numbers to indexes in {@link #source}. */
  int[] places(int[] numbers) {
    return ProblemBuilder.select(place, numbers);
  }

  int size() {
    return kind.length;
  }
}
