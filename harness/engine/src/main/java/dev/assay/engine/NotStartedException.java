package dev.assay.engine;

import java.io.IOException;
import java.io.Serial;

/** The servers did not serve, so nothing was tested. The message has the reason and location. */
public final class NotStartedException extends IOException {
  @Serial private static final long serialVersionUID = 1;

  public NotStartedException(String message) {
    super(message);
  }
}
