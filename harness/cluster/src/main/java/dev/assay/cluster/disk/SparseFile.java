package dev.assay.cluster.disk;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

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

  /** Only zeros follow this offset. */
  long dataEnd() {
    return pages.isEmpty() ? 0 : pages.lastKey() + PAGE;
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
