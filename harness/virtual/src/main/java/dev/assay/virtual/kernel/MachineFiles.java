package dev.assay.virtual.kernel;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The files of {@code /proc} that describe a guest as a whole. */
final class MachineFiles {
  /** Every file is shown on the device 0:1, so there is one mount for all of them. */
  static final String MOUNT_INFO =
      """
      1 1 0:1 / / rw,relatime - ext4 /dev/vda rw
      2 1 0:2 / /proc rw,nosuid,nodev,noexec - proc proc rw
      3 1 0:3 / /sys ro,nosuid,nodev,noexec - sysfs sysfs ro
      """;

  private static final String MOUNTS =
      """
      /dev/vda / ext4 rw,relatime 0 0
      proc /proc proc rw,nosuid,nodev,noexec 0 0
      sysfs /sys sysfs ro,nosuid,nodev,noexec 0 0
      """;

  /** The flags are those that every x86-64 processor has. */
  private static final String PROCESSOR =
      """
      processor\t: 0
      vendor_id\t: Virtual
      model name\t: Virtual processor
      cpu MHz\t\t: 1000.000
      physical id\t: 0
      siblings\t: 1
      core id\t\t: 0
      cpu cores\t: 1
      flags\t\t: fpu tsc cx8 cmov mmx fxsr sse sse2 lm constant_tsc nonstop_tsc

      """;

  private MachineFiles() {}

  /** {@code name} is relative to {@code /proc}. Null if the file is not generated. */
  static @Nullable String read(Guest guest, String name) {
    return switch (name) {
      case "cpuinfo" -> PROCESSOR;
      case "meminfo" -> memory();
      case "stat" -> statistics(guest);
      case "uptime" -> uptime(guest);
      case "loadavg" -> "0.00 0.00 0.00 1/%s 2\n".formatted(guest.threads.size());
      case "mounts" -> MOUNTS;
      case "filesystems" -> "nodev\tsysfs\nnodev\tproc\nnodev\ttmpfs\n\text4\n";
      case "swaps" -> "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n";
      case "partitions" -> "major minor  #blocks  name\n\n";
      case "diskstats" -> "";
      case "cmdline" -> "root=/dev/vda\n";
      case "version" -> "Linux version " + MachineCalls.RELEASE + " (assay@assay) (gcc) #1\n";
      case "sys/kernel/osrelease" -> MachineCalls.RELEASE + "\n";
      case "sys/kernel/hostname" -> guest.name + "\n";
      case "sys/kernel/random/boot_id" -> uuid(guest.bootId());
      case "sys/kernel/random/uuid" -> uuid(guest.randomBytes(16));
      case "sys/kernel/random/entropy_avail", "sys/kernel/random/poolsize" -> "256\n";
      case "sys/fs/file-nr" -> "1024\t0\t1048576\n";
      case "sys/fs/aio-nr" -> "0\n";
      default -> name.startsWith("net/") ? NetworkFiles.read(guest, name) : null;
    };
  }

  private static String uuid(byte[] random) {
    ByteBuffer bytes = ByteBuffer.wrap(random);
    // Version 4, variant 1.
    return new UUID((bytes.getLong() & ~0xf000L) | 0x4000, (bytes.getLong() >>> 2) | Long.MIN_VALUE)
        + "\n";
  }

  private static String memory() {
    StringBuilder text = new StringBuilder();
    String zeros =
        "Buffers Cached SwapCached Active Inactive SwapTotal SwapFree Dirty Writeback AnonPages"
            + " Mapped Shmem Slab SReclaimable Committed_AS";
    line(text, "MemTotal", MachineCalls.MEMORY_BYTES);
    line(text, "MemFree", MachineCalls.FREE_BYTES);
    line(text, "MemAvailable", MachineCalls.FREE_BYTES);
    for (String name : zeros.split(" ", -1)) {
      line(text, name, 0);
    }
    line(text, "CommitLimit", MachineCalls.MEMORY_BYTES);
    text.append("HugePages_Total:       0\nHugePages_Free:        0\n");
    line(text, "Hugepagesize", 2 << 20);
    return text.toString();
  }

  static void line(StringBuilder text, String name, long bytes) {
    text.append(String.format(Locale.ROOT, "%-16s%8d kB\n", name + ":", bytes >> 10));
  }

  private static String uptime(Guest guest) {
    long now = guest.clock.now(false);
    return String.format(Locale.ROOT, "%.2f %.2f\n", now / 1e9, (now - guest.busyNanos) / 1e9);
  }

  private static String statistics(Guest guest) {
    long now = guest.clock.now(false);
    String ticks =
        "%s 0 0 %s 0 0 0 0 0 0\n"
            .formatted(
                guest.busyNanos / MachineCalls.TICK_NANOS,
                (now - guest.busyNanos) / MachineCalls.TICK_NANOS);
    return """
    cpu  %scpu0 %sintr 0
    ctxt 0
    btime %s
    processes %s
    procs_running 1
    procs_blocked 0
    """
        .formatted(ticks, ticks, (guest.clock.now(true) - now) / Call.SECOND, guest.threads.size());
  }
}
