package dev.assay.workloads;

import dev.assay.core.spi.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The end of each slot's pause, as an immutable part of a generator's state. */
record ClientPauses(Map<Integer, Long> untilNanos) {
  static final ClientPauses NONE = new ClientPauses(Map.of());

  /** The free processes that are not pausing, and when the next free one ends its pause. */
  record Ready(List<Integer> processes, long nextNanos) {}

  ClientPauses until(int slot, long nanos) {
    return new ClientPauses(Maps.with(untilNanos, slot, nanos));
  }

  Ready ready(Context context) {
    List<Integer> processes = new ArrayList<>();
    long next = Long.MAX_VALUE;
    for (Integer process : context.free()) {
      long nanos = untilNanos.getOrDefault(process % context.slots(), Long.MIN_VALUE);
      if (nanos <= context.nowNanos()) {
        processes.add(process);
      } else {
        next = Math.min(next, nanos);
      }
    }
    return new Ready(processes, next);
  }
}
