package dev.assay.cluster.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import net.fornwall.jelf.ElfFile;

/** Opens programs and libraries for jelf, whose own mapping would keep their file system busy. */
public final class ElfFiles {
  private static final int MOST_BYTES = Integer.MAX_VALUE - 8;

  private ElfFiles() {}

  /** Empty unless the file is well-formed ELF. It is mapped only while {@code query} runs. */
  public static <T> Optional<T> read(Path file, Function<ElfFile, T> query) throws IOException {
    try (FileChannel channel = FileChannel.open(file);
        Arena arena = Arena.ofConfined()) {
      long size = Math.min(channel.size(), MOST_BYTES);
      ByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, size, arena).asByteBuffer();
      return Optional.of(query.apply(ElfFile.from((MappedByteBuffer) bytes)));
    } catch (RuntimeException _) {
      // jelf does not wrap the exceptions that a wrong offset or size causes.
      return Optional.empty();
    }
  }
}
