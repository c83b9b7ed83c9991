package dev.assay.checker.stream;

import dev.assay.checker.history.OperationRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** What is known about one value of a register. */
abstract sealed class RegisterValue {
  final Object value;

  /** The index of the invocation that writes it; -1 for the initial value. */
  final long made;

  /** The first end among the refused compare-and-sets that may have seen only this value. */
  long refusedUntil = Long.MAX_VALUE;

  /** Whether it was placed in the order before any client saw it, so that a refusal fits. */
  boolean used;

  private RegisterValue(Object value, long made) {
    this.value = value;
    this.made = made;
  }

  /** A value whose write was invoked, but that no operation has seen. */
  static final class Possible extends RegisterValue {
    /** The expected value, for a compare-and-set. */
    final @Nullable Object expected;

    /** The last begin among the refused compare-and-sets that expected this value. */
    long refusedFrom = -1;

    Possible(long made, Object value, @Nullable Object expected) {
      super(value, made);
      this.expected = expected;
    }
  }

  /** A value that the register has held. */
  static final class Stage extends RegisterValue {
    final Block block;

    /** The first completion of an operation on it; {@link Long#MAX_VALUE} if there is none. */
    long firstEnd = Long.MAX_VALUE;

    /** The last invocation of an operation on it; the next field counts only completed ones. */
    long lastBegin;

    long lastBeginOfDone = -1;

    /** The first end among the refused compare-and-sets that began after it was seen. */
    long heldUntil = Long.MAX_VALUE;

    Stage(Object value, long made, Block block) {
      super(value, made);
      this.block = block;
      this.lastBegin = made;
    }
  }

  /** Stages that directly follow each other. Blocks are linked in order of first end. */
  static final class Block {
    final Deque<Stage> stages = new ArrayDeque<>();
    final long firstEnd;

    /** The operation that completed at {@code firstEnd}; null for the initial value. */
    final @Nullable OperationRecord first;

    long lastBegin;
    @Nullable OperationRecord last;

    /** The index of the invocation that writes its first value. */
    final long made;

    /**
     * The last begin and first end among the refusals of its first value before that was seen. They
     * fit if the value was written after the last begin.
     */
    long refusedFrom = -1;

    long refusedUntil = Long.MAX_VALUE;

    /** The last begin of an operation on one of its forgotten stages. */
    long droppedBegin = -1;

    /** The greatest {@link #lastBegin} of all blocks before this one. */
    long lastBeginBefore = Long.MIN_VALUE;

    @Nullable Block before;
    @Nullable Block after;

    Block(long firstEnd, @Nullable OperationRecord first, long made) {
      this.firstEnd = firstEnd;
      this.first = first;
      this.made = made;
      this.lastBegin = made;
      this.last = first;
    }

    /** Whether this block must precede the other. */
    boolean precedes(Block other) {
      return firstEnd < other.lastBegin;
    }
  }
}
