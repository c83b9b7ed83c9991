package dev.assay.checker.stream;

import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.stream.RegisterValue.Block;
import dev.assay.checker.stream.RegisterValue.Possible;
import dev.assay.checker.stream.RegisterValue.Stage;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Explanation.Violation;
import dev.assay.checker.verdict.Words;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The state of one register that can still affect future operations. */
final class RegisterStream extends StreamingObjects.ObjectStream {
  /** Approximate bytes per seen value, unseen value, open operation and register. */
  private static final long VALUE_BYTES = 800;

  private static final long POSSIBLE_BYTES = 160;

  private static final long OPEN_BYTES = 60;
  private static final long OWN_BYTES = 1000;

  final Absences absences = new Absences();

  private final RegisterExplainer explainer;
  private final Map<Object, RegisterValue> values = new HashMap<>();
  private final Blocks blocks = new Blocks();
  private final Refusals refusals = new Refusals();
  private final LinkedHashSet<Long> seers = new LinkedHashSet<>();
  private @Nullable Block touched;

  private long possible;

  RegisterStream(String key) {
    this.explainer = new RegisterExplainer(Words.on(key));
    Block beginning = new Block(-1, null, -1);
    Stage absent = new Stage(Nil.NIL, -1, beginning);
    absent.firstEnd = -1;
    beginning.stages.add(absent);
    blocks.add(beginning);
    values.put(Nil.NIL, absent);
  }

  /** The number of values whose refused compare-and-sets are undecided. */
  long undecided() {
    return refusals.undecided(blocks.all(), values.values());
  }

  @Override
  OpenState openState() {
    return new OpenState(
        0,
        values.size() - possible,
        possible,
        OWN_BYTES
            + (values.size() - possible) * VALUE_BYTES
            + possible * POSSIBLE_BYTES
            + seers.size() * OPEN_BYTES);
  }

  /**
   * Records an invocation. {@code expected} is null except for a compare-and-set, and {@code made},
   * the value to write, is null for a read. Returns false if that value is a duplicate.
   */
  boolean begin(long index, @Nullable Object expected, @Nullable Object made) {
    if (made == null || expected != null) {
      seers.add(index);
    }
    if (made == null) {
      return true;
    }
    possible++;
    return values.putIfAbsent(made, new Possible(index, made, expected)) == null
        && !made.equals(expected);
  }

  /** Records the end of a read; {@code value} is null if the read has no usable result. */
  void read(OperationRecord operation, @Nullable Object value) {
    seers.remove(operation.invokeIndex());
    Object seen =
        value == Nil.NIL
            ? absences.seenBy(values, stage -> blocks.over(stage.block, operation.invokeIndex()))
            : value;
    if (seen != null) {
      OperationRecord delete = absences.deleteOf(seen, values.get(seen), operation);
      boolean valid = violation == null;
      see(seen, operation);
      if (valid && violation != null && delete != null) {
        violation = explainer.revived(operation, seen, delete);
      }
    }
    forget();
  }

  /** Records the end of a write or a compare-and-set. */
  void made(OperationRecord operation, Object value) {
    long index = operation.invokeIndex();
    RegisterValue known = values.get(value);
    boolean own = known != null && known.made == index;
    seers.remove(index);
    switch (operation.outcome()) {
      case OK -> {
        absences.acknowledged(operation);
        if (own) {
          see(value, operation);
        }
      }
      case FAIL -> {
        if (own && known instanceof Possible tried) {
          values.remove(value);
          possible--;
          if (tried.used) {
            refusals.undo();
          }
        } else {
          violation = explainer.failed(operation, value);
        }
      }
      case INFO, INVOKE, EVENT -> {}
    }
    forget();
  }

