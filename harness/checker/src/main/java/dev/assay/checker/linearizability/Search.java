package dev.assay.checker.linearizability;

import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.linearizability.Decider.Decision;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Depth-first search for a legal order, by the package's rules. Single-use, one thread. */
final class Search {
  private enum Arrival {
    NEW,
    KNOWN,
    DONE,
    STOPPED
  }

  private static final int CLOCK_EVERY = 64;
  private static final String PAUSED = "its turn was over";

  /** Beyond this many bytes, a search checks how much of the heap is free. */
  private static final long SMALL = 64 << 20;

  private final Budget budget;
  private final SearchPosition position;
  private final Configurations seen = new Configurations();
  private final long[] row;
  private final IntStack choices = new IntStack();
  private final IntStack frames = new IntStack();
  private long allowedBytes;

  /** How many times the free heap was checked. */
  private int looks;

  private long arrivals;
  private int most;
  private String stopped = "";

  private Search(Problem problem, Budget budget) {
    this.budget = budget;
    this.position = new SearchPosition(problem);
    int longest = 3 + problem.mandatory() / Long.SIZE + problem.groups().length;
    this.row = new long[Math.min(longest, Configurations.LONGEST_ROW)];
    this.allowedBytes = Math.min(SMALL, budget.memoryBytes());
  }

  /** Always decides, unless the search budget runs out. */
  static <S, C> Decision decide(Subhistory<S, C> history) {
    Problem problem = history.problem();
    return switch (run(problem, history.searches)) {
      case SearchResult.Found(int[] found, long configurations) ->
          history.explained(problem.places(found), configurations);
      case SearchResult.Impossible _ ->
          new Decision.Impossible(history.model, history.operations());
      case SearchResult.GaveUp stop when stop.why().equals(PAUSED) -> new Decision.Paused();
      case SearchResult.GaveUp(String why, int most, long configurations) ->
          new Decision.GaveUp(
              "%s after %d search states; the longest valid order found has %d of %d operations"
                  .formatted(why, configurations, most, problem.mandatory()));
    };
  }

  /** Searches until it finds an order, exhausts all orders or runs out of budget. */
  static SearchResult run(Problem problem, Budget budget) {
    return new Search(problem, budget).run();
  }

  private SearchResult run() {
    if (position.hopelessAtFirst()) {
      return new SearchResult.Impossible();
    }
    Arrival arrival = arrive();
    if (arrival == Arrival.NEW) {
      pushFrame(0);
      arrival = explore();
    }
    return switch (arrival) {
      case DONE -> new SearchResult.Found(position.taken(), arrivals);
      case STOPPED -> new SearchResult.GaveUp(stopped, most, arrivals);
      case NEW, KNOWN -> new SearchResult.Impossible();
    };
  }

  /** A frame holds the trail's length before its move, its first choice and its next choice. */
  private void pushFrame(int mark) {
    frames.push(mark);
    frames.push(choices.size());
    frames.push(choices.size());
    position.candidates(choices);
  }

  private Arrival explore() {
    while (frames.size() > 0) {
      int top = frames.size() - 1;
      int next = frames.at(top);
      if (next == choices.size()) {
        frames.pop();
        choices.truncate(frames.pop());
        position.undo(frames.pop());
        continue;
      }
      frames.set(top, next + 1);
      int mark = position.trailLength();
      Arrival arrival = position.take(choices.at(next)) ? arrive() : Arrival.KNOWN;
      switch (arrival) {
        case NEW -> pushFrame(mark);
        case KNOWN -> position.undo(mark);
        case DONE, STOPPED -> {
          return arrival;
        }
      }
    }
    return Arrival.KNOWN;
  }

  private Arrival arrive() {
    position.settle();
    most = Math.max(most, position.explained());
    if (position.complete()) {
      return Arrival.DONE;
    }
    if (outOfBudget()) {
      return Arrival.STOPPED;
    }
    int length = position.writeTo(row);
    if (length < 0) {
      stopped = "the limit on concurrent operations was reached";
      return Arrival.STOPPED;
    }
    return seen.add(row, length) ? Arrival.NEW : Arrival.KNOWN;
  }

  private boolean outOfBudget() {
    if (arrivals++ % CLOCK_EVERY == 0 && budget.timeIsUp()) {
      stopped = "the time limit was reached";
    } else if (arrivals > budget.configurations()) {
      stopped = PAUSED;
    } else if (outOfMemory(seen.bytes() + position.bytes(), seen.growthBytes())) {
      stopped = "the memory limit was reached";
    }
    return !stopped.isEmpty();
  }

