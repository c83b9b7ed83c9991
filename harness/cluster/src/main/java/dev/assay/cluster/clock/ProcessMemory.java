package dev.assay.cluster.clock;

import dev.assay.core.proc.KernelText;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A process's memory, through {@code /proc}. It stays that of the program which ran when it was
 * opened: after an exit or {@code exec}, access fails.
 */
final class ProcessMemory implements AutoCloseable {
  private final FileChannel memory;
  private final List<Region> regions;

  /** One mapping. {@code line} is its text in {@code maps}. */
  record Region(long start, long end, String line) {
    long size() {
      return end - start;
    }
  }

  private ProcessMemory(long pid, OpenOption... options) throws IOException {
    Path folder = Path.of("/proc", Long.toString(pid));
    memory = FileChannel.open(folder.resolve("mem"), options);
    try {
      regions =
          KernelText.lines(folder.resolve("maps")).stream().map(ProcessMemory::parse).toList();
    } catch (IOException e) {
      memory.close();
      throw e;
    }
  }

  static ProcessMemory reading(long pid) throws IOException {
    return new ProcessMemory(pid, StandardOpenOption.READ);
  }

  static ProcessMemory writing(long pid) throws IOException {
    return new ProcessMemory(pid, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static Region parse(String line) {
    String[] fields = line.split("[- ]", 3);
    return new Region(
        Long.parseUnsignedLong(fields[0], 16), Long.parseUnsignedLong(fields[1], 16), line);
  }

  /** In the order of their addresses. */
  List<Region> regions() {
    return regions;
  }

  Optional<Region> region(String name) {
    return regions.stream().filter(each -> each.line().endsWith(" " + name)).findFirst();
  }

  /** Whether glibc's loader has not yet mapped the C library, which follows any preloaded one. */
  boolean isLoading() {
    return maps("/ld-(linux.*|2[\\d.]*so)") && !maps("/libc(\\.so.*|-2[\\d.]*so)");
  }

  private boolean maps(String file) {
    Pattern name = Pattern.compile(file + "( \\(deleted\\))?$");
    return regions.stream().map(Region::line).anyMatch(name.asPredicate());
  }

  ByteBuffer read(long address, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
    if (memory.read(bytes, address) != length) {
      throw new EOFException("the process has exited");
    }
    return bytes.flip();
  }

  /** A write to a read-only page changes a private copy of it. */
  void write(long address, byte... bytes) throws IOException {
    if (memory.write(ByteBuffer.wrap(bytes), address) != bytes.length) {
      throw new EOFException("the process has exited");
    }
  }

  @Override
  public void close() throws IOException {
    memory.close();
  }
}
