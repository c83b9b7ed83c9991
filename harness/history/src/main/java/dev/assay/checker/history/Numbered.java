package dev.assay.checker.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/** An {@code ok} operation and the number it received, such as a token or sequence number. */
public record Numbered(OperationRecord operation, long number) {
  /**
   * Visits operations in invocation order, pairing each with the highest-numbered operation that
   * completed before it was invoked. Overlapping operations are not compared.
   *
   * <p>An order with increasing numbers that agrees with real time exists if and only if the later
   * number is greater in every pair. For then any operation that begins after another has ended has
   * the greater number, so the order by number agrees with real time.
   *
   * @param pair receives the earlier operation, then the later one
   */
  public static void inRealTime(List<Numbered> operations, BiConsumer<Numbered, Numbered> pair) {
    List<Numbered> byInvocation = new ArrayList<>(operations);
    byInvocation.sort(Comparator.comparingLong(each -> each.operation.invokeIndex()));
    List<Numbered> byCompletion = new ArrayList<>(operations);
    byCompletion.sort(Comparator.comparingLong(each -> each.operation.returnIndex()));
    int completed = 0;
    Numbered greatest = null;
    for (Numbered later : byInvocation) {
      long invoked = later.operation.invokeIndex();
      while (completed < byCompletion.size()
          && byCompletion.get(completed).operation.returnIndex() < invoked) {
        Numbered candidate = byCompletion.get(completed);
        if (greatest == null || candidate.number > greatest.number) {
          greatest = candidate;
        }
        completed++;
      }
      if (greatest != null) {
        pair.accept(greatest, later);
      }
    }
  }
}
