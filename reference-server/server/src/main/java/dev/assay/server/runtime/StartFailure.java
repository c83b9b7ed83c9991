package dev.assay.server.runtime;

/** The server cannot start. The message is one line for the operator. */
public final class StartFailure extends RuntimeException {
  /** Wrong usage or an invalid configuration. */
  static final int USAGE = 64;

  /** The configuration file cannot be read. */
  static final int NO_INPUT = 66;

  /** The data directory cannot be written, or is in use. */
  static final int CANNOT_CREATE = 73;

  /** A port is taken, or an address is not this machine's. */
  static final int UNAVAILABLE = 75;

  private static final long serialVersionUID = 1L;

  private final int exitCode;

  StartFailure(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  static StartFailure usage(String message) {
    return new StartFailure(USAGE, message);
  }

  public int exitCode() {
    return exitCode;
  }
}
