package dev.assay.core.spi;

import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.Injection;
import java.util.function.Consumer;

/**
 * Injects and heals single faults. Called on the driver; answers each call once, from any thread.
 */
public interface Nemesis {
  void begin(Injection fault, Consumer<FaultReport> done);

  /** Heals a fault. If its {@link #begin} has not been answered yet, that answer comes first. */
  void end(int id, Consumer<FaultReport> done);
}
