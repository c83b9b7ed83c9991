package dev.assay.core.spi;

import java.util.Map;
import java.util.Set;

/**
 * Restricts a node's environment, so that it depends only on its own configuration. Servers read
 * variables ({@code ETCD_CONFIG_FILE}, {@code JDK_JAVA_OPTIONS}, proxies, {@code LD_PRELOAD}) that
 * could lead them to the user's settings and data. These cannot all be listed, so this is an
 * allowlist.
 */
public final class CleanEnvironment {
  private static final Set<String> PASSED =
      Set.of(
          // Launchers and servers that are scripts need these to find their programs.
          "PATH",
          "HOME",
          // A program in a non-standard location needs this to find its libraries.
          "LD_LIBRARY_PATH",
          // Java cannot open a folder whose name is outside the locale's character set.
          "LANG",
          "LC_ALL",
          "LC_CTYPE",
          // Server logs use the user's time zone.
          "TZ",
          // The default temporary folder may be full or not writable.
          "TMPDIR");

  private CleanEnvironment() {}

  /** Removes all other variables from a {@link ProcessBuilder#environment}. */
  public static void clean(Map<String, String> environment) {
    environment.keySet().retainAll(PASSED);
  }
}
