package dev.assay.core.run;

import dev.assay.history.formats.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A small text file that a user wrote, decoded by {@link TextInput}, with any line endings.
 *
 * @param text the content, with line feeds and without a byte order mark
 */
public record TextFile(String text) {
  /** Invisible characters, typographic dashes and quotes, and full-width forms of ASCII. */
  private static final Pattern MISLEADING =
      Pattern.compile("[[\\p{Z}\\p{Cc}\\p{Cf}\\x{2010}-\\x{201f}\\x{ff01}-\\x{ff5e}]&&[^ \t]]");

  /** Text that is already decoded. */
  public static TextFile of(String text) {
    return new TextFile(text);
  }

  /**
   * Throws {@link IllegalArgumentException} if the file is larger than the limit, and {@link
   * IOException} if it is unreadable or not valid text.
   */
  public static TextFile read(Path file, int mostBytes) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(mostBytes + 1);
    }
    Arguments.refuse(
        bytes.length > mostBytes, "the file is larger than %d KiB".formatted(mostBytes >> 10));
    return new TextFile(TextInput.text(bytes).replaceAll("\r\n?", "\n"));
  }

  /** The lines, with a plain space for each kind of space, and without zero-width spaces. */
  public List<String> plainLines() {
    return text.replaceAll("\\p{Zs}", " ").replaceAll("[\\x{feff}\\x{200b}]", "").lines().toList();
  }

  /** A suffix for the message about a wrong line, if the cause may be hard to see; else empty. */
  public static String hint(String line) {
    if (line.strip().startsWith("```")) {
      return " (remove the Markdown code fence)";
    }
    Matcher found = MISLEADING.matcher(line);
    if (!found.find()) {
      return "";
    }
    int character = line.codePointAt(found.start());
    return " (column %d has the character U+%04X, %s)"
        .formatted(
            found.start() + 1, character, Objects.requireNonNull(Character.getName(character)));
  }
}
