package dev.assay.virtual.cluster;

import dev.assay.core.run.OutputException;
import dev.assay.core.system.Bounds;
import dev.assay.virtual.io.Pipe;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.kernel.Kernel;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The standard output and error of a guest's program. The guest's bound covers the whole file. */
final class GuestLog extends VirtualFile {
  private final Kernel kernel;
  private final Guest guest;
  private final Path file;
  private final Runnable written;
  private final OutputStream out;
  private long logged;

  GuestLog(Kernel kernel, Guest guest, Path file, Runnable written) throws IOException {
    this.kernel = kernel;
    this.guest = guest;
    this.file = file;
    this.written = written;
    this.out = new FileOutputStream(file.toFile(), true);
    this.logged = Files.size(file);
  }

  /** The three standard streams, with an empty input. */
  List<VirtualFile> streams() {
    Pipe input = new Pipe();
    input.writer.close();
    return List.of(input.reader, this, this);
  }

  @Override
  public int readiness() {
    return OUT;
  }

  @Override
  public int write(byte[] bytes) {
    kernel.observation.logged(guest, bytes);
    logged += bytes.length;
    if (logged > guest.limit(Bounds.Resource.LOG)) {
      kernel.overrun(guest, Bounds.Resource.LOG);
    }
    OutputException.unlessWritten(file, () -> out.write(bytes));
    written.run();
    return bytes.length;
  }

  @Override
  protected void onClose() {
    OutputException.unlessWritten(file, out::close);
  }
}
