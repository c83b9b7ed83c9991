package dev.assay.checker.formats;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes text for the readers of all text formats to UTF-8 with line feeds. The input may be
 * UTF-8 or UTF-16, with or without a byte order mark, and with any line endings.
 */
final class TextInput {
  private TextInput() {}

  /**
   * Returns the text as UTF-8 without a byte order mark: {@code in} itself if it needs no
   * conversion. {@code start} holds its first bytes. Both streams support marks.
   */
  static InputStream utf8(InputStream in, byte[] start) throws IOException {
    if (begins(start, 0xef, 0xbb, 0xbf)) {
      in.skipNBytes(3);
    }
    Charset wide = wide(start);
    InputStream text =
        wide == null
            ? in
            : new BufferedInputStream(new Encoded(new InputStreamReader(in, wide)), 1 << 16);
    return oldLineEnds(start) ? new BufferedInputStream(new LineFeeds(text)) : text;
  }

  private static boolean begins(byte[] start, int... bytes) {
    for (int at = 0; at < bytes.length; at++) {
      if (start.length <= at || (start[at] & 0xff) != bytes[at]) {
        return false;
      }
    }
    return true;
  }

  /** Detects UTF-16 by its byte order mark or by zero bytes at the start; otherwise null. */
  private static @Nullable Charset wide(byte[] start) {
    if (begins(start, 0xff, 0xfe) || begins(start, 0xfe, 0xff)) {
      return StandardCharsets.UTF_16;
    }
    if (start.length < 2 || (start[0] == 0) == (start[1] == 0)) {
      return null;
    }
    return start[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
  }

  /** Whether lines end with a carriage return alone. */
  private static boolean oldLineEnds(byte[] start) {
    boolean returned = false;
    for (byte each : start) {
      if (each == '\n') {
        return false;
      }
      returned |= each == '\r';
    }
    return returned;
  }

  /** Decodes UTF-8, and invalid bytes as Latin-1 so that different texts stay different. */
  static Reader characters(InputStream utf8) {
    return new Lenient(utf8);
  }

  private static final class Lenient extends Reader {
    private final InputStream in;
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private final ByteBuffer bytes = ByteBuffer.allocate(1 << 14).flip();
    private final CharBuffer decoded = CharBuffer.allocate(1 << 14).flip();
    private boolean ended;

    Lenient(InputStream in) {
      this.in = in;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      while (!decoded.hasRemaining()) {
        if (ended && !bytes.hasRemaining()) {
          return -1;
        }
        decode();
      }
      int count = Math.min(length, decoded.remaining());
      decoded.get(buffer, offset, count);
      return count;
    }

    private void decode() throws IOException {
      decoded.clear();
      CoderResult result = decoder.decode(bytes, decoded, ended);
      if (result.isError() && decoded.position() == 0) {
        for (int left = result.length(); left > 0; left--) {
          decoded.put((char) (bytes.get() & 0xff));
        }
        decoder.reset();
      } else if (result.isUnderflow() && decoded.position() == 0 && !ended) {
        fill();
      }
      decoded.flip();
    }

    private void fill() throws IOException {
      bytes.compact();
      int read = in.read(bytes.array(), bytes.position(), bytes.remaining());
      ended = read < 0;
      bytes.position(bytes.position() + Math.max(read, 0)).flip();
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }

  /** Encodes characters as UTF-8. */
  private static final class Encoded extends InputStream {
    private final Reader characters;
    private final char[] buffer = new char[1 << 13];
    private byte[] bytes = {};
    private int at;

    /** A high surrogate whose low surrogate is still to come; 0 if there is none. */
    private char half;

    Encoded(Reader characters) {
      this.characters = characters;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      while (at == bytes.length) {
        int from = half == 0 ? 0 : 1;
        buffer[0] = half;
        int read = characters.read(buffer, from, buffer.length - from);
        if (read < 0) {
          return -1;
        }
        int end = from + read;
        half = Character.isHighSurrogate(buffer[end - 1]) ? buffer[end - 1] : 0;
        String text = new String(buffer, 0, half == 0 ? end : end - 1);
        bytes = text.getBytes(StandardCharsets.UTF_8);
        at = 0;
      }
      int count = Math.min(length, bytes.length - at);
      System.arraycopy(bytes, at, target, offset, count);
      at += count;
      return count;
    }
  }

  /** Replaces carriage returns by line feeds. */
  private static final class LineFeeds extends InputStream {
    private final InputStream in;

    LineFeeds(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      int unit = in.read();
      return unit == '\r' ? '\n' : unit;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      int count = in.read(target, offset, length);
      for (int at = offset; at < offset + count; at++) {
        target[at] = target[at] == '\r' ? (byte) '\n' : target[at];
      }
      return count;
    }
  }
}
