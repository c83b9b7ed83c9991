package dev.assay.cluster.disk;

import dev.assay.cluster.disk.DiskCall.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;
import org.cryptomator.jfuse.api.FileInfo;
import org.jspecify.annotations.Nullable;

/** An open file. The harness's probe has no {@code file}, and stays outside the model. */
record OpenFile(FileChannel channel, BackingFolder folder, @Nullable BackedFile file) {
  private static final int ACCESS_MODE = 3;

  /** Empty if the file was opened only for reading. */
  Optional<FileWrites> writes(FileInfo info) {
    return file == null || (info.getFlags() & ACCESS_MODE) == 0
        ? Optional.empty()
        : Optional.of(file.writes);
  }

  /** The file size as the node sees it. */
  private long shown() throws IOException {
    return file == null ? channel.size() : file.damages.size(channel.size());
  }

  /** Fills the buffer up to the end of the file, and returns the number of bytes read. */
  int read(ByteBuffer to, long size, long offset) throws IOException {
    long most = Math.clamp(shown() - offset, 0, Math.min(size, to.remaining()));
    ByteBuffer part = to.slice(to.position(), (int) most);
    BackedFile.fill(channel, part, offset);
    if (file != null) {
      file.damages.show(part, offset);
    }
    return part.position();
  }

  void write(String name, byte[] data, long offset) throws IOException {
    if (file != null) {
      if (offset + data.length > shown()) {
        continueFromShownEnd(file, name);
      }
      file.load(channel, offset, offset + data.length);
    }
    BackedFile.write(channel, data, offset);
    if (file != null) {
      file.damages.written(offset, data.length);
      folder.written(file, new DiskCall(Kind.WRITE, name, file.number, offset, data));
    }
  }

  /** Drops the bytes that a truncation hides, lest they reappear when the file grows. */
  private void continueFromShownEnd(BackedFile damaged, String name) throws IOException {
    long end = shown();
    if (end < channel.size()) {
      folder.resize(damaged, channel, name, end);
      damaged.damages.resized(end);
    }
  }

  void resize(String name, long size) throws IOException {
    if (file != null && (size != shown() || size >= channel.size())) {
      continueFromShownEnd(file, name);
      file.damages.resized(size);
      folder.resize(file, channel, name, size);
    }
  }
}
