package dev.assay.report.cause;

import dev.assay.core.run.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Makes bytes legible without a schema. Text stays text, and zlib is inflated. In binary data, what
 * parses as MessagePack or Protocol Buffers is shown as fields; that is a guess. The rest is
 * hexadecimal, with a dot for each run of zeros. All bytes are strings, one character for each.
 */
public final class Payload {
  private static final int LONGEST = 500;
  private static final int LEAST_WORD = 4;
  private static final int MOST_INFLATED = 256 << 10;

  /** Compressed data may follow a header of this size. */
  private static final int LONGEST_HEADER = 16;

  /** A part of the bytes as text, and where it ends. */
  record Parsed(String text, int end) {}

  private Payload() {}

  static String text(String bytes) {
    Optional<String> inflated = inflated(bytes);
    String text = inflated.map(plain -> "zlib: " + plain(plain)).orElseGet(() -> plain(bytes));
    return text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
  }

  /** Applies a mask to the bytes, and drops them if it would change their inflated content. */
  public static String masked(String bytes, UnaryOperator<String> mask) {
    boolean hides = inflated(bytes).filter(plain -> !mask.apply(plain).equals(plain)).isPresent();
    return hides ? Secrets.MASK : mask.apply(bytes);
  }

  /** The content of the zlib stream near the start, if there is one. */
  static Optional<String> inflated(String bytes) {
    for (int at = 0; at + 8 < bytes.length() && at <= LONGEST_HEADER; at++) {
      if (bytes.charAt(at) == 0x78 && (0x7800 + bytes.charAt(at + 1)) % 31 == 0) {
        try (Inflater zlib = new Inflater()) {
          zlib.setInput(bytes.substring(at).getBytes(StandardCharsets.ISO_8859_1));
          byte[] plain = new byte[Math.min(MOST_INFLATED, 50 * bytes.length())];
          int count = zlib.inflate(plain);
          if (zlib.finished() || count > bytes.length()) {
            return Optional.of(
                new String(Arrays.copyOf(plain, count), StandardCharsets.ISO_8859_1));
          }
        } catch (DataFormatException _) {
          // It only began like one.
        }
      }
    }
    return Optional.empty();
  }

  private static String plain(String bytes) {
    String head = bytes.substring(0, Math.min(bytes.length(), 2 * LONGEST));
    String text = new String(head.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    if (text.chars()
        .allMatch(each -> (each >= ' ' && each != 0xfffd) || "\r\n\t".indexOf(each) >= 0)) {
      return text.strip()
          .replace("\r\n", "\n")
          .replace("\n", " ↵ ")
          .replace('\r', ' ')
          .replace('\t', ' ');
    }
    StringBuilder out = new StringBuilder();
    for (int at = 0; at < bytes.length() && out.length() <= LONGEST; ) {
      Parsed next = next(bytes, at);
      out.append(out.isEmpty() ? "" : " ").append(next.text);
      at = next.end;
    }
    return out.toString();
  }

  private static Parsed next(String bytes, int at) {
    int zeros = at;
    while (zeros < bytes.length() && bytes.charAt(zeros) == 0) {
      zeros++;
    }
    if (zeros - at > 1) {
      return new Parsed("·", zeros);
    }
    int word = at;
    while (word < bytes.length() && isPrintable(bytes.charAt(word))) {
      word++;
    }
    return word - at >= LEAST_WORD
        ? new Parsed('"' + bytes.substring(at, word) + '"', word)
        : MessagePack.map(bytes, at)
            .or(() -> Protobuf.message(bytes, at))
            .orElse(new Parsed(HexFormat.of().toHexDigits((byte) bytes.charAt(at)), at + 1));
  }

  static boolean isPrintable(int each) {
    return each >= ' ' && each < 0x7f;
  }

  /** A string field of either encoding. */
  static String field(String bytes) {
    return bytes.chars().allMatch(Payload::isPrintable)
        ? '"' + bytes + '"'
        : "<" + plain(bytes) + ">";
  }
}
