package dev.assay.cluster.disk;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A file's content in memory. Pages of zeros take no room, and copies share their pages. */
final class SparseFile {
  static final int PAGE = 4096;
  private static final byte[] ZEROS = new byte[PAGE];

  /** By offset. */
  private final NavigableMap<Long, byte[]> pages = new TreeMap<>();

  /** The pages that no copy has. */
  private final Set<Long> own = new HashSet<>();

  private long size;

  SparseFile copy() {
    SparseFile copy = new SparseFile();
    copy.pages.putAll(pages);
    copy.size = size;
    own.clear();
    return copy;
  }

  long size() {
    return size;
  }

  /** The offsets of the pages that hold these bytes. */
  static LongStream pagesOf(long from, long to) {
    return from < to
        ? LongStream.rangeClosed(from / PAGE, (to - 1) / PAGE).map(index -> index * PAGE)
        : LongStream.empty();
  }

  /** A copy of one page. */
  byte[] page(long offset) {
    return pages.getOrDefault(offset, ZEROS).clone();
  }

  /** The number of bytes in which these pages differ from the file's. */
  long differences(Map<Long, byte[]> others) {
    long count = 0;
    for (Map.Entry<Long, byte[]> other : others.entrySet()) {
      byte[] page = pages.getOrDefault(other.getKey(), ZEROS);
      count += IntStream.range(0, PAGE).filter(at -> page[at] != other.getValue()[at]).count();
    }
    return count;
  }

  /** Sets a whole page, and keeps the size. */
  void load(long offset, byte[] page) {
    long before = size;
    write(offset, page, 0, PAGE);
    size = before;
  }

  /** Forgets all other pages. */
  void retain(Set<Long> offsets) {
    pages.keySet().retainAll(offsets);
    own.retainAll(offsets);
  }

  /** The pages with data, by offset. Not to be changed. */
  Map<Long, byte[]> pages() {
    return pages;
  }

  /** Writes {@code length} bytes, which must lie within one page. */
  void write(long offset, byte[] data, int from, int length) {
    int inPage = (int) (offset % PAGE);
    long start = offset - inPage;
    byte[] page = pages.getOrDefault(start, ZEROS);
    page = own.add(start) || !pages.containsKey(start) ? page.clone() : page;
    System.arraycopy(data, from, page, inPage, length);
    if (Arrays.equals(page, ZEROS)) {
      pages.remove(start);
    } else {
      pages.put(start, page);
    }
    size = Math.max(size, offset + length);
  }

  void resize(long other) {
    if (other < size) {
      write(other, ZEROS, 0, PAGE - (int) (other % PAGE));
      pages.tailMap(other).clear();
    }
    size = other;
  }
}
