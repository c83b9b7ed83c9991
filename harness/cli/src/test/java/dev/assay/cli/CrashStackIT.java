package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers that really crash, on virtual time. */
@Tag("runs")
final class CrashStackIT {
  /** A second thread crashes, in a process with more memory than a run keeps. */
  private static final String SOURCE =
      """
      #include <pthread.h>
      #include <stdlib.h>
      #include <string.h>
      #include <unistd.h>
      int apply(int *entry) { return *entry; }
      void *commit(void *entry) { usleep(300000); return (void *) (long) apply(entry); }
      int main(void) {
        pthread_t other;
        memset(malloc(40 << 20), 1, 40 << 20);
        pthread_create(&other, 0, commit, 0);
        pause();
      }
      """;

  @TempDir private Path folder;

  @BeforeEach
  void needsVirtualTime() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
  }

  /** The tutorial's store serves the clients, while {@code command} crashes beside it. */
  private String run(String command, String options) throws IOException, InterruptedException {
    for (String name : List.of("store.py", "client.py")) {
      Path example = SourceTree.ofProject().root().resolve("examples/tutorial");
      Files.copy(example.resolve(name), folder.resolve(name));
    }
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: store
        port: 7000
        command: |
          python3 store.py {{name}} {{data}} &
          %s
        client: {program: exec python3 client.py}
        claims: {failover: none}
        defaults: {nodes: 1, concurrency: 1, workloads: [register]}
        """
            .formatted(command));
    String line = "run --file assay.yaml --cluster virtual --seed 1 --rate 10 " + options;
    AssayProcess run = AssayProcess.run(folder, line.split(" "));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
    return run.out();
  }

  @Test
  @Tag("slow")
  void aCrashBehindAScriptHasItsSignalItsStackAndASmallCoreFile() throws Exception {
    assumeTrue(Program.isThere("gcc") && Program.isThere("gdb"), "it needs gcc and gdb");
    Path source = Files.writeString(folder.resolve("server.c"), SOURCE);
    var _ = Program.run("", List.of("gcc", "-g", "-pthread", "-o", folder + "/db", "" + source));
    assertThat(run("./db 2> /dev/null; exit 3", "--faults none --time-limit 600ms"))
        .contains(
            "(SIGSEGV, exit status 3, pid 2): SIGSEGV in apply, called from commit.",
            "at apply (server.c:5)");
    Path run = folder.resolve("results/latest");
    assertThat(run.resolve("report.html")).content().contains("at commit (server.c:6)");
    assertThat(run.resolve("nodes/n1/crash.core")).isNotEmptyFile();
    assertThat(run.resolve("dropped-data.txt")).doesNotExist();
  }

  @Test
  @Tag("slow")
  void whatAnEarlierStartHasPrintedExplainsNoExit() throws Exception {
    Files.writeString(folder.resolve("faults"), "kill 300 50 roles=n1\nkill 3000 50 roles=n1\n");
    String command =
        "if mkdir {{data}}/once 2> /dev/null; then sleep 0.2; echo 'fatal: old'; wait;"
            + " else sleep 0.3; exit 3; fi";
    assertThat(run(command, "--schedule faults")).contains("killed it (exit status 3, pid ");
    assertThat(folder.resolve("results/latest/history.jsonl"))
        .content()
        .contains("\"cause\":\"exit status 3\"");
  }
}
