package dev.assay.virtual.linux;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds out whether a program or library may contain {@code rdrand} or {@code rdseed}. It looks for
 * their bytes, followed by a use of the carry flag, in which they report success. A false match
 * only costs time.
 */
public final class RandomInstructions {
  private static final int ELF = 0x464c457f;
  private static final int HEADER_BYTES = 64;
  private static final int SEGMENT_BYTES = 56;
  private static final int LOAD = 1;
  private static final int EXECUTABLE = 1;
  private static final int CHUNK_BYTES = 1 << 20;

  /** How far behind the instruction the carry flag may be used. */
  private static final int REACH = 20;

  private static final int MOST_FILES = 10_000;
  private static final Map<List<Object>, Boolean> KNOWN = new ConcurrentHashMap<>();

  private RandomInstructions() {}

  /** False if the file cannot be read, or is no ELF file. */
  public static boolean areIn(String file) {
    try {
      Path path = Path.of(file);
      BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
      List<Object> version = List.of(now.fileKey(), now.lastModifiedTime(), now.size());
      Boolean found = KNOWN.get(version);
      if (found == null) {
        found = now.isRegularFile() && scan(path);
        if (KNOWN.size() >= MOST_FILES) {
          KNOWN.clear();
        }
        KNOWN.put(version, found);
      }
      return found;
    } catch (IOException | InvalidPathException _) {
      return false;
    }
  }

  private static boolean scan(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      ByteBuffer header = Bytes.wrap(read(file, 0, HEADER_BYTES));
      int segments = header.getInt(0) == ELF ? header.getChar(56) : 0;
      for (long at = 0; at < segments; at++) {
        ByteBuffer segment =
            Bytes.wrap(read(file, header.getLong(32) + at * SEGMENT_BYTES, SEGMENT_BYTES));
        boolean code = segment.getInt(0) == LOAD && (segment.getInt(4) & EXECUTABLE) != 0;
        long end = code ? Math.min(file.length(), segment.getLong(8) + segment.getLong(32)) : 0;
        for (long from = segment.getLong(8); from < end; from += CHUNK_BYTES - 2 * REACH) {
          if (areIn(read(file, from, (int) Math.min(CHUNK_BYTES, end - from)))) {
            return true;
          }
        }
      }
      return false;
    }
  }

  private static byte[] read(RandomAccessFile file, long offset, int length) throws IOException {
    byte[] bytes = new byte[length];
    file.seek(offset);
    file.readFully(bytes);
    return bytes;
  }

  private static boolean areIn(byte[] code) {
    for (int at = 1; at < code.length - 1; at++) {
      if (code[at] == (byte) 0xc7 && code[at - 1] == 0x0f && (code[at + 1] & 0xf0) == 0xf0) {
        for (int next = at + 2; next < Math.min(code.length - 1, at + REACH); next++) {
          if (usesCarry(code[next] & 0xff, code[next + 1] & 0xff)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** A jump, a move or a set on the carry flag, or {@code adc} or {@code sbb}. */
  private static boolean usesCarry(int first, int second) {
    return (first & 0xfe) == 0x72
        || (first == 0x0f && List.of(0x42, 0x82, 0x92).contains(second & 0xfe))
        || (first == 0x83 && (second & 0xf0) == 0xd0)
        || ((first == 0x11 || first == 0x19) && second >= 0xc0);
  }
}
