package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Searches and schedules, from command to verdict. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Order(7)
@Tag("slow")
final class ExploreIT {
  /** Replaces a file in place at each start, and does not start if it finds the file empty. */
  private static final String FRAGILE =
      """
      command: |
        if [ -e {{data}}/boots ] && [ ! -s {{data}}/boots ]; then
          echo 'fatal: the boot counter is empty'; exit 1
        fi
        echo 1 > {{data}}/boots || exit 1
        exec\
      """;

  @TempDir private Path folder;

  private String assay(int code, String line) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, line.split(" "));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out() + run.err();
  }

  private Path only(String glob) throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder.resolve("results"), glob)) {
      return found.iterator().next();
    }
  }

  private void describeFragileServer() throws IOException, InterruptedException {
    assumeTrue(NodeDisk.lack(false).isEmpty(), NodeDisk.lack(false));
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(
        Program.isThere("python3") && Program.isThere("iptables-restore"),
        "needs python3 and iptables");
    var _ = assay(0, "init --description my");
    Path file = folder.resolve("my/assay.yaml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace("command: exec", FRAGILE)
            .replace("concurrency: 6", "concurrency: 1"));
  }

  @Test
  void aScheduleCrashesANodeAtACallOfItsRestartOrOfItsFirstStart() throws Exception {
    describeFragileServer();
    String run = "run --file my/assay.yaml --nodes 1 --schedule s";
    String restart =
        """
        kill 300 20 roles=n1
        disk-slow 310 30 roles=n1 at=%s:boots withNext=true
        kill 330 20 roles=n1
        """;
    Files.writeString(folder.resolve("s"), restart.formatted("truncate"));
    assertThat(assay(0, run)).contains("3 asked, 3 proven");
    Files.writeString(folder.resolve("s"), restart.formatted("write"));
    assertThat(assay(1, run)).contains("the boot counter is empty");
    Files.writeString(
        folder.resolve("s"),
        "duringStart=true\ndisk-slow 0 20 roles=n1 at=write:boots\nkill 10 20 roles=n1\n");
    assertThat(assay(1, run)).contains("the boot counter is empty");
  }

  @Test
  void aSearchFindsACrashBugInAServerThatItHasNeverSeenAndSavesItsSchedule() throws Exception {
    describeFragileServer();
    assertThat(
            assay(
                1,
                "explore --file my/assay.yaml --nodes 1 --faults kill,disk-slow --max-findings 1"
                    + " --seed 1"))
        .contains(
            "finding 1: survives: node-exits (fatal: the boot counter is empty)",
            "on identical data",
            "just before n1 could write boots");
    Path search = only("explore-*");
    Path finding = search.resolve("finding-1");
    assertThat(finding.resolve("data/n1/boots")).isEmptyFile();
    assertThat(assay(1, "run --replay " + finding)).contains("the boot counter is empty");
    assertThat(assay(64, "run --nodes 3 --replay " + finding)).contains("--nodes 1");
    assertThat(search.resolve("junit.xml")).content().contains("failures=\"1\"");
    assertThat(search.resolve("explore.html")).content().contains("write:boots");
    assertThat(
            assay(1, "run --file my/assay.yaml --schedule " + search.resolve("finding-1.schedule")))
        .contains("the boot counter is empty");
  }

  @Test
  void aMalformedWaiverEndsASearchBeforeItsFirstTrial() throws Exception {
    Files.writeString(folder.resolve("w"), "set | * | durable\n");
    assertThat(assay(66, "explore --waivers w")).contains("line 1: only 3 of 6 fields");
    assertThat(folder.resolve("results")).doesNotExist();
  }

  @Test
  void aSearchWithoutACrashPointIsUnknownAndIsResumedWhereItStopped() throws Exception {
    String explore =
        "explore --faults mixed --time-budget 1s --verbose --parallel 1 --shard 1/2 --seed 7"
            + " --workload lock";
    String first = assay(2, explore);
    assertThat(first)
        .contains(
            "lock with kill, partition, pause", "no crash point", "log lines and role changes");
    Path search = only("part-1-of-2");
    try (DirectoryStream<Path> found = Files.newDirectoryStream(search, "explore-*")) {
      search = found.iterator().next();
    }
    assertThat(search.resolve("explore.json")).content().containsPattern("medianOwnMillis\" : \\d");
    // The journals of older versions lack this field.
    Path journal = search.resolve("trials.jsonl");
    assertThat(journal).content().contains("ownMillis");
    Files.writeString(journal, Files.readString(journal).replaceAll(",\"ownMillis\":\\d+", ""));
    // After a trial this long, it is another generator's turn, however fast the machine is.
    Files.writeString(
        journal, Files.readString(journal).replaceFirst("\\d+(?=,\"endMillis\")", "60000"));
    Files.writeString(journal, "{\"job\":", StandardOpenOption.APPEND);
    assertThat(assay(64, explore + " --nodes 5 --resume " + search))
        .contains("--resume needs the same options");
    String printed = first.replaceFirst("(?s).*\nresume: \\S+ ([^\n]*).*", "$1");
    assertThat(assay(2, printed + " --time-budget 1s --verbose --parallel 1"))
        .contains("2 trials")
        .doesNotContain("lock with kill, partition, pause");
    assertThat(assay(2, "merge results")).contains("2/2");
  }
}
