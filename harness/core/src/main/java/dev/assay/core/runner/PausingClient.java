package dev.assay.core.runner;

import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.function.Consumer;

/** A client that delays its errors, to spare a node that is down. */
public interface PausingClient {
  /** Like {@link dev.assay.core.spi.Client#invoke}, without that delay. */
  void invokePromptly(Operation operation, Consumer<Outcome> completion);
}
