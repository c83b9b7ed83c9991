package dev.assay.core.run;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds Assay commands for the user to paste. They invoke the launcher the way the user did, so
 * that they and their paths work in the user's working directory.
 */
public final class PastedCommand {
  /** The system property in which the launcher records how it was invoked. */
  private static final String CALLED = "assay.command";

  private final StringBuilder line;

  public PastedCommand(String... words) {
    line = new StringBuilder(assay());
    words(List.of(words));
  }

  public PastedCommand words(List<String> words) {
    words.forEach(word -> line.append(' ').append(quoted(word)));
    return this;
  }

  /** Adds an option, unless its value is null, empty or the default. */
  public PastedCommand option(String name, @Nullable Object value, String usual) {
    String text = Objects.toString(value, "");
    return text.isEmpty() || text.equals(usual) ? this : words(List.of(name, text));
  }

  public PastedCommand option(String name, @Nullable Object value) {
    return option(name, value, "");
  }

  public PastedCommand flag(String name, boolean given) {
    return given ? words(List.of(name)) : this;
  }

  public PastedCommand settings(Map<String, String> settings) {
    Secrets.shown(settings).forEach((key, value) -> option("--set", key + "=" + value));
    return this;
  }

  @Override
  public String toString() {
    return line.toString();
  }

  /** The command with these arguments, each shell-quoted. */
  public static String of(String... words) {
    return new PastedCommand(words).toString();
  }

  /** The shell-quoted launcher, which is the first word of every command. */
  public static String assay() {
    return quoted(System.getProperty(CALLED, "./assay"));
  }

  /** Quotes a word for the shell if necessary. */
  public static String quoted(String word) {
    return word.matches("[A-Za-z0-9_=,.:/+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
