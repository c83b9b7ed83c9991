package dev.assay.virtual.time;

import dev.assay.core.runner.VirtualTimeDriver;

/** A run's driver. Besides the jumps between tasks, the work of hosted threads takes time. */
public final class Timeline extends VirtualTimeDriver {
  public void pass(long nanos) {
    advanceTo(now() + nanos);
  }
}