  /** Records a compare-and-set refused for a mismatch, while it still counts as open. */
  void refused(OperationRecord operation, Object expected) {
    long begin = operation.invokeIndex();
    RegisterValue known = values.get(expected);
    if (known == null || known.made > begin || seenWithin(operation, known)) {
      return;
    }
    long end = operation.returnIndex();
    switch (known) {
      case Possible tried -> {
        tried.refusedUntil = Math.min(tried.refusedUntil, end);
        tried.refusedFrom = begin;
        if (tried.used) {
          refusals.undo();
        }
      }
      case Stage stage -> {
        if (!blocks.over(stage.block, begin) && replaced(stage, begin) == null) {
          stage.refusedUntil = Math.min(stage.refusedUntil, end);
          stage.heldUntil =
              stage.firstEnd < begin ? Math.min(stage.heldUntil, end) : stage.heldUntil;
        }
      }
    }
  }

  /** Whether an operation on another value began and ended within this one. */
  private boolean seenWithin(OperationRecord operation, RegisterValue but) {
    long begin = operation.invokeIndex();
    Predicate<Stage> within = stage -> stage != but && stage.lastBeginOfDone > begin;
    return blocks.lastSince(begin, block -> block.stages.stream().anyMatch(within)) != null;
  }

  /** A later stage of the same block that was seen before {@code moment}; null if none. */
  private static @Nullable Stage replaced(Stage stage, long moment) {
    Deque<Stage> stages = stage.block.stages;
    for (var later = stages.descendingIterator(); later.hasNext(); ) {
      Stage other = later.next();
      if (other == stage) {
        return null;
      }
      if (other.firstEnd < moment) {
        return other;
      }
    }
    return null;
  }

  private void see(Object value, OperationRecord operation) {
    RegisterValue known = values.get(value);
    Stage stage =
        switch (known) {
          case null -> null;
          case Stage there -> there;
          case Possible tried -> takePlace(tried, operation);
        };
    if (stage != null) {
      touch(stage, operation);
    } else if (violation == null) {
      violation = explainer.unknown(operation, value);
    }
  }

  /** Marks a value and its compare-and-set predecessors as written; null on a violation. */
  private @Nullable Stage takePlace(Possible last, OperationRecord operation) {
    Deque<Possible> chain = new ArrayDeque<>();
    Set<Object> met = new HashSet<>();
    RegisterValue known = last;
    Stage stage = null;
    while (stage == null) {
      switch (known) {
        case null -> {
          violation = explainer.without(operation, chain.getFirst());
          return null;
        }
        case Stage there -> stage = there;
        case Possible tried -> {
          chain.addFirst(tried);
          Object expected = tried.expected;
          if (expected == null) {
            stage = beginning(chain.removeFirst(), operation);
          } else if (!met.add(expected)) {
            violation = explainer.without(operation, tried);
            return null;
          } else {
            known = values.get(expected);
          }
        }
      }
    }
    for (Possible next : chain) {
      if (stage.block.stages.getLast() != stage) {
        violation = explainer.twice(operation, stage, next);
        return null;
      }
      stage = follow(stage.block, next, operation);
    }
    return stage;
  }

  private Stage beginning(Possible made, OperationRecord operation) {
    Block block = new Block(operation.returnIndex(), operation, made.made);
    blocks.add(block);
    return follow(block, made, operation);
  }

  private Stage follow(Block block, Possible made, OperationRecord operation) {
    Stage stage = new Stage(made.value, made.made, block);
    if (block.stages.isEmpty() && block.droppedBegin < 0) {
      block.refusedFrom = made.refusedFrom;
      block.refusedUntil = made.refusedUntil;
    } else {
      stage.refusedUntil = made.refusedUntil;
    }
    stage.used = made.used;
    block.stages.add(stage);
    blocks.begun(block, made.made, operation);
    values.put(made.value, stage);
    possible--;
    return stage;
  }

