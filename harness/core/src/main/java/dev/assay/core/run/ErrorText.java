package dev.assay.core.run;

import dev.assay.core.run.SecretMask.Strength;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes an exception to a user: never as "null", and never by its class name alone. */
public final class ErrorText {
  /** Causes may form a cycle. */
  private static final int MOST_CAUSES = 8;

  private ErrorText() {}

  /** For an exception whose message is meant for users: that message, or else {@link #of}. */
  public static String message(Throwable thrown) {
    return hasOwnMessage(thrown) ? masked(thrown) : of(thrown);
  }

  /**
   * One line with the first message in the chain of causes, after its class if that adds anything.
   * Without any message: what the innermost cause means, or where it was thrown.
   */
  public static String of(@Nullable Throwable thrown) {
    if (thrown == null) {
      return "unknown cause";
    }
    Throwable shown = thrown;
    for (int depth = 0; depth < MOST_CAUSES && !hasOwnMessage(shown); depth++) {
      Throwable cause = shown.getCause();
      if (cause == null) {
        break;
      }
      shown = cause;
    }
    if (!hasOwnMessage(shown)) {
      return withoutMessage(shown);
    }
    String message = masked(shown).strip().replaceAll("\\s*\\R\\s*", " ");
    return shown.getClass() == IOException.class ? message : name(shown) + ": " + message;
  }

  /** Callers may interpret the message, so it keeps a secret that could be an ordinary word. */
  private static String masked(Throwable thrown) {
    return Secrets.known().atLeast(Strength.DISTINCTIVE).masked("" + thrown.getMessage());
  }

  /** An exception that only wraps another takes that one's {@code toString} as its message. */
  private static boolean hasOwnMessage(Throwable thrown) {
    String message = thrown.getMessage();
    return message != null
        && !message.isBlank()
        && !message.equals(String.valueOf(thrown.getCause()));
  }

  private static String withoutMessage(Throwable thrown) {
    return switch (thrown) {
      case TimeoutException _, SocketTimeoutException _ -> "timed out";
      case InterruptedException _, InterruptedIOException _ -> "interrupted";
      case EOFException _ -> "the connection or file ended early";
      case ClosedChannelException _ -> "the connection or file was closed";
      case ConnectException _ -> "cannot connect";
      default ->
          name(thrown)
              + " without a message"
              + Stream.of(thrown.getStackTrace())
                  .filter(frame -> frame.getModuleName() == null)
                  .findFirst()
                  .map(frame -> ", thrown in " + place(frame))
                  .orElse("");
    };
  }

  private static String place(StackTraceElement frame) {
    return "%s.%s, line %d"
        .formatted(frame.getClassName(), frame.getMethodName(), frame.getLineNumber());
  }

  private static String name(Throwable thrown) {
    String simple = thrown.getClass().getSimpleName();
    return simple.isEmpty() ? thrown.getClass().getName() : simple;
  }
}
