package dev.assay.plugin.program;

/** The cause of a failure that a client program reported. The message is its {@code error}. */
public final class ReportedError extends Exception {
  private static final long serialVersionUID = 1L;

  public ReportedError(String error) {
    super(error, null, false, false);
  }
}