  /** Records that an operation on this stage completed, and checks for violations. */
  private void touch(Stage stage, OperationRecord operation) {
    long begin = operation.invokeIndex();
    stage.firstEnd = Math.min(stage.firstEnd, operation.returnIndex());
    stage.lastBegin = Math.max(stage.lastBegin, begin);
    stage.lastBeginOfDone = Math.max(stage.lastBeginOfDone, begin);
    Block block = stage.block;
    touched = block;
    blocks.begun(block, begin, operation);
    Stage later = replaced(stage, stage.lastBegin);
    Block other = blocks.contradicting(block);
    OperationRecord forgotten = blocks.contradictingForgotten(block);
    if (later != null) {
      violation = explainer.replaced(operation, stage, later);
    } else if (other != null) {
      violation = explainer.contradiction(operation, stage, other);
    } else if (forgotten != null) {
      violation = explainer.contradiction(operation, stage, forgotten);
    } else if (stage.heldUntil < stage.lastBegin) {
      violation = explainer.refused(operation, stage);
    }
  }

  private void forget() {
    if (violation != null) {
      return;
    }
    long oldest = seers.isEmpty() ? Long.MAX_VALUE : seers.getFirst();
    Block last = touched;
    if (last != null) {
      forgetStages(last, oldest);
      touched = null;
    }
    blocks.forget(oldest, this::forgotten);
    refusals.settle(blocks.firstEnd(), values.values());
  }

  private void forgotten(Block block) {
    refusals.forgotten(block);
    block.stages.forEach(stage -> values.remove(stage.value, stage));
  }

  private void forgetStages(Block block, long oldest) {
    while (block.stages.size() > 1) {
      Stage first = block.stages.getFirst();
      if (replaced(first, oldest) == null) {
        return;
      }
      refusals.dropped(block);
      block.stages.removeFirst();
      values.remove(first.value, first);
    }
  }

  /** Explains the violations of a register; {@code on} names it, as {@link Words#on} does. */
  record RegisterExplainer(String on) {

    /** A value was seen that was never written or is already forgotten. */
    Violation unknown(OperationRecord operation, Object value) {
      return Explanation.of(
              "%s saw %s%s, but that value was already overwritten or not yet written",
              operation, text(value), on)
          .then("%s saw the value %s.", operation, text(value))
          .then(
              "However, according to the earlier results, by %s that value had been overwritten, or"
                  + " no client had tried to write it.",
              Words.begin(operation))
          .showing(operation)
          .violation(anomaly(operation));
    }

    /** A value was seen after its key was deleted. */
    Violation revived(OperationRecord operation, Object value, OperationRecord delete) {
      return Explanation.of("%s saw %s%s, but the key had been deleted", operation, text(value), on)
          .then("%s deleted the key, and no later operation wrote %s.", delete, text(value))
          .then("However, %s, which began later, saw that value.", operation)
          .showing(delete, operation)
          .violation(AnomalyNames.REVIVED_KEY);
    }

    /** A compare-and-set took effect although its expected value was not there. */
    Violation without(OperationRecord operation, Possible change) {
      String expected = change.expected == null ? "nothing" : text(change.expected);
      return Explanation.of(
              "%s saw %s%s, a value that only an impossible compare-and-set from %s could write",
              operation, text(change.value), on, expected)
          .then("%s showed that the register held %s.", operation, text(change.value))
          .then(
              "Only a compare-and-set from %s, begun at line %d, could write that value.",
              expected, change.made + 1)
          .then("However, %s had already been overwritten, or was not yet written.", expected)
          .showing(operation)
          .violation(anomaly(operation));
    }

    /** Two compare-and-sets replaced a value that was written only once. */
    Violation twice(OperationRecord operation, Stage stage, Possible second) {
      String value = text(stage.value);
      return Explanation.of(
              "two compare-and-sets replaced the value %s%s, although it was written only once",
              value, on)
          .then("A client saw that one compare-and-set had replaced %s.", value)
          .then(
              "However, %s showed that another compare-and-set had replaced %s with %s, although"
                  + " %2$s had not been written again.",
              operation, value, text(second.value))
          .showing(operation)
          .violation("double-cas");
    }

