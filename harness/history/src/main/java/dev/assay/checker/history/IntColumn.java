package dev.assay.checker.history;

import java.util.Arrays;

/** A list of ints that grows by pages, so that a long one is never copied. */
public final class IntColumn {
  private static final int PAGE_BITS = 12;
  private static final int PAGE = 1 << PAGE_BITS;

  private int[][] pages = {new int[PAGE / 64]};
  private int size;

  public void add(int value) {
    int page = size >>> PAGE_BITS;
    if (page == 0 && size == pages[0].length) {
      pages[0] = Arrays.copyOf(pages[0], 4 * size);
    } else if (page > 0 && size % PAGE == 0) {
      pages = page < pages.length ? pages : Arrays.copyOf(pages, 2 * page);
      pages[page] = new int[PAGE];
    }
    set(size, value);
    size = Math.incrementExact(size);
  }

  public int get(int at) {
    return pages[at >>> PAGE_BITS][at & (PAGE - 1)];
  }

  public void set(int at, int value) {
    pages[at >>> PAGE_BITS][at & (PAGE - 1)] = value;
  }

  public int size() {
    return size;
  }

  public int[] toArray() {
    int[] all = new int[size];
    for (int from = 0; from < size; from += PAGE) {
      System.arraycopy(pages[from >>> PAGE_BITS], 0, all, from, Math.min(PAGE, size - from));
    }
    return all;
  }
}
