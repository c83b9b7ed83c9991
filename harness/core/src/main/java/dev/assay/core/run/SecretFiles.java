package dev.assay.core.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.BitSet;

/** Finds and masks secrets in files that other programs have written, which may be large. */
public final class SecretFiles {
  static final int CHUNK_BYTES = 1 << 20;

  /** A larger file is not searched, and counts as holding a secret. */
  private static final long MOST_SEARCHED = 1L << 30;

  private SecretFiles() {}

  private interface Chunks {
    /** Gets one character for each byte, and the positions of secrets. Returns false to stop. */
    boolean accept(String bytes, BitSet found) throws IOException;
  }

  /** Whether a regular file holds a secret, or cannot be searched. */
  public static boolean mayHold(Path file, SecretMask mask) {
    try {
      return Files.size(file) > MOST_SEARCHED || !read(file, mask, (_, found) -> found.isEmpty());
    } catch (IOException _) {
      return true;
    }
  }

  /**
   * Overwrites the secrets in a log. Each mask has the length of its secret, because other files
   * refer to offsets in the log. The file is replaced, so that no other link to it changes.
   */
  public static void mask(Path log, SecretMask mask) throws IOException {
    if (!Files.isRegularFile(log, NOFOLLOW_LINKS) || !mayHold(log, mask)) {
      return;
    }
    Path next = log.resolveSibling("." + log.getFileName() + ".part");
    Files.deleteIfExists(next);
    try {
      try (OutputStream out = Files.newOutputStream(Files.createFile(next), NOFOLLOW_LINKS)) {
        var _ =
            read(
                log,
                mask,
                (bytes, found) -> {
                  out.write(
                      SecretMask.replaced(bytes, found, SecretFiles::ofLength)
                          .getBytes(ISO_8859_1));
                  return true;
                });
      }
      Files.move(next, log, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  private static String ofLength(int length) {
    String word = length < Secrets.MASK.length() ? "" : Secrets.MASK;
    return word + "*".repeat(length - word.length());
  }

  /** Searches each chunk with the bytes around it. Returns false if it was stopped. */
  private static boolean read(Path file, SecretMask mask, Chunks chunks) throws IOException {
    int margin = mask.longest() + 1;
    int size = Math.max(CHUNK_BYTES, margin);
    try (InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
      String before = "";
      String chunk = new String(in.readNBytes(size), ISO_8859_1);
      while (!chunk.isEmpty()) {
        String next = new String(in.readNBytes(size), ISO_8859_1);
        BitSet found =
            mask.find(before + chunk + next.substring(0, Math.min(margin, next.length())));
        if (!chunks.accept(chunk, found.get(before.length(), before.length() + chunk.length()))) {
          return false;
        }
        before = chunk.substring(Math.max(0, chunk.length() - margin));
        chunk = next;
      }
      return true;
    }
  }
}
