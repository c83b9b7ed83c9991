package dev.assay.checker.stream;

import dev.assay.checker.stream.RegisterValue.Block;
import dev.assay.checker.stream.RegisterValue.Possible;
import dev.assay.checker.stream.RegisterValue.Stage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether refused compare-and-sets fit one particular order of a register's blocks.
 *
 * <p>Sorting blocks by the greater of first end and last begin respects their precedence. Let each
 * operation take effect as early as this order allows: at the latest begin of all operations up to
 * it. A refusal fits if the next value is written before the refusal ends. All predecessors of a
 * block begin before its first end, or they would have to follow it, so nothing more need be kept
 * about them.
 *
 * <p>A value not yet seen at the time of the refusal may have been written after the refusal began,
 * if all later operations end after that; its predecessors then have to wait too.
 *
 * <p>Where a refusal does not fit, an indeterminate write whose value was not seen may be inserted,
 * once, if all later operations end after it began. If a client then sees that value, the guess was
 * wrong; if the write is acknowledged and never read, it stays in place. A refusal that does not
 * fit may fit another order, and counts as undecided.
 */
final class Refusals {
  /**
   * The summary of a block.
   *
   * @param over the latest time at which the block is over
   * @param made the begin of the operation that writes its first value
   * @param value its last value
   * @param refusedUntil the first end among the refusals of that value
   * @param late the earliest time at which the first value may be written if the refusals from
   *     before it was seen are to fit; -1 for any time
   * @param early alternatively, the time by which the next value must be written
   */
  private record Remains(
      long over, long made, long firstEnd, Object value, long refusedUntil, long late, long early) {
    static Remains of(Block block) {
      Stage stage = block.stages.getLast();
      boolean alone = block.stages.size() == 1 && block.droppedBegin < 0;
      return new Remains(
          Math.max(block.firstEnd, block.lastBegin),
          block.made,
          block.firstEnd,
          stage.value,
          stage.refusedUntil,
          followedSoon(block) ? -1 : block.refusedFrom,
          alone ? block.refusedUntil : -1);
    }

    boolean fitsBefore(long madeNext) {
      return Math.max(over, madeNext) <= refusedUntil;
    }

    /** The variant in which the first value is written late. */
    Remains madeLate() {
      return new Remains(
          over, Math.max(made, late), firstEnd, value, refusedUntil, -1, Long.MAX_VALUE);
    }

    /** The variant in which the first value is written at any time and the next one early. */
    Remains madeEarly() {
      long until = late < 0 ? refusedUntil : Math.min(refusedUntil, early);
      return new Remains(over, made, firstEnd, value, until, -1, Long.MAX_VALUE);
    }

    /** The variant to place after {@code before}, given the first end of later blocks. */
    Remains behind(@Nullable Remains before, long laterEnd) {
      Remains there = madeLate();
      boolean fits = before == null || before.fitsBefore(there.made);
      return late >= 0 && late < laterEnd && fits ? there : madeEarly();
    }

    /** Whether this unseen write can go between this block and {@code laterEnd}. */
    boolean fitsBefore(RegisterValue known, long laterEnd) {
      return known instanceof Possible possible
          && !possible.used
          && possible.refusedUntil == Long.MAX_VALUE
          && (possible.expected == null || value.equals(possible.expected))
          && possible.made < laterEnd
          && fitsBefore(possible.made);
    }
  }

  private static final Comparator<Remains> ORDER = Comparator.comparingLong(Remains::over);

  private final PriorityQueue<Remains> waiting = new PriorityQueue<>(ORDER);
  private @Nullable Remains last;
  private long undecided;

  /** Whether a block's second value was written before the refusals of its first ended. */
  private static boolean followedSoon(Block block) {
    if (block.stages.size() == 1 || block.droppedBegin >= 0) {
      return false;
    }
    Iterator<Stage> stages = block.stages.iterator();
    long begin = Math.max(block.firstEnd, stages.next().lastBegin);
    return Math.max(begin, stages.next().made) <= block.refusedUntil;
  }