  /**
   * The history itself may leave less memory than the limit. A quarter of the limit is allowed if
   * it is certainly free; more only after a garbage collection, which also keeps garbage from
   * piling up.
   */
  private boolean outOfMemory(long held, long growth) {
    while (held + growth > allowedBytes && looks < 2) {
      looks++;
      long limit = looks == 1 ? budget.memoryBytes() / 4 : budget.memoryBytes();
      long free = looks == 1 ? Budget.freeBytes() : Budget.freeBytesCollected();
      allowedBytes = Math.max(allowedBytes, Math.min(limit, held + Math.max(0, free) / 4 * 3));
    }
    return held + growth > allowedBytes;
  }

  sealed interface SearchResult {
    /** A legal order, as operation numbers of the problem. */
    record Found(int[] order, long configurations) implements SearchResult {}

    /** No legal order. */
    record Impossible() implements SearchResult {}

    /** A limit was reached; the deepest attempt took {@code most} mandatory operations. */
    record GaveUp(String why, int most, long configurations) implements SearchResult {}
  }

  /** An add-only set of short rows of longs, compared exactly and packed into large arrays. */
  static final class Configurations {
    private static final int CHUNK_BITS = 14;
    private static final int CHUNK = 1 << CHUNK_BITS;

    /** Small, because shrinking a counterexample runs thousands of tiny searches. */
    private static final int FIRST_CHUNK = 1 << 8;

    /** The longest row that can be stored, in longs. */
    static final int LONGEST_ROW = (1 << 12) - 1;

    private final List<long[]> chunks = new ArrayList<>();
    private int[] table = new int[1 << 8];
    private int used;
    private int size;
    private long bytes;

    /** Adds the first {@code length} longs of {@code row}; false if already present. */
    boolean add(long[] row, int length) {
      if (length > LONGEST_ROW) {
        throw new IllegalArgumentException(
            "a search state is too large: %d longs".formatted(length));
      }
      if (4L * size >= 3L * table.length) {
        grow();
      }
      int slot = hash(row, 0, length) & (table.length - 1);
      while (table[slot] != 0) {
        if (equalAt(table[slot] - 1, row, length)) {
          return false;
        }
        slot = (slot + 1) & (table.length - 1);
      }
      table[slot] = store(row, length) + 1;
      size++;
      return true;
    }

    long bytes() {
      return bytes + 4L * table.length;
    }

    /** The additional memory that the next {@link #add} may need. */
    long growthBytes() {
      return 4L * size >= 3L * table.length ? 8L * table.length : 0;
    }

    private int store(long[] row, int length) {
      if (chunks.isEmpty() || used + length + 1 > chunks.getLast().length) {
        long wanted = chunks.isEmpty() ? FIRST_CHUNK : 4L * chunks.getLast().length;
        long[] chunk = new long[Math.clamp(wanted, length + 1, CHUNK)];
        chunks.add(chunk);
        bytes += 8L * chunk.length;
        used = 0;
      }
      if (chunks.size() > Integer.MAX_VALUE >>> CHUNK_BITS) {
        throw new IllegalStateException("the search holds more than 16 GiB of states");
      }
      int at = ((chunks.size() - 1) << CHUNK_BITS) + used;
      long[] chunk = chunks.getLast();
      chunk[used] = length;
      System.arraycopy(row, 0, chunk, used + 1, length);
      used += length + 1;
      return at;
    }

    private boolean equalAt(int at, long[] row, int length) {
      long[] chunk = chunks.get(at >>> CHUNK_BITS);
      int from = at & (CHUNK - 1);
      return chunk[from] == length
          && Arrays.equals(chunk, from + 1, from + 1 + length, row, 0, length);
    }

    private void grow() {
      int[] old = table;
      table = new int[old.length * 2];
      for (int reference : old) {
        if (reference != 0) {
          int at = reference - 1;
          long[] chunk = chunks.get(at >>> CHUNK_BITS);
          int from = at & (CHUNK - 1);
          int slot = hash(chunk, from + 1, (int) chunk[from]) & (table.length - 1);
          while (table[slot] != 0) {
            slot = (slot + 1) & (table.length - 1);
          }
          table[slot] = reference;
        }
      }
    }

    private static int hash(long[] row, int from, int length) {
      long hash = length;
      for (int at = from; at < from + length; at++) {
        hash = (hash ^ row[at]) * 0x9E3779B97F4A7C15L;
        hash ^= hash >>> 32;
      }
      return (int) (hash ^ hash >>> 15);
    }
  }
}
