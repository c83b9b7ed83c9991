package dev.assay.core.proc;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Reads {@code /proc} files, replacing invalid UTF-8. The kernel ignores character sets: it cuts a
 * process name after 15 bytes, even within a character, and a file name may not be text at all.
 */
public final class KernelText {
  private KernelText() {}

  public static String read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      // The kernel reports no size, so readAllBytes would spend several system calls in vain.
      byte[] bytes = new byte[1024];
      int length = in.readNBytes(bytes, 0, bytes.length);
      while (length == bytes.length) {
        bytes = Arrays.copyOf(bytes, 4 * length);
        length += in.readNBytes(bytes, length, bytes.length - length);
      }
      return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }
  }

  public static List<String> lines(Path file) throws IOException {
    return read(file).lines().toList();
  }
}
