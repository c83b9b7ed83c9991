package dev.assay.cluster.bounds;

import dev.assay.core.proc.KernelText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** Measures the memory that the kernel cannot drop: anonymous, shared and swapped pages. */
final class MemoryUse {
  private MemoryUse() {}

  /** A cheap upper bound, which counts a shared page once for each process. */
  static long atMost(List<Census.Member> members) {
    return members.stream().mapToLong(MemoryUse::atMost).sum();
  }

  /** Counts a shared page once in all. Slow, since the kernel walks the page tables. */
  static long exactly(List<Census.Member> members) {
    return members.stream().mapToLong(MemoryUse::exactly).sum();
  }

  private static long atMost(Census.Member member) {
    return member.process().dead()
        ? 0
        : sum(file(member, "status"), "RssAnon", "RssShmem", "VmSwap").orElse(0);
  }

  /** Old kernels lack the details, and those of another user's process are not readable. */
  private static long exactly(Census.Member member) {
    Path details = file(member, "smaps_rollup");
    return sum(details, "Pss_Anon", "Pss_Shmem", "SwapPss")
        .orElseGet(() -> Math.min(atMost(member), sum(details, "Pss").orElse(Long.MAX_VALUE)));
  }

  private static Path file(Census.Member member, String name) {
    return Path.of("/proc", Long.toString(member.process().pid()), name);
  }

  /** The bytes in these lines of the form {@code Name: 12 kB}; empty if one is missing. */
  private static OptionalLong sum(Path file, String... names) {
    try {
      String text = "\n" + KernelText.read(file);
      long kibibytes = 0;
      for (String name : names) {
        int line = text.indexOf("\n" + name + ":");
        if (line < 0) {
          return OptionalLong.empty();
        }
        int start = line + name.length() + 2;
        kibibytes += Long.parseLong(text.substring(start, text.indexOf("kB", start)).strip());
      }
      return OptionalLong.of(kibibytes << 10);
    } catch (IOException _) {
      return OptionalLong.empty();
    }
  }
}
