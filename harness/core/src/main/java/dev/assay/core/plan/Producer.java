package dev.assay.core.plan;

import java.util.List;

/** Writes a plan while it runs, and so can react to what has happened. Called on the driver. */
public interface Producer {
  /** The next steps, now that all earlier ones have completed; none if it has finished. */
  List<Step> next();
}
