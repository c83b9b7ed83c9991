package dev.assay.history.formats;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.io.input.ProxyReader;
import org.apache.commons.io.input.ReaderInputStream;

/**
 * Decodes the text files that users supply. Text is UTF-8 unless a byte order mark names another
 * encoding. Anything else is a {@link CharConversionException}; the caller adds the file's name.
 */
public final class TextInput {
  private static final String ADVICE = "; save the file as UTF-8";

  /** The bytes after the byte order mark. */
  private final InputStream bytes;

  private final Charset charset;

  private TextInput(InputStream in) throws IOException {
    BOMInputStream marked =
        BOMInputStream.builder()
            .setInputStream(in)
            .setByteOrderMarks(
                ByteOrderMark.UTF_8,
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE,
                ByteOrderMark.UTF_32LE,
                ByteOrderMark.UTF_32BE)
            .get();
    charset =
        marked.hasBOM() ? Charset.forName(marked.getBOMCharsetName()) : StandardCharsets.UTF_8;
    bytes = new BufferedInputStream(marked);
    bytes.mark(2);
    int first = bytes.read();
    int second = bytes.read();
    bytes.reset();
    // Zero bytes are valid UTF-8, so no decoder would report this case.
    if (!marked.hasBOM() && (first == 0 || second == 0)) {
      throw new CharConversionException(
          "the text has zero bytes, like UTF-16 without a byte order mark" + ADVICE);
    }
  }

  /** Decodes a whole file; the exception names the line of an invalid byte. */
  public static String text(byte[] file) throws IOException {
    TextInput input = new TextInput(new ByteArrayInputStream(file));
    ByteBuffer content = ByteBuffer.wrap(input.bytes.readAllBytes());
    try {
      return input.charset.newDecoder().decode(content).toString();
    } catch (CharacterCodingException _) {
      long line = (input.charset.decode(content.flip()) + "?").lines().count();
      throw new CharConversionException("line %d: %s".formatted(line, invalid(input.charset)));
    }
  }

  /**
   * The text as UTF-8 without a byte order mark, in a stream that supports marks. UTF-8 passes
   * through unchecked, since its parser decodes it. A read returns the text that has arrived, so
   * the input may still be growing.
   */
  public static InputStream utf8(InputStream in) throws IOException {
    TextInput input = new TextInput(in);
    if (input.charset.equals(StandardCharsets.UTF_8)) {
      return input.bytes;
    }
    InputStream encoded =
        ReaderInputStream.builder()
            .setReader(characters(input.bytes, input.charset))
            .setCharset(StandardCharsets.UTF_8)
            .get();
    return new BufferedInputStream(
        new ProxyInputStream(encoded) {
          @Override
          public int read(byte[] target, int offset, int length) throws IOException {
            return super.read(target, offset, Math.min(length, Math.max(1, available())));
          }
        });
  }

  /** Decodes a stream from {@link #utf8}. */
  static Reader characters(InputStream utf8) {
    return characters(utf8, StandardCharsets.UTF_8);
  }

  private static Reader characters(InputStream in, Charset charset) {
    return new ProxyReader(new InputStreamReader(in, charset.newDecoder())) {
      @Override
      protected void handleIOException(IOException e) throws IOException {
        throw e instanceof CharacterCodingException
            ? new CharConversionException(invalid(charset))
            : e;
      }
    };
  }

  private static String invalid(Charset charset) {
    return "the text is not valid " + charset + ADVICE;
  }
}
