package dev.assay.core.run;

import dev.assay.core.run.SecretMask.Strength;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The secrets that this process knows. It tests one system at a time. Thread-safe.
 *
 * <p>A {@link RunSpec} holds only {@link #MASK} for a secret setting, so any code may store or
 * print it. The value is revealed only to the system under test. Another process, such as a replay,
 * takes it from an environment variable.
 *
 * <p>Whatever reads a secret calls {@link #remember}. Whatever reads another program's text calls
 * {@link #masked} before it shortens or rewords that text. {@link HistoryMask} masks each entry as
 * it is written, {@link SecretFiles} masks the logs that other processes write themselves, and
 * {@link PrivateFiles} withholds what cannot be masked.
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

  /** A hook may take a key out of a larger output, such as JSON, whose names are no secret. */
  private static final Pattern WORD = Pattern.compile("[\\w+/.~-]{8,}+=*+(?!\":)");

  private static final int MOST_FILE_BYTES = 4 << 20;

  /** The latest value of each secret setting. */
  private static final Map<String, String> VALUES = new ConcurrentHashMap<>();

  /** The secrets by their source, which is a name or the absolute folder of a run. */
  private static final Map<Object, Set<String>> KNOWN = new HashMap<>();

  private static final String ENVIRONMENT = "the environment";

  private static volatile SecretMask known = SecretMask.of(List.of());

  static {
    remember(ENVIRONMENT, inherited(System.getenv()));
  }

  private Secrets() {}

  /** Hooks, clients and fault commands inherit these. A path is no secret. */
  static List<String> inherited(Map<String, String> environment) {
    return environment.entrySet().stream()
        .filter(each -> isName(each.getKey()))
        .map(Map.Entry::getValue)
        .filter(value -> !value.startsWith("/") && Strength.of(value) == Strength.DISTINCTIVE)
        .toList();
  }

  /** Masks these secrets from now on, instead of the earlier ones from this source. */
  public static synchronized void remember(String source, Collection<String> secrets) {
    replace(source, Set.copyOf(secrets));
  }

  /** Masks what the hook {@code init} has printed in a run, until {@link #forget}. */
  public static synchronized void rememberOutputs(RunFiles run) throws IOException {
    replace(run.folder().toAbsolutePath().normalize(), Set.copyOf(outputs(run)));
  }

  public static synchronized void forget(RunFiles run) {
    replace(run.folder().toAbsolutePath().normalize(), Set.of());
  }

  private static void replace(Object source, Set<String> secrets) {
    if (!secrets.equals(KNOWN.getOrDefault(source, Set.of()))) {
      KNOWN.put(source, secrets);
      KNOWN.values().removeIf(Set::isEmpty);
      known = SecretMask.of(KNOWN.values().stream().flatMap(Set::stream).toList());
    }
  }

  /** The secrets in a run's files {@link RunFiles#secret}. */
  public static List<String> outputs(RunFiles run) throws IOException {
    List<String> secrets = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(run.folder(), "*.secret")) {
      for (Path file : files) {
        secrets.addAll(withWords(Files.readString(file)));
      }
    }
    return secrets;
  }

  /** A secret output, and its longer words. */
  public static List<String> withWords(String output) {
    return Stream.concat(Stream.of(output), WORD.matcher(output).results().map(MatchResult::group))
        .toList();
  }

  /** The secrets of the system under test, which its hosts may know too. */
  public static synchronized List<String> ofSystem() {
    return KNOWN.entrySet().stream()
        .filter(source -> !source.getKey().equals(ENVIRONMENT))
        .flatMap(source -> source.getValue().stream())
        .toList();
  }

  /** The mask of all known secrets. */
  public static SecretMask known() {
    return known;
  }

  /** The text without any known secret. Use it only for text that no code interprets. */
  public static String masked(String text) {
    return known.masked(text);
  }

  /** Whether an option or a setting of this name holds a secret. */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Masks and remembers the settings that have a secret key, or that contain a secret. */
  public static Map<String, String> hide(Map<String, String> settings, Predicate<String> secret) {
    settings.forEach((key, value) -> {
      if (secret.test(key) && !value.isEmpty() && !value.equals(MASK)) {
        VALUES.put(key, value);
        remember("--set " + key, List.of(value));
      }
    });
    SecretMask distinctive = known.atLeast(Strength.DISTINCTIVE);
    settings.forEach((key, value) -> {
      if (!distinctive.masked(value).equals(value)) {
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
    String value =
        Arguments.found(
            VALUES.getOrDefault(key, System.getenv(variable(key))),
            "the setting %s is secret and was not stored: supply it in the environment variable %s"
                .formatted(key, variable(key)));
    remember("--set " + key, List.of(value));
    return value;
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

  /**
   * Reads a secret from the first line of a file, and remembers it.
   *
   * @throws IllegalArgumentException if there is none; the message names only the {@code option},
   *     because a password may have been typed in place of the path
   */
  public static String read(String option, String file) {
    String line = text(option, file).lines().findFirst().orElse("");
    Arguments.refuse(line.isEmpty(), option + ": the first line of the file is empty");
    remember(option, List.of(line));
    return line;
  }

  /** Reads a whole file of credentials, and throws as {@link #read} does. */
  public static String text(String option, String file) {
    try {
      Path path = Path.of(file);
      if (Files.isRegularFile(path) && Files.size(path) <= MOST_FILE_BYTES) {
        return TextFile.read(path, MOST_FILE_BYTES).text();
      }
    } catch (IOException | InvalidPathException _) {
      // Reported below.
    }
    throw new IllegalArgumentException(option + "=FILE must name a readable text file in UTF-8");
  }
}
