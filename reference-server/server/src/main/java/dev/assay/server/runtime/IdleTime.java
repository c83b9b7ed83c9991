package dev.assay.server.runtime;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.StringTokenizer;

/** Measures how much of the time the machine's cores are idle or wait for a disk. */
final class IdleTime {
  private static final int FIRST_LINE_BYTES = 256;

  private final byte[] buffer = new byte[FIRST_LINE_BYTES];
  private final File times;
  private long idleTicks;
  private long allTicks;

  /** {@code times} is Linux's {@code /proc/stat}. */
  IdleTime(Path times) {
    this.times = times.toFile();
  }

  /** The idle share since the last call, from 0 to 1; 1 if it is unknown. */
  double share() {
    try (var in = new FileInputStream(times)) {
      String start = new String(buffer, 0, Math.max(0, in.read(buffer)), StandardCharsets.US_ASCII);
      // Columns: cpu, user, nice, system, idle, iowait, irq, softirq, steal.
      StringTokenizer words = new StringTokenizer(start);
      long idle = -idleTicks;
      long all = -allTicks;
      for (int column = 0; column <= 8 && words.hasMoreTokens(); column++) {
        String word = words.nextToken();
        long ticks = column == 0 ? 0 : Long.parseLong(word);
        idle += column == 4 || column == 5 ? ticks : 0;
        all += ticks;
      }
      idleTicks += idle;
      allTicks += all;
      return all > 0 ? Math.clamp((double) idle / all, 0, 1) : 1;
    } catch (IOException | NumberFormatException _) {
      return 1;
    }
  }
}
