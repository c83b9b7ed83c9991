package dev.assay.virtual.linux;

import dev.assay.cluster.linux.ElfFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import net.fornwall.jelf.ElfSegment;

/**
 * Finds out whether a program or library may contain {@code rdrand} or {@code rdseed}. It looks for
 * their bytes, followed by a use of the carry flag, in which they report success. A false match
 * only costs time.
 */
public final class RandomInstructions {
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
    List<ElfSegment> segments =
        ElfFiles.read(path, elf -> elf.segmentsOfType(ElfSegment.PT_LOAD)).orElse(List.of());
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      for (ElfSegment each : segments) {
        long end = each.isExecutable() ? Math.min(file.length(), each.p_offset + each.p_filesz) : 0;
        for (long from = each.p_offset; from < end; from += CHUNK_BYTES - 2 * REACH) {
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
