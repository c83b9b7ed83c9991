package dev.assay.server.paxos;

import java.util.Arrays;

/** The log positions of the decisions of consecutive slots. */
final class Places {
  static final long GONE = 0;
  private long[] places = new long[64];
  private long first;
  private int begin;
  private int end;

  /** Clears all positions; the next one added belongs to the given slot. */
  void reset(long slot) {
    first = slot;
    begin = 0;
    end = 0;
  }

  /** Adds the log position of the next slot. */
  void add(long place) {
    if (end == places.length) {
      int size = end - begin;
      long[] larger = size > end / 2 ? new long[end * 2] : places;
      System.arraycopy(places, begin, larger, 0, size);
      places = larger;
      begin = 0;
      end = size;
    }
    places[end++] = place;
  }

  /** The log position of a slot, or {@link #GONE}. */
  long of(long slot) {
    return slot >= first && slot - first < end - begin
        ? places[begin + (int) (slot - first)]
        : GONE;
  }

  /** Drops the positions up to the log's base. */
  void dropThrough(long base) {
    while (begin < end && places[begin] <= base) {
      begin++;
      first++;
    }
    if (begin == end && places.length > 64) {
      places = Arrays.copyOf(places, 64);
      begin = 0;
      end = 0;
    }
  }
}
