package dev.assay.server.log;

/** Data on disk was damaged after it was written. The message gives the damage and its place. */
public final class CorruptionException extends Exception {
  private static final long serialVersionUID = 1L;

  public CorruptionException(String message) {
    super(message);
  }
}
