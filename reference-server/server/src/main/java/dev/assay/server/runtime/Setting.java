package dev.assay.server.runtime;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Function;

/** A configuration line or option. {@code origin} locates it in messages: {@code --port}. */
record Setting(String origin, String key, String value) {
  /** An integer in a range, decimal or {@code 0x} hex; throws {@link StartFailure}. */
  int number(int least, int most) {
    try {
      int number = value.matches("0[xX].*") ? Integer.decode(value) : Integer.parseInt(value);
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      throw wrong("must be an integer from %d to %d".formatted(least, most));
    }
    throw wrong("must be an integer from %d to %d".formatted(least, most));
  }

  /** {@code true} or {@code false}, as ZooKeeper requires; throws {@link StartFailure}. */
  boolean flag() {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw wrong("must be true or false");
    };
  }

  /** The parsed value; an {@link IllegalArgumentException} becomes a {@link StartFailure}. */
  <T> T parsed(Function<String, T> parser) {
    try {
      return parser.apply(value);
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()));
    }
  }

  /** A file or folder; throws {@link StartFailure}. */
  Path path() {
    if (value.isEmpty()) {
      throw wrong("the path is empty; use . for the working directory");
    }
    try {
      return Path.of(value);
    } catch (InvalidPathException e) {
      throw wrong("invalid path: " + e.getReason());
    }
  }

  StartFailure wrong(String why) {
    return StartFailure.usage("%s: %s=%s: %s".formatted(origin, key, value, why));
  }
}
