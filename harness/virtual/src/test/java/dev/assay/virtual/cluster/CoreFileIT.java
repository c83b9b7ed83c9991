package dev.assay.virtual.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("runs")
final class CoreFileIT {
  /** Two threads sleep with a number of their own in all of a 256-bit register. */
  private static final String SOURCE =
      """
      #include <pthread.h>

      static void *hold(void *number) {
        float value = (long) number;
        __asm__ volatile("vbroadcastss %0, %%ymm7; 1: mov $34, %%eax; syscall; jmp 1b"
                         : : "m"(value) : "rax", "rcx", "r11");
        return 0;
      }

      int main(void) {
        pthread_t other;
        pthread_create(&other, 0, hold, (void *) 22);
        hold((void *) 11);
      }
      """;

  @TempDir private Path folder;

  @Test
  void gdbListsEachThreadOnceWithItsOwnIdAndVectorRegisters() throws Exception {
    Hosting.assumeItWorks();
    assumeTrue(Program.isThere("gcc") && Program.isThere("gdb"), "it needs gcc and gdb");
    assumeTrue(Files.readString(Path.of("/proc/cpuinfo")).contains(" avx "), "it needs AVX");
    String program = folder.resolve("hold").toString();
    var _ = Program.run(SOURCE, List.of("gcc", "-pthread", "-o", program, "-xc", "-"));
    Hosting hosting = new Hosting(folder);
    hosting.cores = folder;
    int pid = Integer.parseInt(hosting.run(program + " & echo $!; sleep 1").output().strip());

    String command = "thread apply all -ascending -q print $ymm7.v8_float[7]";
    String core = folder.resolve("core." + pid).toString();
    List<String> lines =
        Program.run(
                "",
                List.of(
                    "gdb", "-nx", "-batch", "-ex", "info threads", "-ex", command, program, core))
            .lines()
            .toList();
    assertThat(lines)
        .filteredOn(line -> line.matches("[* ] \\d+ .*"))
        .satisfiesExactly(
            first -> assertThat(first).contains("LWP " + pid, "hold ()"),
            second -> assertThat(second).containsPattern("LWP \\d{1,2}\\b.*hold \\(\\)"));
    assertThat(lines).endsWith("$1 = 11", "$2 = 22");
  }
}