  /** Records that the first of a block's several stages will not be seen again. */
  void dropped(Block block) {
    block.refusedFrom = followedSoon(block) ? -1 : block.refusedFrom;
    undecided += misfits(block, block.stages.stream().limit(2).toList());
    undecided += block.stages.getFirst().used ? 1 : 0;
    block.droppedBegin = Math.max(block.droppedBegin, block.stages.getFirst().lastBegin);
  }

  /** Records that no value of the block will be seen again. */
  void forgotten(Block block) {
    if (!isPlaced(block)) {
      undecided += misfits(block);
      waiting.add(Remains.of(block));
    }
  }

  /** Counts a placement that turned out wrong or impossible as undecided. */
  void undo() {
    undecided++;
  }

  /** Whether the block is a write that was already inserted and has not been used since. */
  private static boolean isPlaced(Block block) {
    Stage stage = block.stages.getFirst();
    return block.stages.size() == 1
        && stage.used
        && block.droppedBegin < 0
        && block.lastBegin == block.made
        && stage.refusedUntil == Long.MAX_VALUE
        && block.refusedUntil == Long.MAX_VALUE;
  }

  /** Places waiting blocks; no live or future block ends before {@code firstEnd}. */
  void settle(long firstEnd, Collection<RegisterValue> values) {
    for (Remains next = waiting.peek();
        next != null && next.over < firstEnd;
        next = waiting.peek()) {
      waiting.remove();
      long laterEnd = waiting.stream().mapToLong(Remains::firstEnd).reduce(firstEnd, Math::min);
      Remains before = last;
      Remains placed = next.behind(before, laterEnd);
      if (before != null && !before.fitsBefore(placed.made)) {
        long end = Math.min(laterEnd, next.firstEnd);
        values.stream()
            .filter(known -> before.fitsBefore(known, end))
            .findFirst()
            .ifPresentOrElse(known -> known.used = true, this::undo);
      }
      last = placed;
    }
  }

  /** The number of stages whose refusals do not fit if the history ends here. */
  long undecided(List<Block> blocks, Collection<RegisterValue> values) {
    List<Remains> rest = new ArrayList<>(waiting);
    long misfits = undecided;
    for (Block block : blocks) {
      if (!isPlaced(block)) {
        misfits += misfits(block);
        rest.add(Remains.of(block));
      }
    }
    rest.sort(ORDER);
    Set<RegisterValue> taken = new HashSet<>();
    Remains before = last;
    long[] ends = firstEnds(rest);
    for (int at = 0; at <= rest.size(); at++) {
      Remains next = at < rest.size() ? rest.get(at).behind(before, ends[at + 1]) : null;
      if (before != null && !fits(before, next, ends[at], values, taken)) {
        misfits++;
      }
      before = next;
    }
    return misfits;
  }

  /** For each position, the earliest first end from there on. */
  private static long[] firstEnds(List<Remains> rest) {
    long[] ends = new long[rest.size() + 1];
    ends[rest.size()] = Long.MAX_VALUE;
    for (int at = rest.size() - 1; at >= 0; at--) {
      ends[at] = Math.min(ends[at + 1], rest.get(at).firstEnd);
    }
    return ends;
  }

  private static boolean fits(
      Remains before,
      @Nullable Remains next,
      long laterEnd,
      Collection<RegisterValue> values,
      Set<RegisterValue> taken) {
    if (before.fitsBefore(next == null ? Long.MAX_VALUE : next.made)) {
      return true;
    }
    return values.stream()
        .filter(known -> !taken.contains(known) && before.fitsBefore(known, laterEnd))
        .findFirst()
        .map(taken::add)
        .orElse(false);
  }

  private static long misfits(Block block) {
    return misfits(block, List.copyOf(block.stages))
        + block.stages.stream().filter(stage -> stage.used).count();
  }

  /** How many of these consecutive stages were not replaced before their refusals ended. */
  private static long misfits(Block block, List<Stage> stages) {
    long misfits = 0;
    long begin = Math.max(block.firstEnd, block.droppedBegin);
    for (int at = 0; at + 1 < stages.size(); at++) {
      begin = Math.max(begin, stages.get(at).lastBegin);
      boolean fits = Math.max(begin, stages.get(at + 1).made) <= stages.get(at).refusedUntil;
      misfits += fits ? 0 : 1;
    }
    return misfits;
  }
}
