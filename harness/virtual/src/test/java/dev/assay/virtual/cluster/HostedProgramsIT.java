package dev.assay.virtual.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.core.proc.ProcessTree;
import dev.assay.virtual.kernel.Gaps;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the virtual hosting promises about any program. */
@Tag("runs")
class HostedProgramsIT {
  /** Threads that race, and all that could tell two runs apart. */
  private static final String RACE =
      """
      exec python3 -c '
      import os, random, threading, time
      order = []
      def work(name):
          for _ in range(50):
              os.close(os.open(name + str(random.randrange(9)), os.O_CREAT))
              order.append(name)
      all = [threading.Thread(target=work, args=name) for name in "abc"]
      for each in all: each.start()
      for each in all: each.join()
      print("".join(order), os.urandom(4), time.time(), os.getpid(), id(order), hash("a"))
      print(os.listdir(), os.stat(os.listdir()[0]), os.getcwd(), os.statvfs("."), os.uname())'
      """;

  static {
    System.setProperty("assay.spinSeconds", "2");
  }

  @TempDir Path folder;

  @BeforeEach
  void needsNamespaces() {
    Hosting.assumeItWorks();
  }

  private Hosting.Result python(String code) throws IOException {
    return new Hosting(folder).run("exec python3 -c '" + code + "'");
  }

  @Test
  void aSeedRepeatsThreadsRandomnessAndFileMetadata() throws IOException {
    Hosting hosting = new Hosting(folder);
    Hosting.Result first = hosting.run(RACE);
    hosting.expected = first.fingerprint().trail();
    Hosting.Result second = hosting.run(RACE);
    assertThat(first.status()).as(first.output()).isZero();
    assertThat(second.output()).isEqualTo(first.output());
    assertThat(second.fingerprint().hash()).isEqualTo(first.fingerprint().hash());
    assertThat(second.fingerprint().difference()).isEmpty();

    hosting.seed = 2;
    Hosting.Result other = hosting.run(RACE);
    assertThat(other.output().split(" ", 2)[0]).isNotEqualTo(first.output().split(" ", 2)[0]);
    assertThat(other.fingerprint().hash()).isNotEqualTo(first.fingerprint().hash());
  }

  @Test
  void aReplayNamesTheFirstCallThatDiffers() throws IOException {
    Hosting hosting = new Hosting(folder);
    hosting.expected = hosting.run("echo one; sleep 1; echo two").fingerprint().trail();
    assertThat(hosting.run("echo one; sleep 1; echo TWO").fingerprint().difference())
        .matches("system call \\d+, at 100\\d\\.\\d+ ms: write by thread 2 of n1");
  }

  @Test
  void timeJumpsWhileAllThreadsWait() throws IOException {
    Hosting.Result result = new Hosting(folder).run("sleep 86400; date; id -un; hostname; pwd");
    assertThat(result.output().lines())
        .containsExactly("Fri Jan  2 00:00:00 UTC 2026", "assay", "n1", "/assay/n1/data");
  }

  @Test
  void aLoopThatOnlyReadsTheClockLetsTimePass() throws IOException {
    Hosting.Result result =
        python("import time\nend = time.time() + 1\nwhile time.time() < end: pass");
    assertThat(result.halt()).isEmpty();
    assertThat(result.status()).isZero();
  }

  @Test
  void aThreadThatSpinsLetsTheOthersRunAndRepeats() throws IOException {
    String script =
        """
        exec python3 -c '
        import threading, time
        done = []
        threading.Timer(0.5, done.append, [1]).start()
        while not done: pass
        print(time.monotonic())'
        """;
    Hosting hosting = new Hosting(folder);
    Hosting.Result first = hosting.run(script);
    Hosting.Result second = hosting.run(script);
    assertThat(first.halt()).isEmpty();
    assertThat(first.status()).isZero();
    assertThat(second.output()).isEqualTo(first.output());
    assertThat(second.fingerprint().hash()).isEqualTo(first.fingerprint().hash());
  }

  @Test
  void theProcessorHasNoRandomNumbersOrTheRunSaysSo() throws IOException {
    // push rbx; mov eax, 1; cpuid; mov eax, ecx; pop rbx; ret
    Hosting.Result result =
        python(
            """
            import ctypes, mmap
            ctypes.CDLL("libstdc++.so.6")
            code = mmap.mmap(-1, 99, mmap.MAP_PRIVATE, 7)
            code.write(bytes.fromhex("53b8010000000fa289c85bc3"))
            start = ctypes.addressof(ctypes.c_char.from_buffer(code))
            query = ctypes.CFUNCTYPE(ctypes.c_uint)(start)
            print(query() >> 30 & 1)
            """);
    if (Files.readString(Path.of("/proc/cpuinfo")).contains("cpuid_fault")) {
      assertThat(result.output().strip()).isEqualTo("0");
    } else {
      assertThat(result.gaps()).anyMatch(gap -> gap.what().contains("random numbers"));
    }
  }

