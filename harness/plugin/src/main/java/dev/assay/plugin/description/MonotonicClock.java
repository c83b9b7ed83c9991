package dev.assay.plugin.description;

import dev.assay.core.machine.Machine;
import java.time.Duration;

/** The clock of the current {@link Machine}. */
final class MonotonicClock {
  private MonotonicClock() {}

  static long nanos() {
    return Machine.current().nanos();
  }

  static void pause(Duration time) throws InterruptedException {
    Machine.current().sleep(time);
  }
}
