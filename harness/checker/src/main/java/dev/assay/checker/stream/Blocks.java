package dev.assay.checker.stream;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.stream.RegisterValue.Block;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A register's live blocks, ordered by first end, and a summary of the forgotten ones. */
final class Blocks {
  private @Nullable Block head;
  private @Nullable Block tail;
  private long forgottenBegin = Long.MIN_VALUE;
  private @Nullable OperationRecord forgottenLast;

  /** Appends a block whose first end is now. */
  void add(Block block) {
    Block last = tail;
    if (last == null) {
      head = block;
    } else {
      last.after = block;
      block.before = last;
      block.lastBeginBefore = Math.max(last.lastBeginBefore, last.lastBegin);
    }
    tail = block;
  }

  /** Records that an operation of the block began at {@code begin}, if that is the latest. */
  void begun(Block block, long begin, OperationRecord operation) {
    if (begin <= block.lastBegin) {
      return;
    }
    block.lastBegin = begin;
    block.last = operation;
    for (Block later = block.after;
        later != null && later.lastBeginBefore < begin;
        later = later.after) {
      later.lastBeginBefore = begin;
    }
  }

  /** A block that must both precede and follow this one; null if there is none. */
  @Nullable Block contradicting(Block block) {
    for (Block other = tail; other != null; other = other.before) {
      if (other != block && other.precedes(block) && block.precedes(other)) {
        return other;
      }
      if (other.lastBeginBefore <= block.firstEnd) {
        return null;
      }
    }
    return null;
  }

  /** The last forgotten operation to begin, if this block must precede it; else null. */
  @Nullable OperationRecord contradictingForgotten(Block block) {
    return block.firstEnd < forgottenBegin ? forgottenLast : null;
  }

  /** Whether a block that must follow this one had already been seen before {@code moment}. */
  boolean over(Block block, long moment) {
    Predicate<Block> replaces =
        other -> other != block && other.firstEnd < moment && block.precedes(other);
    return block.firstEnd < forgottenBegin || lastSince(block.firstEnd, replaces) != null;
  }

  /** All blocks, ordered by first end. */
  List<Block> all() {
    List<Block> all = new ArrayList<>();
    for (Block block = head; block != null; block = block.after) {
      all.add(block);
    }
    return all;
  }

  /** The earliest first end; {@link Long#MAX_VALUE} if there is no block. */
  long firstEnd() {
    return head == null ? Long.MAX_VALUE : head.firstEnd;
  }

  /** The last matching block, searching back while earlier ones have a begin after the moment. */
  @Nullable Block lastSince(long moment, Predicate<Block> condition) {
    for (Block block = tail; block != null; block = block.before) {
      if (condition.test(block)) {
        return block;
      }
      if (block.lastBeginBefore <= moment) {
        break;
      }
    }
    return null;
  }

  /**
   * Forgets the blocks that no operation can see any more and passes each to {@code forgotten}.
   * {@code oldest} is the earliest invocation of an open operation that may see a value.
   */
  void forget(long oldest, Consumer<Block> forgotten) {
    Block latest = null;
    long second = forgottenBegin;
    for (Block block = head; block != null && block.firstEnd < oldest; block = block.after) {
      if (latest == null || block.lastBegin > latest.lastBegin) {
        second = latest == null ? second : Math.max(second, latest.lastBegin);
        latest = block;
      } else {
        second = Math.max(second, block.lastBegin);
      }
    }
    if (latest == null) {
      return;
    }
    long first = Math.max(latest.lastBegin, forgottenBegin);
    Block block = head;
    while (block != null && block.firstEnd < oldest && block.firstEnd < first) {
      Block next = block.after;
      if (block != latest || block.firstEnd < second) {
        remove(block);
        forgotten.accept(block);
      }
      block = next;
    }
  }

  private void remove(Block block) {
    if (block.lastBegin > forgottenBegin) {
      forgottenBegin = block.lastBegin;
      forgottenLast = block.last;
    }
    Block previous = block.before;
    Block next = block.after;
    if (previous == null) {
      head = next;
    } else {
      previous.after = next;
    }
    if (next == null) {
      tail = previous;
    } else {
      next.before = previous;
    }
  }
}
