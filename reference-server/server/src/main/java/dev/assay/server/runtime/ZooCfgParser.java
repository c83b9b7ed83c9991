package dev.assay.server.runtime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Parses a configuration file as ZooKeeper does: Java's properties format in Latin-1, with its
 * escapes, three separators and continuation lines. Each setting is loaded separately, so that it
 * keeps its order and line number.
 */
final class ZooCfgParser {
  /** Matches UTF-16, and a UTF-8 byte order mark that would hide the first setting. */
  private static final Pattern MISREAD = Pattern.compile("\\x00|\\A\\xef\\xbb\\xbf[^#!\\r\\n]");

  /**
   * A setting with a character of UTF-8, which as Latin-1 could name another, empty data directory.
   * A line with a byte order mark is a comment.
   */
  private static final Pattern UTF_8 =
      Pattern.compile("(?s)\\A(?!\\xef\\xbb\\xbf).*[\\xc2-\\xf4][\\x80-\\xbf]");

  /** Since 3.5, ZooKeeper moves the server lines to a separate file named by this key. */
  static final String DYNAMIC = "dynamicConfigFile";

  /** The setting that names the file itself. No key in a file begins with a space. */
  static final String FILE = " file";

  private ZooCfgParser() {}

  /** The settings in order, with those of the dynamic file; throws {@link StartFailure}. */
  static List<Setting> settings(Path file) {
    List<Setting> all = new ArrayList<>();
    for (Setting setting : read(file)) {
      if (setting.key().equals(DYNAMIC)) {
        all.addAll(read(setting.path()));
      } else {
        all.add(setting);
      }
    }
    all.add(new Setting(file.toString(), FILE, file.toString()));
    return all;
  }

  private static List<String> lines(Path file) {
    String why = "it has zero bytes or a byte order mark; save it as Latin-1 (ISO 8859-1)";
    try {
      String text = Files.readString(file, StandardCharsets.ISO_8859_1);
      if (!MISREAD.matcher(text).find()) {
        return text.lines().toList();
      }
    } catch (IOException e) {
      why = e instanceof NoSuchFileException ? "it does not exist" : e.toString();
    }
    throw new StartFailure(
        StartFailure.NO_INPUT, "cannot read the configuration file " + file + ": " + why);
  }

  private static List<Setting> read(Path file) {
    List<String> lines = lines(file);
    List<Setting> settings = new ArrayList<>();
    for (int first = 0; first < lines.size(); first++) {
      String start = lines.get(first).strip();
      if (start.isEmpty() || start.startsWith("#") || start.startsWith("!")) {
        continue;
      }
      StringBuilder text = new StringBuilder(lines.get(first));
      int number = first + 1;
      while (goesOn(lines.get(first)) && first + 1 < lines.size()) {
        first++;
        text.append('\n').append(lines.get(first));
      }
      settings.add(setting("%s line %d".formatted(file, number), text.toString()));
    }
    return settings;
  }

  /** Whether the line continues: it ends in an odd number of backslashes. */
  private static boolean goesOn(String line) {
    int end = line.length();
    while (end > 0 && line.charAt(end - 1) == '\\') {
      end--;
    }
    return (line.length() - end) % 2 == 1;
  }

  private static Setting setting(String origin, String text) {
    if (UTF_8.matcher(text).find()) {
      throw StartFailure.usage(
          origin + ": the line is UTF-8, not Latin-1; write non-ASCII characters as \\uXXXX");
    }
    Properties one = new Properties();
    try {
      one.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)));
    } catch (IOException | IllegalArgumentException e) {
      throw StartFailure.usage(
          "%s: %s: %s; write a backslash as \\\\".formatted(origin, text.strip(), e.getMessage()));
    }
    // One property: this line. A word alone is a key without a value, as in ZooKeeper.
    String key = one.stringPropertyNames().stream().findFirst().orElse("");
    String value = one.getProperty(key, "").strip();
    return new Setting(origin, key.strip(), value);
  }
}
