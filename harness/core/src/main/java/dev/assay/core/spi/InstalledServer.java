package dev.assay.core.spi;

import dev.assay.core.run.Arguments;
import dev.assay.core.spi.SystemUnderTest.Image;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A server executable that is installed on this machine, or named by the settings {@value #PROGRAM}
 * and {@value #IMAGE}. {@code name} is its file name, and {@code from} is its package.
 */
public record InstalledServer(String name, String from) {
  public static final String PROGRAM = "program";
  public static final String IMAGE = "image";
  private static final Duration VERSION_LIMIT = Duration.ofSeconds(10);
  private static final int VERSION_BYTES = 4096;

  /** Finds the executable; throws {@link IllegalArgumentException} if the setting names none. */
  public Optional<Path> find(Map<String, String> settings) {
    String named = settings.get(PROGRAM);
    if (named == null) {
      // Debian installs some servers in a folder that is only on root's PATH.
      return Stream.of((System.getenv().getOrDefault("PATH", "") + ":/usr/sbin").split(":", -1))
          .map(folder -> Path.of(folder, name).toAbsolutePath())
          .filter(InstalledServer::runs)
          .findFirst();
    }
    Path program = Path.of(named).toAbsolutePath().normalize();
    Arguments.refuse(!runs(program), "--set %s=%s is not executable".formatted(PROGRAM, named));
    return Optional.of(program);
  }

  private static boolean runs(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }

  /** The first word of the server's command; a named image has the program on its PATH. */
  public String word(Map<String, String> settings) {
    return settings.containsKey(IMAGE) ? name : find(settings).map(Path::toString).orElse(name);
  }

  /** As {@code Launcher.missing}. */
  public String missing(Map<String, String> settings) {
    return settings.containsKey(PROGRAM) || find(settings).isPresent()
        ? ""
        : "the program "
            + name
            + " is not on the PATH (install the package "
            + from
            + ", or give --set program=PATH)";
  }

  /** The named image, or else one built from the program and the helpers in {@code beside}. */
  public Optional<Image> image(Map<String, String> settings, Path... beside) {
    String named = settings.get(IMAGE);
    if (named != null) {
      return Optional.of(Image.existing(named));
    }
    return find(settings)
        .map(program ->
            new Image(
                "assay-" + name,
                false,
                List.of(),
                List.of(),
                Stream.concat(Stream.of(program), Stream.of(beside)).toList(),
                List.of()));
  }

  /** The output of {@code --version}; empty if the program is missing or times out. */
  public String versionText(Map<String, String> settings, Map<String, String> environment) {
    ProcessBuilder ask = new ProcessBuilder(word(settings), "--version");
    CleanEnvironment.clean(ask.environment());
    ask.environment().putAll(environment);
    try {
      Process process = ask.redirectError(ProcessBuilder.Redirect.DISCARD).start();
      try {
        process.getOutputStream().close();
        return process.waitFor(VERSION_LIMIT)
            ? new String(process.getInputStream().readNBytes(VERSION_BYTES), StandardCharsets.UTF_8)
            : "";
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException _) {
      return "";
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "";
    }
  }

  /**
   * The first x.y.z version in {@link #versionText}, preceded by the product's name if a compatible
   * product prints another one, such as {@code Valkey server v=8.0.1}.
   */
  public String version(Map<String, String> settings) {
    String text = versionText(settings, Map.of());
    Matcher found = Pattern.compile("\\d+\\.\\d+\\.\\d+\\S*").matcher(text);
    Matcher product = Pattern.compile("(\\p{L}+) server ").matcher(text);
    boolean other =
        product.lookingAt() && !name.contains(product.group(1).toLowerCase(Locale.ROOT));
    return !found.find() ? "" : (other ? product.group(1) + " " : "") + found.group();
  }

  /**
   * The settings to pass to the server. Each must fit on one line of a file, and must not be {@code
   * reserved} for the cluster's layout.
   */
  public Map<String, String> own(Map<String, String> settings, Set<String> reserved) {
    Map<String, String> own = new TreeMap<>(settings);
    own.remove(PROGRAM);
    own.remove(IMAGE);
    own.forEach((key, value) -> {
      String wrong = "cannot set %s's setting %s: ".formatted(name, key);
      Arguments.refuse(reserved.contains(key), wrong + "Assay sets it itself");
      Arguments.refuse(!key.matches("[a-z][a-z0-9._-]*"), wrong + "the name is malformed");
      Arguments.refuse(!value.matches("\\V*"), wrong + "the value must be a single line");
    });
    return own;
  }

  /** Throws {@link IllegalArgumentException} if an image is named. */
  public static void requireNoImage(Map<String, String> settings) {
    Arguments.refuse(settings.containsKey(IMAGE), "--set image needs --cluster docker");
  }
}
