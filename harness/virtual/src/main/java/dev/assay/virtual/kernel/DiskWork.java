package dev.assay.virtual.kernel;

import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * The memo of a call that waits for a disk. Its handler must not begin again, since the work may
 * have changed what the handler has checked.
 *
 * @param finish turns the work's result into the call's, and may touch the process
 */
record DiskWork(LongUnaryOperator finish) {
  /** Runs work as {@link Call#offload} does. The handler must be {@link #resumable}. */
  static long start(Call call, LongSupplier work, LongUnaryOperator finish) {
    call.memo = new DiskWork(finish);
    long result = call.offload(work);
    return result == Call.BLOCKED ? result : finish.applyAsLong(result);
  }

  static long start(Call call, LongSupplier work) {
    return start(call, work, LongUnaryOperator.identity());
  }

  long resume(Call call) {
    return start(call, () -> 0, finish);
  }

  static CallTable.Handler resumable(CallTable.Handler handler) {
    return call -> call.memo instanceof DiskWork work ? work.resume(call) : handler.handle(call);
  }

  static void on(CallTable table, String names, CallTable.Handler handler) {
    table.on(names, resumable(handler));
  }
}
