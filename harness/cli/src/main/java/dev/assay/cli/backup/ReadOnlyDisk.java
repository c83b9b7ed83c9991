package dev.assay.cli.backup;

import dev.assay.server.env.ReadableDisk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A folder as the server's recovery reads it. */
record ReadOnlyDisk(Path folder) implements ReadableDisk {
  @Override
  public List<String> list() {
    return NodeFiles.named(folder, "").stream().map(file -> file.toFile().getName()).toList();
  }

  @Override
  public long size(String file) {
    return Files.exists(folder.resolve(file)) ? folder.resolve(file).toFile().length() : -1;
  }

  @Override
  public byte[] read(String file, long offset, int length) {
    try (RandomAccessFile in = new RandomAccessFile(folder.resolve(file).toFile(), "r")) {
      byte[] bytes = new byte[Math.clamp(in.length() - offset, 0, length)];
      in.seek(offset);
      in.readFully(bytes);
      return bytes;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
