package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** One file's content on the disk, and the writes and truncations that are only in the cache. */
final class FileData {
  private static final int PAGE = SparseFile.PAGE;
  private static final int MOST_ZERO_PAGES = 1 << 16;

  private SparseFile synced = new SparseFile();
  private final List<Change> unsynced = new ArrayList<>();

  /** The cached pages whose write-back has failed. Linux marks them clean, and never retries. */
  private final NavigableMap<Long, byte[]> dropped = new TreeMap<>();

  /** The pages of zeros that were written, and so have a place on the disk, unlike holes. */
  private final NavigableSet<Long> zeroPages = new TreeSet<>();

  private long size;

  /** {@code number} counts the disk's calls. */
  record Change(long number, DiskCall call) {
    boolean writes() {
      return call.kind() == Kind.WRITE;
    }

    long end() {
      return call.number() + call.data().length;
    }

    /** The bytes of a write that lie in a range. */
    Optional<Change> part(long from, long to) {
      long start = Math.max(from, call.number());
      long stop = Math.min(to, end());
      if (start >= stop) {
        return Optional.empty();
      }
      if (stop - start == call.data().length) {
        return Optional.of(this);
      }
      int skipped = (int) (start - call.number());
      byte[] data = Arrays.copyOfRange(call.data(), skipped, skipped + (int) (stop - start));
      return Optional.of(
          new Change(number, new DiskCall(Kind.WRITE, call.name(), call.file(), start, data)));
    }

    LongStream pages() {
      return writes() ? SparseFile.pagesOf(call.number(), end()) : LongStream.empty();
    }
  }

  SparseFile synced() {
    return synced;
  }

  List<Change> unsynced() {
    return Collections.unmodifiableList(unsynced);
  }

  Map<Long, byte[]> dropped() {
    return Collections.unmodifiableMap(dropped);
  }

  /** A dropped page that changes is dirty again as a whole. */
  void add(Change change) {
    long offset = change.call().number();
    long to = change.writes() ? change.end() : offset;
    for (long page : List.copyOf(dropped.subMap(offset - offset % PAGE, to).keySet())) {
      byte[] content = Arrays.copyOf(dropped.remove(page), (int) Math.min(PAGE, size - page));
      unsynced.add(
          new Change(
              change.number(), new DiskCall(Kind.WRITE, change.call().name(), 0, page, content)));
    }
    if (!change.writes()) {
      dropped.tailMap(offset).clear();
    }
    unsynced.add(change);
    size = change.writes() ? Math.max(size, to) : offset;
  }

  /** Whether writing the data back changes the file's size or its blocks. */
  boolean allocates() {
    boolean resized = unsynced.stream().anyMatch(change -> !change.writes());
    return unsynced.stream()
        .filter(Change::writes)
        .anyMatch(change ->
            resized || change.end() > synced.size() || !change.pages().allMatch(this::isPlaced));
  }

  private boolean isPlaced(long page) {
    return synced.pages().containsKey(page) || zeroPages.contains(page);
  }

  void sync() {
    WriteBack.whole(synced).apply(unsynced, Long.MAX_VALUE);
    for (Change change : unsynced) {
      if (!change.writes()) {
        zeroPages.tailSet(change.call().number()).clear();
      }
      change
          .pages()
          .filter(page -> !synced.pages().containsKey(page) && zeroPages.size() < MOST_ZERO_PAGES)
          .forEach(zeroPages::add);
    }
    unsynced.clear();
  }

  /**
   * Syncs the truncations, and the writes to a range of whole pages. Returns whether that has
   * changed the file's size or its blocks.
   */
  boolean syncRange(long from, long to) {
    List<Change> outside = new ArrayList<>();
    List<Change> inside = new ArrayList<>();
    for (Change change : unsynced) {
      if (change.writes()) {
        change.part(0, from).ifPresent(outside::add);
        change.part(from, to).ifPresent(inside::add);
        change.part(to, Long.MAX_VALUE).ifPresent(outside::add);
      } else {
        List<Change> earlier = List.copyOf(outside);
        outside.clear();
        earlier.forEach(each -> each.part(0, change.end()).ifPresent(outside::add));
        inside.add(change);
      }
    }
    unsynced.clear();
    unsynced.addAll(inside);
    boolean allocates = allocates();
    sync();
    unsynced.addAll(outside);
    return allocates;
  }

  /** The dirty pages stay readable, and the new length remains to be committed. */
  void failSync(long number, String name) {
    SparseFile cached = cached();
    unsynced.stream()
        .flatMapToLong(Change::pages)
        .filter(page -> page < size)
        .forEach(page -> dropped.put(page, cached.page(page)));
    if (unsynced.removeIf(Change::writes)) {
      unsynced.add(new Change(number, DiskCall.of(Kind.RESIZE, name, 0, size)));
    }
  }

  /** The kernel reclaims the dropped pages, so that reads get the disk's content. */
  void evict() {
    dropped.clear();
  }

  /** The content with every unsynced change, but without the dropped pages. */
  SparseFile cached() {
    SparseFile content = synced.copy();
    WriteBack.whole(content).apply(unsynced, Long.MAX_VALUE);
    return content;
  }

  /** The length of the prefix that no power loss can cut, given the last committed call. */
  long durableSize(long committed) {
    return unsynced.stream()
        .filter(change -> !change.writes() && change.number() <= committed)
        .mapToLong(Change::end)
        .reduce(synced.size(), Math::min);
  }

  /** This is all that the file holds after a crash. */
  void reset(SparseFile content) {
    synced = content;
    size = content.size();
    unsynced.clear();
    dropped.clear();
    zeroPages.clear();
  }
}
