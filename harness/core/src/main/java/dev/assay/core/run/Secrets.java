package dev.assay.core.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Keeps passwords out of files and messages. A {@link RunSpec} holds only {@link #MASK} for a
 * secret setting, so any code may store or print it. The value stays in this process, which tests
 * one system at a time, and is revealed only to that system. Another process, such as a replay,
 * takes it from an environment variable. Thread-safe.
 */
public final class Secrets {
  /** Replaces a secret. It needs no quotes in YAML or in a shell. */
  public static final String MASK = "REDACTED";

  /** Ends a text that was cut short, possibly within a secret. */
  public static final String CUT = "…";

  /** Covers Kafka's options too, such as {@code producer.ssl.key.password}. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i).*(pass(word|wd|phrase)|(require|[._-])pass|secret|token|credentials?"
              + "|(api|access|secret|keystore)[._-]?key|jaas\\.config)");

  /** A shorter secret is masked only as a whole word, since it is part of many others. */
  private static final int DISTINCTIVE_LENGTH = 6;

  private static final int MOST_FILE_BYTES = 4 << 20;

  /** The latest value of each secret setting. */
  private static final Map<String, String> VALUES = new ConcurrentHashMap<>();

  private Secrets() {}

  /** Whether an option or a setting of this name holds a secret. */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Masks the settings with secret keys, and remembers their values. */
  public static Map<String, String> hide(Map<String, String> settings, Predicate<String> secret) {
    settings.forEach((key, value) -> {
      if (secret.test(key) && !value.isEmpty() && !value.equals(MASK)) {
        VALUES.put(key, value);
      }
    });
    return shown(settings);
  }

  /** The settings, with a mask for each value that {@link #hide} has hidden. */
  public static Map<String, String> shown(Map<String, String> settings) {
    Map<String, String> shown = new TreeMap<>(settings);
    shown.replaceAll((key, value) -> value.equals(VALUES.get(key)) ? MASK : value);
    return shown;
  }

  /**
   * The settings with their real values, in a new map.
   *
   * @throws IllegalArgumentException if a value is unknown; the message says how to supply it
   */
  public static Map<String, String> revealed(Map<String, String> settings) {
    Map<String, String> real = new TreeMap<>(settings);
    real.replaceAll((key, value) -> value.equals(MASK) ? value(key) : value);
    return real;
  }

  private static String value(String key) {
    return Arguments.found(
        VALUES.getOrDefault(key, System.getenv(variable(key))),
        "the setting %s is secret and was not stored: supply it in the environment variable %s"
            .formatted(key, variable(key)));
  }

  /** The environment variables from which another process can reveal these settings. */
  public static Map<String, String> environment(Map<String, String> settings) {
    Map<String, String> variables = new TreeMap<>();
    settings.forEach((key, value) -> {
      if (value.equals(MASK)) {
        variables.put(variable(key), value(key));
      }
    });
    return variables;
  }

  private static String variable(String key) {
    return "ASSAY_SET_" + key.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
  }

  /** The text, with a mask wherever it has one of these secrets. */
  public static String masked(String text, Collection<String> secrets) {
    String masked = text;
    for (String secret :
        secrets.stream()
            .map(String::strip)
            .filter(secret -> !secret.isEmpty() && text.contains(secret))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList()) {
      String edge = secret.length() < DISTINCTIVE_LENGTH ? "\\p{Alnum}" : "(?!)";
      String pattern = "(?<!%s)%s(?!%s)".formatted(edge, Pattern.quote(secret), edge);
      masked = masked.replaceAll(pattern, MASK);
    }
    return masked.endsWith(CUT) ? maskedEnd(masked, secrets) : masked;
  }

  /** Masks the longest start of a secret that precedes the cut. */
  private static String maskedEnd(String text, Collection<String> secrets) {
    // A cut within a character leaves a replacement character.
    String kept = text.replaceFirst("\uFFFD?" + CUT + "\\z", "");
    for (int from = 0; from < kept.length(); from++) {
      for (String secret : secrets) {
        if (secret.strip().regionMatches(0, kept, from, kept.length() - from)) {
          return kept.substring(0, from) + MASK + CUT;
        }
      }
    }
    return text;
  }

  /**
   * Reads a secret from the first line of a file.
   *
   * @throws IllegalArgumentException if there is none; the message names only the {@code option},
   *     because a password may have been typed in place of the path
   */
  public static String read(String option, String file) {
    String line = text(option, file).lines().findFirst().orElse("");
    Arguments.refuse(line.isEmpty(), option + ": the first line of the file is empty");
    return line;
  }

  /** Reads a whole file of credentials, and throws as {@link #read} does. */
  public static String text(String option, String file) {
    try {
      Path path = Path.of(file);
      if (Files.isRegularFile(path) && Files.size(path) <= MOST_FILE_BYTES) {
        TextFile content = TextFile.read(path, MOST_FILE_BYTES);
        if (!content.lossy()) {
          return content.text();
        }
      }
    } catch (IOException | InvalidPathException _) {
      // Reported below.
    }
    throw new IllegalArgumentException(option + "=FILE must name a readable text file in UTF-8");
  }
}
