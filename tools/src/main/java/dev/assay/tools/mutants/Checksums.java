package dev.assay.tools.mutants;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** SHA-256 hashes in hexadecimal. */
final class Checksums {
  private Checksums() {}

  static String of(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Eight digits, which suffice to notice a change. */
  static String brief(List<String> parts) {
    return of(String.join("\0", parts).getBytes(StandardCharsets.UTF_8)).substring(0, 8);
  }
}
