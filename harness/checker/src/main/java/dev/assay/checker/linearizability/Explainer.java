package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Prelude.ModelFromState;
import dev.assay.checker.model.Effect;
import dev.assay.checker.model.Model;
import dev.assay.checker.model.RegisterLike;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Explains why the operations on one key have no legal order.
 *
 * @param preface the summary of the omitted prefix; empty if there is none
 */
record Explainer<S, C>(String guarantee, Model<S, C> model, Order order, String preface) {
  /** A longer counterexample lists only its first and last operations. */
  private static final int MOST_LISTED = 40;

  /** For a longer counterexample, the explainer tries to summarize the prefix. */
  private static final int SHORT = 10;

  Explainer(String guarantee, Model<S, C> model, Order order) {
    this(guarantee, model, order, "");
  }

  /**
   * The result for a key whose operations have no legal order.
   *
   * @param shown a subset, in any order, claimed to have none; ignored if the search finds one
   * @param end the index up to which they have none; later operations only help name the anomaly
   */
  Guarantee explain(
      KeyHistory key, List<OperationRecord> shown, long end, int invalidKeys, Budget budget) {
    List<OperationRecord> all = HistoryShrinker.prefix(model, key.operations(), end);
    List<OperationRecord> claimed = List.copyOf(HistoryShrinker.prefix(model, inOrder(shown), end));
    if (model instanceof RegisterLike<S, C> register) {
      ShrunkRegister<S, C> small = ShrunkRegister.of(register, order, all, claimed, budget);
      return new Explainer<>(guarantee, small.model(), order)
          .explain(key, small.operations(), small.model().loose(), invalidKeys);
    }
    HistoryShrinker<S, C> shrinker = new HistoryShrinker<>(model, order, budget);
    List<OperationRecord> small = shrinker.shrink(shrinker.possible(claimed) ? all : claimed);
    Guarantee later = small.size() > SHORT ? later(key, small, invalidKeys, budget) : null;
    return later != null ? later : explain(key, small, Set.of(), invalidKeys);
  }

  /** Explains from the last moment with only one possible state; null if there is none. */
  private @Nullable Guarantee later(
      KeyHistory key, List<OperationRecord> impossible, int invalidKeys, Budget budget) {
    Prelude<S> prelude = order == Order.REAL_TIME ? Prelude.of(model, impossible) : null;
    if (prelude == null) {
      return null;
    }
    ModelFromState<S, C> begun = new ModelFromState<>(model, prelude.state());
    HistoryShrinker<S, C> shrinker = new HistoryShrinker<>(begun, order, budget);
    if (!shrinker.impossible(prelude.after())) {
      return null;
    }
    String premise =
        "After %d earlier operations, the state could only be %s."
            .formatted(prelude.before(), model.describeState(prelude.state()));
    return new Explainer<>(guarantee, begun, order, premise)
        .explain(key, shrinker.shrink(prelude.after()), Set.of(), invalidKeys);
  }

  private Guarantee explain(
      KeyHistory key, List<OperationRecord> small, Set<OperationRecord> loose, int invalidKeys) {
    List<NamedOperation<C>> shown = named(small);
    RegisterAnomalies.Shape shape = shape(key, shown);
    String anomaly = shape == null ? "non-" + guarantee : shape.anomaly();
    DeadEnds<S, C> ends = DeadEnds.of(model, order, shown);
    Map<String, Object> details = new TreeMap<>();
    details.put("operationsInStory", (long) shown.size());
    details.put("keysInvalid", (long) invalidKeys);
    if (shape != null && shape.rival() != null) {
      details.put("ambiguous", true);
    }
    if (key.key() != null) {
      details.put("key", key.key());
    }
    return new Guarantee(
        guarantee,
        Verdict.INVALID,
        anomaly,
        reason(key, shown, shape, anomaly, invalidKeys),
        sentences(key, shown, loose, shape, ends),
        Checks.entries(small),
        details,
        ends.graph("Not " + guarantee + (key.key() == null ? "" : ": key " + key.key())),
        ends.known());
  }

  private static List<OperationRecord> inOrder(List<OperationRecord> operations) {
    return operations.stream()
        .distinct()
        .sorted(Comparator.comparingLong(OperationRecord::invokeIndex))
        .toList();
  }

