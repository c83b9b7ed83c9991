package dev.assay.engine;

import java.io.Serial;

/** Assay itself made no progress, so the run has no verdict. Its nodes have been stopped. */
public final class StalledRunException extends RuntimeException {
  @Serial private static final long serialVersionUID = 1;

  public StalledRunException(String message) {
    super(message);
  }
}
