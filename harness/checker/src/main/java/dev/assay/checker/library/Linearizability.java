package dev.assay.checker.library;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.LinearizabilityChecker;
import dev.assay.checker.model.Model;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Decides whether calls on one object are linearizable. */
public final class Linearizability {
  private Linearizability() {}

  /** A sequential specification. States are immutable, with {@code equals} and {@code hashCode}. */
  @FunctionalInterface
  public interface Step<S, I, O> {
    /**
     * Returns the state after a call, or null if this output is impossible in this state. A null
     * {@code output} is unknown and matches any output.
     */
    @Nullable S next(S state, I input, @Nullable O output);
  }

  /** Checks the calls within {@link Limits#DEFAULT}. */
  public static <S, I, O> Guarantee check(S initial, Step<S, I, O> step, List<Call<I, O>> calls) {
    return check(initial, step, calls, Limits.DEFAULT);
  }

  /**
   * Checks calls given in any order; the verdict is unknown if a limit is reached. The explanation
   * uses each call's index in the list as its process number.
   */
  public static <S, I, O> Guarantee check(
      S initial, Step<S, I, O> step, List<Call<I, O>> calls, Limits limits) {
    List<Call<I, O>> all = List.copyOf(calls);
    return LinearizabilityChecker.linearizable(new StepModel<>(initial, step, all))
        .check(history(all), limits)
        .getFirst();
  }

  private static <I, O> List<Entry> history(List<Call<I, O>> calls) {
    long first = calls.stream().mapToLong(Call::began).min().orElse(0);
    List<Entry> lines = new ArrayList<>();
    for (int at = 0; at < calls.size(); at++) {
      Call<I, O> call = calls.get(at);
      Entry line = Entry.line(0, EntryType.INVOKE, new Actor.Client(at), "call", at).withOp(at);
      lines.add(line.withTime(call.began() - first));
      lines.add(
          line.withType(call.output() == null ? EntryType.INFO : EntryType.OK)
              .withTime(call.ended() - first));
    }
    lines.sort(
        Comparator.comparingLong(Entry::time)
            .thenComparing(line -> line.type() != EntryType.INVOKE));
    return IntStream.range(0, lines.size()).mapToObj(at -> lines.get(at).withIndex(at)).toList();
  }

  /** Strips the times from calls, so that equal calls are interchangeable. */
  private record StepModel<S, I, O>(S initial, Step<S, I, O> rule, List<Call<I, O>> calls)
      implements Model<S, Call<I, O>> {
    @Override
    public Call<I, O> interpret(OperationRecord operation) {
      Call<I, O> call = calls.get((int) operation.invoke().op());
      return new Call<I, O>(call.input(), operation.ok() ? call.output() : null, 0, 0);
    }

    @Override
    public @Nullable S step(S state, Call<I, O> call) {
      return rule.next(state, call.input(), call.output());
    }

    @Override
    public boolean readOnly(Call<I, O> call) {
      return false;
    }

    @Override
    public String describe(Call<I, O> call) {
      return call.input() + (call.output() == null ? "" : " returning " + call.output());
    }
  }
}
