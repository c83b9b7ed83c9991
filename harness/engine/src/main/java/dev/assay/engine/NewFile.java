package dev.assay.engine;

import dev.assay.core.run.OutputException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.GZIPOutputStream;

/**
 * A file that appears atomically: it is written under a temporary name in the same folder, and then
 * renamed. Write failures throw {@link OutputException}.
 */
public final class NewFile implements AutoCloseable {
  private final Path target;
  private final Path part;
  private final OutputStream stream;

  private NewFile(Path target, Path part, OutputStream stream) {
    this.target = target;
    this.part = part;
    this.stream = stream;
  }

  /** Starts a file, which is compressed if its name ends in {@code .gz}. */
  public static NewFile begin(Path target) {
    String name = String.valueOf(target.getFileName());
    Path part = target.resolveSibling(".%s.%d.part".formatted(name, ProcessHandle.current().pid()));
    try {
      OutputStream file =
          new CheckedOutput(
              target,
              Files.newOutputStream(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
      return new NewFile(
          target, part, name.endsWith(".gz") ? new GZIPOutputStream(file, 1 << 16) : file);
    } catch (IOException e) {
      throw OutputException.cannotWrite(target, e);
    }
  }

  /** The stream for the content; close it before {@link #keep}. */
  public OutputStream stream() {
    return stream;
  }

  /** Moves the finished file into place. */
  public void keep() {
    CopyOption[] how = {StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING};
    OutputException.unlessWritten(target, () -> Files.move(part, target, how));
  }

  /** Deletes the temporary file unless it was kept. */
  @Override
  public void close() {
    try (stream) {
      Files.deleteIfExists(part);
    } catch (IOException e) {
      throw OutputException.cannotWrite(part, e);
    }
  }

  /** Reports write failures as output errors. */
  private static final class CheckedOutput extends FilterOutputStream {
    private final Path target;

    private CheckedOutput(Path target, OutputStream below) {
      super(below);
      this.target = target;
    }

    @Override
    public void write(byte[] bytes, int from, int count) {
      OutputException.unlessWritten(target, () -> out.write(bytes, from, count));
    }
  }
}
