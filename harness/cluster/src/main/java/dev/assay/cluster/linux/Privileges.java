package dev.assay.cluster.linux;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;

/** The capabilities of this process. */
public final class Privileges {
  private static final int CAP_SYS_ADMIN = 21;

  private Privileges() {}

  /** Whether it has {@code CAP_SYS_ADMIN}, which mounting needs. */
  public static boolean admin() {
    try {
      return KernelText.lines(Path.of("/proc/self/status")).stream()
          .filter(line -> line.startsWith("CapEff:"))
          .map(line -> new BigInteger(line.substring("CapEff:".length()).strip(), 16))
          .anyMatch(bits -> bits.testBit(CAP_SYS_ADMIN));
    } catch (IOException _) {
      return false;
    }
  }
}
