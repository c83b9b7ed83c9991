package dev.assay.engine;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An input cannot be read. The one-line message names the input and the reason. */
public final class NoInputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NoInputException(String message, @Nullable Exception cause) {
    super(message, cause);
  }

  public interface Reading<T> {
    /** Throws {@link IllegalArgumentException} if the content is malformed. */
    T read() throws IOException;
  }

  /** Returns what was read; a failure names the file. */
  public static <T> T unlessRead(Path file, Reading<T> reading) {
    try {
      return reading.read();
    } catch (IOException | IllegalArgumentException unreadable) {
      throw of(file, unreadable);
    }
  }

  /** For a cause whose message already names the file. */
  public static NoInputException of(Exception cause) {
    String absent = cause instanceof NoSuchFileException ? ": it does not exist" : "";
    return new NoInputException("cannot read " + cause.getMessage() + absent, cause);
  }

  /** An exception that names the file and the reason, in words rather than class names. */
  public static NoInputException of(Path file, Exception cause) {
    String why =
        cause instanceof NoSuchFileException
            ? "it does not exist"
            : String.valueOf(cause.getMessage());
    return new NoInputException("cannot read " + file + ": " + why, cause);
  }
}