  @Test
  void aHiddenFileIsAGapAndAnOptionalCallIsAHarmlessOne() throws IOException {
    Hosting.Result result =
        python(
            """
            import ctypes, os
            ctypes.CDLL(None).syscall(425, 0, 0)
            state = open("/proc/self/stat").read().split()[2]
            print(state, os.system("cat /proc/vmstat /proc/none"))
            """);
    assertThat(result.output()).endsWith("R 256\n");
    assertThat(result.gaps())
        .filteredOn(gap -> !gap.alsoOnLinux())
        .extracting(Gaps.Met::what)
        .containsExactly("opened /proc/vmstat, which is hidden here");
    assertThat(result.gaps()).anyMatch(gap -> gap.what().endsWith("io_uring_setup"));
  }

  /** The setting belongs to the guest's own network namespace, so a failure would harm nothing. */
  @Test
  void aGuestCannotChangeTheKernelsSettings() throws IOException {
    Hosting.Result result =
        new Hosting(folder)
            .run(
                """
                file=/proc/sys/net/core/somaxconn
                (echo 7 >$file) 2>/dev/null || echo refused
                test -w $file || echo read-only
                test -e /.assay/proc/sys || echo absent
                echo 0x31 >/proc/self/coredump_filter && echo x >/var/run/pid && cat /run/pid
                """);
    assertThat(result.output().lines()).containsExactly("refused", "read-only", "absent", "x");
  }

  @Test
  void aGuestHasAnInterfaceWithItsAddress() throws IOException {
    Hosting.Result result = new Hosting(folder).run("hostname -I; cat /sys/class/net/eth0/mtu");
    assertThat(result.output().lines()).containsExactly("10.77.0.11 ", "1500");
  }

  @Test
  void theOwnerOfAListenerCanBeFound() throws IOException {
    assumeTrue(Program.isThere("ss"), "ss is not installed");
    Hosting.Result result =
        python(
            """
            import os, socket
            server = socket.create_server(("", 4444))
            os.system("ss -nlpH sport = :4444")
            """);
    assertThat(result.output()).containsPattern("LISTEN .*:4444 .*python3.*,pid=2,fd=3");
    assertThat(result.gaps()).allMatch(Gaps.Met::alsoOnLinux);
  }

  @Test
  void aProgramCannotReachARealSocket() throws IOException {
    try (ServerSocket real = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "(\"127.0.0.1\", " + real.getLocalPort() + ")";
      assertThat(python("import socket; socket.create_connection(" + address + ")").output())
          .contains("ConnectionRefusedError");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
          import ctypes; ctypes.CDLL(None).msgget(0, 0)     | made the system call msgget,
          import ctypes; ctypes.CDLL(None).unshare(1 << 28) | made the system call unshare,
          import os; os.kill(os.getpid(), 19)               | kill with SIGSTOP
          import os; os.mkdir("/usr/assay-test")            | tried to change /usr/assay-test
          any(each < 0 for each in range(1 << 60))          | computed for 2 s without a system call
""")
  void aGapEndsTheRunAndNamesAnotherHosting(String code, String reason) throws IOException {
    Hosting.Result result = python(code);
    assertThat(result.halt()).startsWith("Node n1 ").contains(reason, "--cluster namespace");
    assertThat(result.output()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          processes=20 | for i in $(seq 99); do sleep 99 & done; wait          | 20 processes
          memory=20m   | python3 -c 'a = b"x" * (99 << 20); sum(range(9**18))' | 20 MiB of memory
          disk=1m      | seq 999999 >a; while :; do sleep 0.01; done | 1 MiB of disk
          """,
      quoteCharacter = '`')
  void aGuestKeepsItsBounds(String bounds, String script, String reason) throws IOException {
    Hosting hosting = new Hosting(folder);
    hosting.bounds = bounds;
    assertThat(hosting.run(script).halt()).contains("Node n1 exceeded its bound of " + reason);
  }

  @Test
  void noProcessOutlivesTheRun() throws IOException {
    assertThat(new Hosting(folder).run("(setsid sleep 999 &); sleep 1").status()).isZero();
    assertThat(ProcessTree.descendants(ProcessHandle.current()))
        .noneMatch(each -> each.info().command().orElse("").endsWith("/sleep"));
  }
}
