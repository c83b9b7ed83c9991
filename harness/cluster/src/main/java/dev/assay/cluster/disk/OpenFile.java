package dev.assay.cluster.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** An open file. A {@code probe} is the harness's. */
record OpenFile(FileChannel channel, UnsyncedBlocks file, boolean probe) {
  /** Bounds the copies of old blocks that unsynced writes require. */
  private static final long MOST_KEPT = 512L << 20;

  /** The file size as the node sees it. */
  private long shown() throws IOException {
    return file.damages().size(channel.size());
  }

  /** Fills the buffer up to the end of the file, and returns the number of bytes read. */
  int read(ByteBuffer to, long size, long offset) throws IOException {
    long most = Math.clamp(shown() - offset, 0, Math.min(size, to.remaining()));
    ByteBuffer part = to.slice(to.position(), (int) most);
    UnsyncedBlocks.fill(channel, part, offset);
    file.damages().show(part, offset);
    return part.position();
  }

  /** Writes all the bytes, or returns false if there is no room. */
  boolean write(ByteBuffer from, long size, long offset) throws IOException {
    ByteBuffer part = from.slice(from.position(), (int) size);
    if (offset + size > shown()) {
      goOnFromShownEnd();
    }
    file.aboutToWrite(channel, offset, size);
    if (file.kept() > MOST_KEPT) {
      return false;
    }
    while (part.hasRemaining()) {
      channel.write(part, offset + part.position());
    }
    file.damages().written(offset, size);
    return true;
  }

  /** Drops the bytes that a truncation hides, lest they reappear when the file grows. */
  private void goOnFromShownEnd() throws IOException {
    long end = shown();
    if (end < channel.size()) {
      file.aboutToResize(channel, end);
      channel.truncate(end);
      file.damages().resized(end);
    }
  }

  void resize(long size) throws IOException {
    if (size == shown() && size < channel.size()) {
      return;
    }
    goOnFromShownEnd();
    file.damages().resized(size);
    file.aboutToResize(channel, size);
    if (size < channel.size()) {
      channel.truncate(size);
    } else if (size > channel.size()) {
      channel.write(ByteBuffer.allocate(1), size - 1);
    }
  }
}
