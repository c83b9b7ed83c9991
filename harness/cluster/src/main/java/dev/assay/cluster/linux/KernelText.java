package dev.assay.cluster.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads {@code /proc} files, replacing invalid UTF-8. The kernel ignores character sets: it cuts a
 * process name after 15 bytes, even within a character, and a file name may not be text at all.
 */
public final class KernelText {
  private KernelText() {}

  public static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  public static List<String> lines(Path file) throws IOException {
    return read(file).lines().toList();
  }
}
