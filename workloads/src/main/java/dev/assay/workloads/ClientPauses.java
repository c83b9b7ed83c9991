package dev.assay.workloads;

import dev.assay.core.spi.Context;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Until when clients pause, as a value: part of a generator's state.
 *
 * @param untilNanos by slot
 */
record ClientPauses(Map<Integer, Long> untilNanos) {
  static final ClientPauses NONE = new ClientPauses(Map.of());

  ClientPauses {
    untilNanos = Collections.unmodifiableMap(new TreeMap<>(untilNanos));
  }

  /**
   * Who may be asked now.
   *
   * @param processes those that are free and do not pause
   * @param nextNanos when the first of the others that are free ends its pause
   */
  record Ready(List<Integer> processes, long nextNanos) {}

  ClientPauses until(int slot, long nanos) {
    Map<Integer, Long> later = new TreeMap<>(untilNanos);
    later.put(slot, nanos);
    return new ClientPauses(later);
  }

  Ready ready(Context context) {
    List<Integer> processes = new ArrayList<>();
    long next = Long.MAX_VALUE;
    for (Integer process : context.free()) {
      long nanos = until(context, process);
      if (nanos <= context.nowNanos()) {
        processes.add(process);
      } else {
        next = Math.min(next, nanos);
      }
    }
    return new Ready(processes, next);
  }

  private long until(Context context, int process) {
    return untilNanos.getOrDefault(process % context.slots(), Long.MIN_VALUE);
  }
}
