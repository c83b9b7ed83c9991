package dev.assay.engine;

/** The user interrupted a run; cleanup is complete, and there is no verdict. */
public final class InterruptedRunException extends RuntimeException {
  private static final long serialVersionUID = 1L;
}
