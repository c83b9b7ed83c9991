package dev.assay.core.runner;

import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.function.Consumer;

/** A workload that may run under {@linkplain dev.assay.core.fault.Stretch stretches}. */
public interface Steerable {
  /** False if its clients hold sessions, which only long faults affect. */
  boolean suitsStretches();

  /** Whether any client may {@code read} any key at any time, and keys may be retired early. */
  boolean readsKeys();

  /** A client that otherwise delays its errors, to spare a node that is down. */
  interface PausingClient {
    /** Like {@link dev.assay.core.spi.Client#invoke}, without that delay. */
    void invokePromptly(Operation operation, Consumer<Outcome> completion);
  }
}
