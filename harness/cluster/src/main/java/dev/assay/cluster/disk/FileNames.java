package dev.assay.cluster.disk;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Converts the names of files, which are bytes, to text and back without loss. A byte that is not
 * part of a UTF-8 character becomes a character of Unicode's private use area.
 */
public final class FileNames {
  /** The byte b is written as this plus b. */
  private static final char ESCAPE = 0xf700;

  private static final int FIRST_NON_ASCII = 0x80;

  private FileNames() {}

  private static boolean isEscape(int letter) {
    return letter >= ESCAPE + FIRST_NON_ASCII && letter <= ESCAPE + 0xff;
  }

  private static boolean isAscii(String text) {
    for (int at = 0; at < text.length(); at++) {
      if (text.charAt(at) >= FIRST_NON_ASCII) {
        return false;
      }
    }
    return true;
  }

  public static String text(byte[] name) {
    String plain = new String(name, StandardCharsets.UTF_8);
    if (isAscii(plain)) {
      return plain;
    }
    // A name that has one of the escapes itself is escaped as a whole.
    boolean whole = plain.chars().anyMatch(FileNames::isEscape);
    CharsetDecoder decoder =
        (whole ? StandardCharsets.US_ASCII : StandardCharsets.UTF_8).newDecoder();
    ByteBuffer in = ByteBuffer.wrap(name);
    CharBuffer out = CharBuffer.allocate(name.length);
    while (decoder.decode(in, out, true).isError()) {
      out.put((char) (ESCAPE + Byte.toUnsignedInt(in.get())));
    }
    return out.flip().toString();
  }

  public static byte[] bytes(String name) {
    if (isAscii(name)) {
      return name.getBytes(StandardCharsets.US_ASCII);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int letter : name.codePoints().toArray()) {
      if (isEscape(letter)) {
        bytes.write(letter - ESCAPE);
      } else {
        bytes.writeBytes(Character.toString(letter).getBytes(StandardCharsets.UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  /** Only a URI carries arbitrary bytes into a path, whatever the locale. */
  public static Path resolve(Path folder, String relative) {
    if (isAscii(relative)) {
      return folder.resolve(relative);
    }
    String escaped = HexFormat.of().withPrefix("%").formatHex(bytes(relative));
    Path absolute = Path.of(URI.create("file:///" + escaped.replace("%2f", "/")));
    return folder.resolve(absolute.subpath(0, absolute.getNameCount()));
  }

  /** The text of an absolute path. */
  public static String of(Path path) {
    if (isAscii(path.toString())) {
      return path.toString();
    }
    String escaped = path.toUri().getRawPath().replaceFirst("/$", "");
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int at = 0; at < escaped.length(); ) {
      boolean coded = escaped.charAt(at) == '%';
      bytes.write(coded ? HexFormat.fromHexDigits(escaped, at + 1, at + 3) : escaped.charAt(at));
      at += coded ? 3 : 1;
    }
    return text(bytes.toByteArray());
  }
}
