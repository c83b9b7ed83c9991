package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealStat;

/**
 * One call of {@code fallocate}. It reserves no real space, and writes zeros in place of a hole.
 *
 * @param size the least size of the file afterwards
 * @param zeros how many bytes are cleared, from {@code offset} on
 */
record Allocation(long size, long offset, int zeros) {
  private static final int KEEP_SIZE = 0x1;
  private static final int PUNCH_HOLE = 0x2;
  private static final int ZERO_RANGE = 0x10;
  private static final int MOST_ZEROS = 64 << 20;

  static void addTo(CallTable table) {
    DiskWork.on(table, "fallocate", Allocation::allocate);
  }

  private static long allocate(Call call) {
    int descriptor = call.intArg(0);
    int mode = call.intArg(1);
    long offset = call.arg(2);
    long end = offset + call.arg(3);
    RealStat real = RealStat.of(call.thread.tid, descriptor);
    Errno.require(offset >= 0 && call.arg(3) > 0, Errno.EINVAL);
    int action = mode & ~KEEP_SIZE;
    long zeros = action == 0 ? 0 : Math.max(0, Math.min(end, real.size()) - offset);
    if ((action != 0 && action != ZERO_RANGE && mode != (PUNCH_HOLE | KEEP_SIZE))
        || zeros > MOST_ZEROS) {
      return call.refuse("called fallocate with the mode " + mode, Errno.EOPNOTSUPP);
    }
    try (BorrowedFile borrowed = new BorrowedFile(call.process.pid, descriptor)) {
      Errno.require(OpenFlags.writes(borrowed.flags()), Errno.EBADF);
      Errno.require(!real.is(RealStat.FIFO), Errno.ESPIPE);
      Errno.require(real.is(RealStat.REGULAR), Errno.ENODEV);
      Errno.require(end > 0, Errno.EFBIG);
      long size = (mode & KEEP_SIZE) == 0 && end > real.size() ? end : 0;
      FileCalls.requireAllowedSize(call, size);
      Allocation allocation = new Allocation(size, offset, (int) zeros);
      RealFile file = FileCalls.file(call, descriptor);
      if (file != null && file.handle != null) {
        DirectDisk.Handle handle = file.handle;
        return DiskWork.start(call, () -> allocation.onDisk(call, file, handle));
      }
      if (file != null) {
        call.kernel.files.modified(call.guest, file);
      }
      return allocation.directly(borrowed);
    }
  }

  private long onDisk(Call call, RealFile file, DirectDisk.Handle handle) {
    DirectDisk.Handle held = handle.share();
    String name = file.nameOnDisk();
    int result = held.resize(name, size, true);
    if (result == 0 && zeros > 0) {
      byte[] bytes = new byte[zeros];
      result = held.write(name, bytes, offset, 0);
      result = call.kernel.trace.wrote(result, call.guest, name, offset, bytes, false);
    }
    held.close();
    if (result >= 0) {
      call.kernel.files.modified(call.guest, file);
    }
    return Math.min(result, 0);
  }

  /** The file is opened again, since the guest's descriptor may append. */
  private long directly(BorrowedFile file) {
    long result = size > 0 ? file.call("ftruncate", size) : 0;
    if (result < 0 || zeros == 0) {
      return result;
    }
    int flags = OpenFlags.WRITE_ONLY | OpenFlags.CLOSING;
    try (BorrowedFile again = BorrowedFile.open(file.path().toString(), flags)) {
      return Math.min(0, again.write(offset, new byte[zeros]));
    }
  }
}