  private List<NamedOperation<C>> named(List<OperationRecord> operations) {
    List<OperationRecord> sorted = new ArrayList<>(operations);
    sorted.sort(
        Comparator.comparingLong(OperationRecord::returnIndex)
            .thenComparingLong(OperationRecord::invokeIndex));
    // Indeterminate operations first: the others may depend on them.
    sorted.sort(Comparator.comparing(operation -> !operation.indeterminate()));
    List<NamedOperation<C>> shown = new ArrayList<>();
    for (OperationRecord operation : sorted) {
      C call = model.interpret(operation);
      if (call != null) {
        // A name such as r1 or d2 would be taken for a key.
        String name = "op" + (shown.size() + 1);
        shown.add(new NamedOperation<>(name, operation, call, model.describe(call)));
      }
    }
    return shown;
  }

  private RegisterAnomalies.@Nullable Shape shape(KeyHistory key, List<NamedOperation<C>> shown) {
    return model instanceof RegisterLike<S, C> register
        ? new RegisterAnomalies<>(register, order, key.operations(), shown).recognise()
        : null;
  }

  private String reason(
      KeyHistory key,
      List<NamedOperation<C>> shown,
      RegisterAnomalies.@Nullable Shape shape,
      String anomaly,
      int invalidKeys) {
    String last = shown.getLast().sentence();
    NamedOperation<?> rival = shape == null ? null : shape.rival();
    return "Not %s%s%s: no valid order allows %s%s."
        .formatted(
            guarantee,
            anomaly.equals("non-" + guarantee) ? "" : " (" + anomaly + ")",
            Words.on(key.key()),
            rival == null ? last : "both %s, and %s".formatted(rival.sentence(), last),
            invalidKeys == 1 ? "" : "; %d keys are affected".formatted(invalidKeys));
  }

  private List<String> sentences(
      KeyHistory key,
      List<NamedOperation<C>> shown,
      Set<OperationRecord> loose,
      RegisterAnomalies.@Nullable Shape shape,
      DeadEnds<S, C> ends) {
    List<String> sentences = new ArrayList<>();
    if (!preface.isEmpty()) {
      sentences.add(preface);
    }
    int left = Math.max(0, shown.size() - MOST_LISTED);
    for (int at = 0; at < shown.size(); at++) {
      if (left > 0 && at == MOST_LISTED / 2) {
        sentences.add("(%d more operations are omitted here.)".formatted(left));
        at += left;
      }
      NamedOperation<C> each = shown.get(at);
      String on = at == 0 && key.key() != null ? ". All operations are on key " + key.key() : "";
      sentences.add(
          "%s %s be %s%s."
              .formatted(at == 0 ? "Let" : "Then let", each.name(), each.sentence(), on));
    }
    List<String> given =
        shown.stream()
            .filter(each -> loose.contains(each.operation()))
            .map(NamedOperation::name)
            .toList();
    if (!given.isEmpty()) {
      sentences.add(
          "The earlier operations that wrote the value expected by %s are not shown."
              .formatted(String.join(" and ", given)));
    }
    sentences.add(
        shape != null ? shape.however() : "However, no valid order of these operations exists.");
    sentences.addAll(ends.sentences());
    return sentences;
  }

  /** An operation in a counterexample, with a short name such as {@code op1}. */
  record NamedOperation<C>(String name, OperationRecord operation, C call, String words) {
    /** For example, "the write of 5 by client 3 on n2, from 1.2000 s to 1.2135 s". */
    String sentence() {
      String outcome =
          switch (operation.outcome()) {
            case OK -> "";
            case FAIL -> " (failed)";
            case INFO, INVOKE, EVENT -> " (outcome unknown)";
          };
      return "the %s by %s, %s%s"
          .formatted(words, Words.who(operation), Words.when(operation), outcome);
    }

    /** Whether this operation completed before the other was invoked. */
    boolean before(NamedOperation<C> other) {
      return operation.returnIndex() < other.operation.invokeIndex();
    }

    /** Whether this must precede {@code other}; {@code changes} is true if that one writes. */
    boolean mustPrecede(NamedOperation<C> other, Order order, boolean changes) {
      return before(other)
          && (order == Order.REAL_TIME
              || changes
              || Sessions.sessionOf(operation).equals(Sessions.sessionOf(other.operation)));
    }
  }

