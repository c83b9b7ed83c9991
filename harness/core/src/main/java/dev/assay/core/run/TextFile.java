package dev.assay.core.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A small text file that a user wrote: UTF-8, UTF-16 or UTF-32, with or without a byte order mark,
 * and with any line endings. Bytes of another encoding are harmless in comments, so the parser
 * calls {@link #requireDecoded} on the parts that it uses.
 *
 * @param text the content, with line feeds and without a byte order mark
 * @param lossy whether some bytes were invalid in the charset, and were replaced
 */
public record TextFile(String text, Charset charset, boolean lossy) {
  private static final String BYTE_ORDER_MARK = Character.toString(0xfeff);
  private static final int REPLACEMENT = 0xfffd;

  /** Invisible characters, typographic dashes and quotes, and full-width forms of ASCII. */
  private static final Pattern MISLEADING =
      Pattern.compile("[[\\p{Z}\\p{Cc}\\p{Cf}\\x{2010}-\\x{201f}\\x{ff01}-\\x{ff5e}]&&[^ \t]]");

  /** Text that is already decoded. */
  public static TextFile of(String text) {
    return new TextFile(text, StandardCharsets.UTF_8, false);
  }

  /** Throws {@link IllegalArgumentException} if the file is larger than the limit. */
  public static TextFile read(Path file, int mostBytes) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(mostBytes + 1);
    }
    Arguments.refuse(
        bytes.length > mostBytes, "the file is larger than %d KiB".formatted(mostBytes >> 10));
    Charset charset = charset(HexFormat.of().formatHex(bytes, 0, Math.min(4, bytes.length)));
    String text = new String(bytes, charset);
    boolean lossy = text.indexOf(REPLACEMENT) >= 0 && !Arrays.equals(text.getBytes(charset), bytes);
    text = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    return new TextFile(text.replaceAll("\r\n?", "\n"), charset, lossy);
  }

  /** Decides by the byte order mark, or else by the zero bytes of a first ASCII character. */
  private static Charset charset(String hex) {
    if (hex.matches("0000(feff|00..)")) {
      return StandardCharsets.UTF_32BE;
    } else if (hex.matches("(fffe|..00)0000")) {
      return StandardCharsets.UTF_32LE;
    } else if (hex.matches("(feff|00..).*")) {
      return StandardCharsets.UTF_16BE;
    }
    return hex.matches("(fffe|..00).*") ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
  }

  /** The lines, with a plain space for each kind of space, and without zero-width spaces. */
  public List<String> plainLines() {
    return text.replaceAll("\\p{Zs}", " ").replaceAll("[\\x{feff}\\x{200b}]", "").lines().toList();
  }

  /** Throws {@link IllegalArgumentException} if this part of the text had invalid bytes. */
  public void requireDecoded(String part) {
    if (lossy && part.indexOf(REPLACEMENT) >= 0) {
      throw new IllegalArgumentException(
          "the text is not valid %s; save the file in the encoding UTF-8".formatted(charset));
    }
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
