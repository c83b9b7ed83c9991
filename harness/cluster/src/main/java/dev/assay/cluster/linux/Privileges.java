package dev.assay.cluster.linux;

import dev.assay.core.proc.KernelText;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;

/** The capabilities of this process. */
public final class Privileges {
  /** The options of {@code setpriv} that pass on the capabilities for injecting faults. */
  public static final List<String> GRANT = options("+");

  /** The reverse. It names each one, since {@code -all} fails before util-linux 2.37. */
  public static final List<String> DROP = options("-");

  private static final int CAP_SYS_ADMIN = 21;

  private Privileges() {}

  private static List<String> options(String sign) {
    String names = "+net_admin,+net_raw,+sys_admin,+dac_override,+setpcap".replace("+", sign);
    return List.of(
        "--inh-caps=" + names,
        "--ambient-caps=" + names,
        "--securebits=" + sign + "no_setuid_fixup");
  }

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
