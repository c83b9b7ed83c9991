package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** From a violation of the tutorial's store to its diagram, its stop and its archive. */
@Tag("runs")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class CauseIT {
  private static final Path STORE = SourceTree.ofProject().root().resolve("examples/tutorial");
  private static final String PASSWORD = "open-sesame-17";

  @TempDir private Path folder;
  @TempDir private Path elsewhere;

  @BeforeAll
  static void needsNamespaces() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
  }

  private static AssayProcess assay(Path where, int code, String words)
      throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(where, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run;
  }

  /** Runs the store with a shell command before it, and returns the run's folder. */
  private Path violate(String before, String failover, String schedule, String more)
      throws IOException, InterruptedException {
    for (String name : List.of("store.py", "client.py")) {
      Files.copy(STORE.resolve(name), folder.resolve(name));
    }
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: store
        port: 7000
        settings: {password: ""}
        command: %s; exec python3 store.py {{name}} {{data}}
        hooks: {leader: "test {{name}} = n1", state: "echo lines=$(wc -l < {{data}}/log)"}
        client: {program: exec python3 client.py}
        claims: {failover: %s, recovery: 3s}
        defaults: {concurrency: 3, rate: 20}
        """
            .formatted(before, failover));
    Files.writeString(folder.resolve("faults"), schedule.replace("; ", "\n"));
    assay(folder, 1, "run --file assay.yaml --cluster virtual --seed 1 --schedule faults" + more);
    return folder.resolve("results/latest").toRealPath();
  }

  /** The text of the diagram's first view, and of the notes around it. */
  private String shown(Path run) throws IOException, InterruptedException {
    assumeTrue(Program.isThere("chromium"), "chromium is not installed");
    String page =
        Program.run(
            "",
            Chromium.command(
                "chromium",
                "--user-data-dir=" + elsewhere,
                "--virtual-time-budget=10000",
                "--dump-dom",
                run.resolve("report.html").toUri().toString()));
    int start = page.indexOf("<section id=\"nodes\"");
    String section = page.substring(start, page.indexOf("</section>", start));
    assertThat(section).contains("data-ready", "class=\"lane\"");
    return section.replaceAll("<[^>]*>", " ").replaceAll(" +", " ");
  }

  static Stream<Arguments> violations() {
    return Stream.of(
        Arguments.of(
            "true",
            "none",
            "workload=set; power-loss 1000 200 roles=n1",
            "no node had synced it.*A crash lost it"),
        Arguments.of(
            "true",
            "none",
            "workload=register; partition-one 1000 2000 roles=n1",
            "lines=\\d.*n3 received no message that shows it"),
        Arguments.of("true", "1s", "workload=set; millis=5000; kill 1000 3000 roles=n1", "kill n1"),
        Arguments.of(
            "set -e; mkdir {{data}}/lock",
            "none",
            "workload=set; kill 1000 200 roles=n2",
            "File exists.*exits by itself"));
  }

  @ParameterizedTest
  @MethodSource("violations")
  void theDiagramShowsEachKindOfViolation(
      String before, String failover, String schedule, String expected)
      throws IOException, InterruptedException {
    assertThat(shown(violate(before, failover, schedule, ""))).containsPattern(expected);
  }

  @Test
  void aWriteThatAMappingReplacedIsNotCalledLost() throws IOException, InterruptedException {
    Files.writeString(
        folder.resolve("mapped.py"),
        """
        import mmap, sys
        with open(sys.argv[1], "xb+", buffering=0) as file:
            file.write(b"old")
            mmap.mmap(file.fileno(), 3)[:] = b"new"
        """);
    Path run =
        violate(
            "set -e; python3 mapped.py {{data}}/mapped",
            "none",
            "workload=set; kill 1000 200 roles=n2",
            "");
    assertThat(run.resolve("events.jsonl"))
        .content()
        .contains("\"bytes\":\"old\"")
        .doesNotContain("\"kind\":\"lost\"");
  }

  @Test
  void aReplayStopsBeforeThePowerLossWithTheDataAndACoreFile()
      throws IOException, InterruptedException {
    Path run = violate("true", "none", "workload=set; power-loss 1000 200 roles=n1", "");
    Matcher write =
        Pattern.compile("(\\d+\\.\\d+) \\* n1 +writes .*?: (.*)")
            .matcher(Files.readString(run.resolve("diagram.txt")));
    assertThat(write.find()).isTrue();
    assay(folder, 64, "run --replay " + run + " --stop-at soon");
    // The diagram rounds times, in either direction.
    long nanos = nearestEvent(run, new BigDecimal(write.group(1)).movePointRight(9).longValue());
    for (long each : List.of(nanos - 499, nanos + 499)) {
      assertThatItStopsInTheWrite(run, BigDecimal.valueOf(each, 9).toString(), write.group(2));
    }
  }

  private static long nearestEvent(Path run, long nanos) throws IOException {
    return Pattern.compile("\"time\":(\\d+)")
        .matcher(Files.readString(run.resolve("events.jsonl")))
        .results()
        .map(time -> Long.parseLong(time.group(1)))
        .min(Comparator.comparingLong(time -> Math.abs(time - nanos)))
        .orElseThrow();
  }

  private void assertThatItStopsInTheWrite(Path run, String seconds, String line)
      throws IOException, InterruptedException {
    AssayProcess stopped = assay(folder, 2, "run --replay " + run + " --stop-at " + seconds);
    assertThat(stopped.err()).contains("like the replayed run until the stop");
    assertThat(folder.resolve("results/latest/stopped/n1/data/log"))
        .content()
        .endsWith(line + "\n");
    Matcher gdb = Pattern.compile("n1's process: gdb (\\S+) (\\S+)").matcher(stopped.err());
    assertThat(gdb.find()).isTrue();
    assumeTrue(Program.isThere("gdb"), "gdb is not installed");
    assertThat(
            Program.run(
                "",
                List.of(
                    "gdb",
                    "-batch",
                    "-ex",
                    "thread apply all bt",
                    gdb.group(1),
                    "" + folder.resolve(gdb.group(2)))))
        .containsPattern("#0 .*write")
        .contains("_PyEval_EvalFrameDefault");
  }

  @Test
  void aShrunkFindingReplaysElsewhereAndAFixIsSearched() throws IOException, InterruptedException {
    String faults = "workload=set; pause 200 100 roles=n3; power-loss 1000 200 roles=n1";
    Path run = violate("echo {{set.password}}", "none", faults, " --set password=" + PASSWORD);
    List<String> secret = List.of("env", "ASSAY_SET_PASSWORD=" + PASSWORD);
    AssayProcess shrunk =
        AssayProcess.await(folder, AssayProcess.beginBehind(secret, folder, "shrink", "" + run));
    assertThat(shrunk.out())
        .as(shrunk.err())
        .contains("1 of the original 2 faults", "2 operations ok", "the violation goes away");
    Path finding = folder.resolve("results/latest").toRealPath();
    assertThat(finding.resolve("diagram.txt")).content().startsWith("The violation is decided at");
    assertThat(finding.resolve("nearest-valid/report.html")).exists();
    Path archive = Files.copy(finding.resolve("finding.zip"), elsewhere.resolve("finding.zip"));
    assertThatNothingPrivateIsIn(archive);

    AssayProcess again =
        AssayProcess.await(
            elsewhere,
            AssayProcess.beginBehind(secret, elsewhere, "run", "--replay", "finding.zip"));
    assertThat(again.exitCode()).as(again.err()).isEqualTo(1);
    assertThat(again.err())
        .contains("all programs have the finding's checksums", "equal to the replayed run's");

    String fixed =
        Files.readString(STORE.resolve("store.py"))
            .replace(
                "    data.update(changes)\n",
                "        os.fsync(file.fileno())\n    data.update(changes)\n");
    Files.writeString(elsewhere.resolve("store.py"), fixed);
    AssayProcess near =
        AssayProcess.await(
            elsewhere,
            AssayProcess.beginBehind(secret, elsewhere, "run", "--replay", "finding.zip"));
    assertThat(near.exitCode()).as(near.out() + near.err()).isZero();
    assertThat(near.err()).contains("different from the finding's programs: store.py");
    assertThat(near.out())
        .containsPattern("No violation in \\d+ runs near the finding.* 4 of 4 such runs");
  }

  private void assertThatNothingPrivateIsIn(Path archive) throws IOException {
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      for (ZipEntry each : zip.stream().toList()) {
        assertThat(new String(zip.getInputStream(each).readAllBytes(), StandardCharsets.ISO_8859_1))
            .as(each.getName())
            .doesNotContain(
                PASSWORD, folder.toString(), STORE.resolve("../..").normalize().toString());
      }
    }
  }

  @Test
  void aFileThatIsNoFindingIsRefused() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("finding.zip"), "text");
    assertThat(assay(folder, 66, "run --replay finding.zip").err())
        .contains("finding.zip")
        .hasLineCount(1);
  }
}