  /**
   * Recognizes common register anomalies in a shrunk history.
   *
   * @param all all operations on the register, to see what happened later
   * @param shrunk the minimised history, in completion order
   */
  record RegisterAnomalies<S, C>(
      RegisterLike<S, C> model,
      Order order,
      List<OperationRecord> all,
      List<NamedOperation<C>> shrunk) {

    /**
     * An anomaly's name and its explanation, a sentence that begins with "However,".
     *
     * @param rival an operation that may be the wrong one instead of the last; null if none
     */
    record Shape(String anomaly, String however, @Nullable NamedOperation<?> rival) {
      Shape(String anomaly, String however) {
        this(anomaly, however, null);
      }
    }

    @Nullable Shape recognise() {
      NamedOperation<C> last = shrunk.getLast();
      S wanted = required(last.call());
      if (wanted == null) {
        return null;
      }
      if (shrunk.size() == 1) {
        return outOfNowhere(last, wanted);
      }
      Shape twice = succeededTwice(last, wanted);
      return twice != null ? twice : overwritten(last, wanted);
    }

    private @Nullable S required(C call) {
      Effect<S> effect = model.effect(call);
      return effect == null ? null : effect.requires();
    }

    private @Nullable S produced(C call) {
      Effect<S> effect = model.effect(call);
      return effect == null ? null : effect.produces();
    }

    /** Whether the call requires one state and produces another, like a compare-and-set. */
    private boolean compares(C call) {
      return required(call) != null && produced(call) != null;
    }

    private boolean reads(C call) {
      return produced(call) == null;
    }

    private Shape outOfNowhere(NamedOperation<C> last, S wanted) {
      String value = model.describeState(wanted);
      boolean reads = reads(last.call());
      for (OperationRecord operation : all) {
        C call = model.interpret(operation);
        if (call != null
            && wanted.equals(produced(call))
            && operation.invokeIndex() > last.operation().returnIndex()) {
          return new Shape(
              "future-read",
              ("However, the first operation that could have written %s was invoked later, by"
                      + " %s.")
                  .formatted(value, operation.invoke().actor().name()));
        }
        if (operation.failed() && model.wouldHaveMade(operation, wanted)) {
          return new Shape(
              "failed-write",
              "However, %s comes only from an operation of %s that the system reported as failed."
                  .formatted(value, operation.invoke().actor().name()));
        }
      }
      return new Shape(
          reads ? "phantom-read" : "phantom-value",
          "However, no client ever wrote %s.".formatted(value));
    }

    /** Detects two successful replacements of a value that was written only once. */
    private @Nullable Shape succeededTwice(NamedOperation<C> last, S wanted) {
      if (!compares(last.call())) {
        return null;
      }
      for (NamedOperation<C> other : shrunk) {
        if (!other.name().equals(last.name())
            && !other.operation().indeterminate()
            && compares(other.call())
            && wanted.equals(required(other.call()))
            && shrunk.stream().filter(each -> wanted.equals(produced(each.call()))).count() <= 1) {
          return new Shape(
              "double-cas",
              ("However, both %s and %s claim to have changed the state from %s, but that state"
                      + " arose only once.")
                  .formatted(other.name(), last.name(), model.describeState(wanted)));
        }
      }
      return null;
    }

    /** Detects that the last operation saw a value that had already been overwritten. */
    private @Nullable Shape overwritten(NamedOperation<C> last, S wanted) {
      for (NamedOperation<C> newer : shrunk) {
        S value = produced(newer.call());
        S seen = value != null ? value : required(newer.call());
        if (seen == null
            || seen.equals(wanted)
            || !newer.mustPrecede(last, order, !reads(last.call()))) {
          continue;
        }
        NamedOperation<C> change =
            value != null || order == Order.REAL_TIME ? newer : onlyProducer(seen);
        if (change != null && !producedAfter(change, wanted)) {
          Shape either = value == null ? either(last, wanted, newer, seen) : null;
          return either != null ? either : overwritten(last, wanted, newer, seen, value != null);
        }
      }
      return null;
    }

    /** Null unless nothing but {@code read} says which of the two states is the newer one. */
    private @Nullable Shape either(
        NamedOperation<C> last, S wanted, NamedOperation<C> read, S seen) {
      NamedOperation<C> one = firstWrite(wanted, last);
      NamedOperation<C> other = firstWrite(seen, last);
      if (order != Order.REAL_TIME
          || one == null
          || other == null
          || one.equals(other)
          || other.before(one)
          || shrunk.stream()
              .filter(each -> each.equals(one) || wanted.equals(produced(each.call())))
              .anyMatch(each -> each.before(other))) {
        return null;
      }
      return new Shape(
          reads(last.call()) ? "stale-read" : "stale-cas",
          ("However, %s and %s overlap, so either may have taken effect last. But %s saw %s and"
                  + " completed at %s, before %s began at %s and saw %s, and no operation can have"
                  + " changed the state that way in between. Either %3$s or %6$s may be the wrong"
                  + " one.")
              .formatted(
                  one.name(),
                  other.name(),
                  read.name(),
                  model.describeState(seen),
                  Words.end(read.operation()),
                  last.name(),
                  Words.begin(last.operation()),
                  model.describeState(wanted)),
          read);
    }

    /** The write from which compare-and-sets other than {@code last} led to a state, or null. */
    private @Nullable NamedOperation<C> firstWrite(S state, NamedOperation<C> last) {
      NamedOperation<C> write = onlyProducer(state);
      for (int steps = 0; steps < shrunk.size() && write != null && !write.equals(last); steps++) {
        S before = required(write.call());
        if (before == null) {
          return write;
        }
        write = onlyProducer(before);
      }
      return null;
    }

    private Shape overwritten(
        NamedOperation<C> last, S wanted, NamedOperation<C> newer, S seen, boolean changed) {
      for (NamedOperation<C> each : shrunk) {
        boolean deletes = each.operation().f().equals("delete");
        if (deletes && (changed ? each.equals(newer) : seen.equals(produced(each.call())))) {
          return revived(last, wanted, newer, changed);
        }
      }
      boolean lost = changed && !seenAfter(newer, seen, last);
      String event =
          changed
              ? "been acknowledged at"
              : "seen the newer state " + model.describeState(seen) + " and completed at";
      String however =
          ("However, %s had %s %s, before %s began at %s, and no later operation changed the state"
                  + " back to %s%s.")
              .formatted(
                  newer.name(),
                  event,
                  Words.end(newer.operation()),
                  last.name(),
                  Words.begin(last.operation()),
                  model.describeState(wanted),
                  lost ? ". No client saw the effect of " + newer.name() + " afterwards" : "");
      boolean reads = reads(last.call());
      String stale =
          order == Order.SESSION && reads
              ? changed ? "own-write-not-read" : "non-monotonic-read"
              : reads ? "stale-read" : "stale-cas";
      return new Shape(lost && order == Order.REAL_TIME ? "lost-write" : stale, however);
    }

    /** {@code absence} is the delete, or else an operation that found the key deleted. */
    private Shape revived(
        NamedOperation<C> last, S wanted, NamedOperation<C> absence, boolean deletes) {
      return new Shape(
          AnomalyNames.REVIVED_KEY,
          ("However, %s had %s at %s, before %s began at %s, and no later operation wrote %s"
                  + " again. A deleted key has come back.")
              .formatted(
                  absence.name(),
                  deletes ? "deleted the key, and was acknowledged" : "found the key deleted",
                  Words.end(absence.operation()),
                  last.name(),
                  Words.begin(last.operation()),
                  model.describeState(wanted)));
    }

    private @Nullable NamedOperation<C> onlyProducer(S value) {
      List<NamedOperation<C>> producers =
          shrunk.stream().filter(each -> value.equals(produced(each.call()))).toList();
      return producers.size() == 1 ? producers.getFirst() : null;
    }

    /** Whether an operation that could follow {@code change} produces the value. */
    private boolean producedAfter(NamedOperation<C> change, S wanted) {
      return shrunk.stream()
          .anyMatch(each ->
              !each.name().equals(change.name())
                  && wanted.equals(produced(each.call()))
                  && !each.before(change));
    }

    /**
     * Whether the write's value was observed afterwards, or that of a later write that the stale
     * operation also missed. If so, the write was overwritten or hidden, not necessarily lost.
     */
    private boolean seenAfter(NamedOperation<C> newer, S value, NamedOperation<C> stale) {
      Set<S> missed = new HashSet<>();
      missed.add(value);
      for (OperationRecord operation : all) {
        C call = model.interpret(operation);
        S written = call == null ? null : produced(call);
        if (written != null
            && operation.ok()
            && operation.invokeIndex() > newer.operation().invokeIndex()
            && operation.returnIndex() < stale.operation().invokeIndex()
            && !written.equals(required(stale.call()))) {
          missed.add(written);
        }
      }
      for (OperationRecord operation : all) {
        C call = model.interpret(operation);
        if (call != null
            && operation.ok()
            && operation.returnIndex() > newer.operation().returnIndex()
            && missed.contains(required(call))) {
          return true;
        }
      }
      return false;
    }
  }
}
