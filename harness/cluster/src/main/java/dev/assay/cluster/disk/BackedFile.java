package dev.assay.cluster.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The link between an inode and the real file that serves its reads. The model holds only the
 * <em>loaded</em> pages of such a file. Every other page is the same in the real file and in every
 * crash state. Not thread-safe.
 */
final class BackedFile {
  private static final int PAGE = SparseFile.PAGE;

  final Inode inode;
  final FileDamages damages = new FileDamages();
  private final NavigableSet<Long> loaded = new TreeSet<>();

  /** The file has only ever had zeros from here on, as when it is preallocated. */
  private long dataEnd;

  /** The durable size before the last sync that extended the file. */
  long settled;

  /** Its number in the disk's journal; 0 until it is first opened. */
  int number;

  private BackedFile(Inode inode) {
    this.inode = inode;
    loaded.addAll(inode.data.synced().pages().keySet());
    inode.data.unsynced().forEach(change -> change.pages().forEach(loaded::add));
    dataEnd = loaded.isEmpty() ? 0 : loaded.last() + PAGE;
    settled = inode.data.synced().size();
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
      if (loaded.add(page) && page < dataEnd) {
        ByteBuffer bytes = ByteBuffer.allocate(PAGE);
        fill(file, bytes, page);
        inode.data.synced().load(page, bytes.array());
      }
    }
    dataEnd = from < to ? Math.max(dataEnd, to) : dataEnd;
  }

  /** Frees the pages that the real file holds too. The file must have no unsynced changes. */
  void unload() {
    loaded.retainAll(inode.data.dropped().keySet());
    inode.data.synced().retain(loaded);
  }

  /** Gives the real file this content of the model. */
  void store(Path path, SparseFile content) throws IOException {
    if (loaded.isEmpty() && Files.size(path) == content.size()) {
      return;
    }
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      for (long page : loaded.headSet(content.size())) {
        file.seek(page);
        file.write(content.page(page));
      }
      file.setLength(content.size());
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
