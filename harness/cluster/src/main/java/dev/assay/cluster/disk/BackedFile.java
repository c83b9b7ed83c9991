package dev.assay.cluster.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The link between an inode and the real file that serves its reads. The model holds only the
 * <em>loaded</em> pages of such a file. Every other page is the same in every crash state, and in
 * the real file but for stores to a mapping that have not been found yet. Not thread-safe.
 */
final class BackedFile {
  private static final int PAGE = SparseFile.PAGE;
  private static final long ZEROS = checksum(new byte[PAGE]);

  /** Stands for the checksum of a page that counts as changed. */
  private static final long UNKNOWN = ~ZEROS;

  final Inode inode;
  final FileDamages damages = new FileDamages();
  final FileWrites writes = new FileWrites();
  private final NavigableSet<Long> loaded = new TreeSet<>();

  /** The file has only ever had zeros from here on, as when it is preallocated. */
  private long dataEnd;

  /** Its number in the disk's journal; 0 until it is first opened. */
  int number;

  /** For {@link PageCache}: when the kernel last dropped its pages of this file. */
  long cacheGeneration;

  /** While it has a writable mapping: the checksums of the pages, as the model knows them. */
  private @Nullable Map<Long, Long> sums;

  /**
   * While it has a writable mapping: a sparse copy with the durable content of the pages that are
   * not loaded, since a store changes the real file without notice.
   */
  private @Nullable FileChannel copy;

  private BackedFile(Inode inode) {
    this.inode = inode;
    loaded.addAll(inode.data.synced().pages().keySet());
    inode.data.unsynced().forEach(change -> change.pages().forEach(loaded::add));
    dataEnd = loaded.isEmpty() ? 0 : loaded.last() + PAGE;
  }

  /** At the first call, the model must hold all of the file's pages. */
  static BackedFile of(Inode inode) {
    if (inode.backing == null) {
      inode.backing = new BackedFile(inode);
    }
    return inode.backing;
  }

  long loadedBytes() {
    return (long) loaded.size() * PAGE;
  }

  /** The end of the bytes that a truncation changes. */
  long dataEnd() {
    return dataEnd;
  }

  /** Must be called before these bytes of the real file change. */
  void load(FileChannel file, long from, long to) throws IOException {
    for (long page : SparseFile.pagesOf(from, to).toArray()) {
      if (sums != null) {
        sums.put(page, UNKNOWN);
      }
      if (loaded.add(page) && page < dataEnd) {
        ByteBuffer bytes = ByteBuffer.allocate(PAGE);
        fill(copy == null ? file : copy, bytes, page);
        inode.data.synced().load(page, bytes.array());
      }
    }
    dataEnd = from < to ? Math.max(dataEnd, to) : dataEnd;
  }

  /**
   * Begins to look for stores through a mapping. If they may have begun {@code earlier}, all pages
   * count as changed. Takes over {@code empty}, a file without a name.
   */
  void watchStores(FileChannel file, boolean earlier, FileChannel empty) throws IOException {
    copy = empty;
    long end = Math.min(dataEnd, file.size());
    Map<Long, Long> known = new HashMap<>();
    for (long at = 0; at < end; at += PAGE) {
      ByteBuffer page = ByteBuffer.allocate(PAGE);
      fill(file, page, at);
      long sum = checksum(page.array());
      if (sum != ZEROS) {
        write(empty, page.array(), at);
      }
      known.put(at, earlier ? UNKNOWN : sum);
    }
    sums = known;
  }

  /** Passes on each page in a range that has changed since the model last saw it. */
  void findStores(FileChannel file, long from, long to, Stored stored) throws IOException {
    Map<Long, Long> known = Objects.requireNonNull(sums);
    long size = file.size();
    for (long at = from; at < Math.min(to, size); at += PAGE) {
      ByteBuffer page = ByteBuffer.allocate(PAGE);
      fill(file, page, at);
      long sum = checksum(page.array());
      if (sum != known.getOrDefault(at, ZEROS)) {
        stored.page(Arrays.copyOf(page.array(), (int) Math.min(PAGE, size - at)), at);
        known.put(at, sum);
      }
    }
  }

  interface Stored {
    void page(byte[] content, long offset) throws IOException;
  }

  private static long checksum(byte[] page) {
    CRC32C sum = new CRC32C();
    sum.update(page);
    return (sum.getValue() << 32) ^ Arrays.hashCode(page);
  }

  void ignoreStores() throws IOException {
    sums = null;
    try (FileChannel _ = copy) {
      copy = null;
    }
  }

  /** Frees the pages that the real file holds too. The file must have no unsynced changes. */
  void unload() throws IOException {
    SparseFile synced = inode.data.synced();
    if (copy != null) {
      for (long page : loaded.headSet(synced.size())) {
        write(copy, synced.page(page), page);
      }
      copy.truncate(synced.size());
    }
    loaded.retainAll(inode.data.dropped().keySet());
    synced.retain(loaded);
  }

  /** Gives the real file this content of the model, and keeps its modification time. */
  void store(Path path, SparseFile content) throws IOException {
    if (loaded.isEmpty() && Files.size(path) == content.size()) {
      return;
    }
    FileTime modified = Files.getLastModifiedTime(path);
    try (FileChannel file = FileAttributes.open(path)) {
      for (long page : loaded.headSet(content.size())) {
        write(file, content.page(page), page);
      }
      setLength(file, content.size());
    }
    if (Files.isReadable(path)) {
      Files.setLastModifiedTime(path, modified);
    }
  }

  static void write(FileChannel file, byte[] data, long offset) throws IOException {
    for (ByteBuffer part = ByteBuffer.wrap(data); part.hasRemaining(); ) {
      file.write(part, offset + part.position());
    }
  }

  static void setLength(FileChannel file, long size) throws IOException {
    if (size < file.size()) {
      file.truncate(size);
    } else if (size > file.size()) {
      write(file, new byte[1], size - 1);
    }
  }

  /** Reads from an offset until the buffer is full or the file ends. */
  static void fill(FileChannel file, ByteBuffer bytes, long offset) throws IOException {
    int read = 0;
    while (read >= 0 && bytes.hasRemaining()) {
      read = file.read(bytes, offset + bytes.position());
    }
  }
}