    /** A value was seen after another one had replaced it. */
    Violation replaced(OperationRecord operation, Stage stage, Stage later) {
      String value = text(stage.value);
      return Explanation.of("%s saw %s%s, but that value had been replaced", operation, value, on)
          .then(
              "Compare-and-sets changed the value from %s to %s, and a client had seen the"
                  + " new value by line %d.",
              value, text(later.value), later.firstEnd + 1)
          .then("However, %s, which began later, saw %s.", operation, value)
          .showing(operation)
          .violation(anomaly(operation));
    }

    /** Each of two values must precede the other. */
    Violation contradiction(OperationRecord operation, Stage stage, Block other) {
      OperationRecord first = other.first;
      OperationRecord last = other.last;
      OperationRecord own = stage.block.first;
      String value = text(stage.value);
      if (first != null
          && last != null
          && own != null
          && first.invokeIndex() < own.returnIndex()
          && !last.equals(first)
          && !own.equals(operation)) {
        return Explanation.of("%s saw %s%s, which contradicts %s", operation, value, on, last)
            .then("%s overlaps %s, so either value may be the later one.", own, first)
            .then("Then %s showed another value than %s.", last, value)
            .then("However, %s saw %s. Either of the two may be the wrong one.", operation, value)
            .showing(first, last, own, operation)
            .violation(anomaly(operation));
      }
      Explanation explanation = contradicted(operation, stage);
      if (first != null) {
        explanation.then("Earlier, %s showed that the register held another value.", first);
      }
      if (last != null && own != null) {
        explanation.then(
            "However, %1$s is the older value: %2$s established %1$s (or a value that"
                + " compare-and-sets turned into %1$s) before %3$s showed the other value.",
            value, own, last);
      } else {
        explanation.then(
            "However, that other value replaced %s, which no client wrote again.", value);
      }
      return explanation.showing(first, last, own).violation(anomaly(operation));
    }

    /** The same, where the other value is already forgotten. */
    Violation contradiction(OperationRecord operation, Stage stage, OperationRecord forgotten) {
      return contradicted(operation, stage)
          .then(
              "However, %s began after a client had seen that value, and showed a different value.",
              forgotten)
          .showing(forgotten)
          .violation(anomaly(operation));
    }

    private Explanation contradicted(OperationRecord operation, Stage stage) {
      String value = text(stage.value);
      return Explanation.of(
              "%s saw %s%s, but that value had already been replaced", operation, value, on)
          .then("%s showed that the register held %s.", operation, value)
          .showing(operation);
    }

    /** A compare-and-set was refused while the register held its expected value. */
    Violation refused(OperationRecord operation, Stage stage) {
      String value = text(stage.value);
      return Explanation.of(
              "a compare-and-set from %s%s was refused although the register held that value",
              value, on)
          .then(
              "By line %2$d, the register held %1$s, yet refused a compare-and-set from %1$s.",
              value, stage.heldUntil + 1)
          .then(
              "However, %s, which began later, showed that the value was still the same.",
              operation)
          .showing(operation)
          .violation("refused-cas");
    }

    /** The value of a failed write was seen. */
    Violation failed(OperationRecord operation, Object value) {
      return Explanation.of("%s failed, but its value %s was seen%s", operation, text(value), on)
          .then("A client saw the value %s.", text(value))
          .then("However, %s, the only operation that could write that value, failed.", operation)
          .showing(operation)
          .violation("failed-write");
    }

    private static String anomaly(OperationRecord operation) {
      return switch (operation.f()) {
        case "read" -> "stale-read";
        case "cas" -> "stale-cas";
        default -> "non-linearizable";
      };
    }

    private static String text(Object value) {
      return EntryJson.valueText(value instanceof Absences.Tombstone ? Nil.NIL : value);
    }
  }
}
