package dev.assay.core.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The offset of a remote node's clock, stored in the node's folder to align its logs. */
public final class HostClock {
  /** Holds the milliseconds by which the host's clock was ahead of the harness's. */
  public static final String FILE = "clock-offset";

  private HostClock() {}

  public static void write(Path nodeFolder, long aheadMillis) throws IOException {
    Files.writeString(nodeFolder.resolve(FILE), aheadMillis + "\n");
  }

  /** The offset in milliseconds; 0 for a local node, or if the file is unreadable. */
  public static long aheadMillis(Path nodeFolder) {
    try {
      return Long.parseLong(Files.readString(nodeFolder.resolve(FILE)).strip());
    } catch (IOException | NumberFormatException _) {
      return 0;
    }
  }
}
