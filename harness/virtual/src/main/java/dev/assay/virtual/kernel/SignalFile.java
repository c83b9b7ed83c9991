package dev.assay.virtual.kernel;

import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Errno;

/**
 * A {@code signalfd}. It shows the signals of whichever thread looks at it, and the real kernel
 * serves a read once one is pending.
 */
final class SignalFile extends VirtualFile {
  private static final int INFO_BYTES = 128;

  private final Guest guest;
  private long mask;

  SignalFile(Guest guest, long mask) {
    this.guest = guest;
    this.mask = mask;
    guest.signalFiles.add(this);
  }

  void select(long signals) {
    mask = signals;
    changed(IN);
  }

  @Override
  public int readiness() {
    return guest.running != null && (guest.running.pendingSignals() & mask) != 0 ? IN : 0;
  }

  long read(Call call, Buffers to) {
    Errno.require(to.size() >= INFO_BYTES, Errno.EINVAL);
    return readiness() == 0 ? TransferCalls.await(call, this, IN, 0) : Call.PASS;
  }

  @Override
  public int write(byte[] bytes) {
    throw new Errno(Errno.EINVAL);
  }

  @Override
  protected void onClose() {
    guest.signalFiles.remove(this);
  }
}
