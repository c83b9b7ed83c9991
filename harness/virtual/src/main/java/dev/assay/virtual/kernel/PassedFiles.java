package dev.assay.virtual.kernel;

import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.net.Message;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The descriptors that are on their way through Unix sockets. The harness keeps them open. */
final class PassedFiles implements AutoCloseable {
  private static final int MOST = 512;

  private final Set<Passed> open = new LinkedHashSet<>();

  /** A real open file, with the emulated one that it stands for. */
  final class Passed implements Message.Enclosure {
    final BorrowedFile real;
    final @Nullable VirtualFile emulated;

    private Passed(BorrowedFile real, @Nullable VirtualFile emulated) {
      this.real = real;
      this.emulated = emulated;
    }

    @Override
    public void discard() {
      if (open.remove(this)) {
        real.close();
        if (emulated != null) {
          emulated.release();
        }
      }
    }
  }

  Passed take(GuestProcess process, int descriptor) {
    Errno.require(open.size() < MOST, Errno.ETOOMANYREFS);
    Passed passed =
        new Passed(new BorrowedFile(process.pid, descriptor), process.descriptors.get(descriptor));
    if (passed.emulated != null) {
      passed.emulated.retain();
    }
    open.add(passed);
    return passed;
  }

  /** Sockets that were sent through each other are never closed by their processes. */
  @Override
  public void close() {
    List.copyOf(open).forEach(Passed::discard);
  }
}
