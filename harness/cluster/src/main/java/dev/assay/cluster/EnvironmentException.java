package dev.assay.cluster;

import java.io.IOException;
import java.io.Serial;

/**
 * A prerequisite is missing on this machine, or a port is taken. The message names the problem and
 * the remedy; the command line exits with 75.
 */
public final class EnvironmentException extends IOException {
  @Serial private static final long serialVersionUID = 1;

  public EnvironmentException(String message) {
    super(message);
  }

  public EnvironmentException(String message, IOException cause) {
    super(message, cause);
  }

  public static void refuse(boolean wrong, String why) throws EnvironmentException {
    if (wrong) {
      throw new EnvironmentException(why);
    }
  }
}
