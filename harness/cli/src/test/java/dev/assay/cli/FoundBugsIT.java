package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the command of each report of a new bug. */
@Tag("release")
final class FoundBugsIT {
  private static final String PAGE = "docs/explanation/found.md";

  @TempDir static Path folder;

  /** {@code cause} is a pattern in the history or in a node's log, which identifies the bug. */
  record Bug(String schedule, String guarantee, String cause) {}

  static List<Bug> bugs() {
    return List.of(
        new Bug("etcd-lost-snapshot", "linearizable", "lost .*rename .*snap.db to member/snap/db"),
        new Bug("zookeeper-failed-sync", "durable", "unrecoverable error.* SyncThread"),
        new Bug("zookeeper-unsynced-log", "survives", "Committed proposal cached out of order"),
        new Bug("ratis-log-gap", "survives", "Found a gap between logs"),
        new Bug("ratis-stale-read", "linearizable", "LEADER to FOLLOWER at term"),
        new Bug("zookeeper-empty-epoch", "survives", "Found null in .*currentEpoch.tmp"),
        new Bug("dqlite-zeroed-metadata", "survives", "metadata2: bad format version 0"),
        new Bug("dqlite-demo-locked", "survives", "^Error: database is locked"),
        new Bug("pysyncobj-failed-write", "recovers", "failed _onTick"),
        new Bug("jgroups-emptied-log", "linearizable", "log entry for index 1 not found in log"),
        new Bug("ovsdb-failed-sync", "durable", "kv.db: parse error at offset"),
        new Bug("ovsdb-interrupted-join", "survives", "server does not belong to cluster"),
        new Bug("ovsdb-late-snapshot-reply", "survives", "failed in raft_send_append_request"),
        new Bug("ovsdb-early-compaction", "survives", "compacting kv database by user request"),
        new Bug("curator-recreated-parent", "discovery", "delete candidate container: /run-g0"),
        new Bug("spring-leaked-hold", "lock-granted", "error.:.expired"));
  }

  @BeforeAll
  static void fetchTheServers() throws IOException, InterruptedException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(
        Program.isThere("apt-get")
            && Files.isReadable(Path.of("/usr/share/keyrings/debian-archive-keyring.gpg")),
        "it needs apt and debian-archive-keyring");
    var _ = Checkout.create(folder);
    String copy =
        """
        tar -C "$ROOT" -c --exclude=lib docs/schedules examples/fetch-debian examples/servers \\
          examples/recipes | tar -x
        """;
    var _ = type(0, copy + DocPage.of(PAGE).block("", "fetch-debian"));
  }

  private static String type(int exitCode, String commands)
      throws IOException, InterruptedException {
    Map<String, String> variables = Map.of("ROOT", SourceTree.ofProject().root().toString());
    Checkout.Said said = Checkout.type(folder, commands, variables);
    assertThat(said.exitCode()).as("%s%n%s", commands, said.text()).isEqualTo(exitCode);
    return said.text();
  }

  @Test
  void everyReportHasACommandThatIsTested() throws IOException {
    List<String> reports =
        bugs().stream().map(bug -> "schedules/" + bug.schedule() + ".md").toList();
    assertThat(DocPage.of(PAGE).text()).contains(reports);
    assertThat(SourceTree.ofProject().ending(".md"))
        .filteredOn(page -> page.startsWith("docs/schedules"))
        .hasSameSizeAs(reports);
  }

  private static String command(String schedule) throws IOException {
    return DocPage.of("docs/schedules/" + schedule + ".md").block("", "assay run").strip();
  }

  @Test
  void theServersAreNeverFetchedIntoAnExistingFolder() throws IOException, InterruptedException {
    Path own = Files.createDirectory(folder.resolve("own"));
    assertThat(type(73, "examples/fetch-debian trixie own etcd-server")).hasLineCount(1);
    assertThat(own).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "zookeeper-unsynced-log, zookeeper, 0",
    "zookeeper-empty-epoch, zookeeper, 0",
    "zookeeper-failed-sync, zookeeper, 1",
    "etcd-lost-snapshot, etcd, 1"
  })
  void theShippedWaiversCoverTheirOwnBugsButNoLostWrite(String schedule, String server, int code)
      throws IOException, InterruptedException {
    String command = command(schedule);
    String unexpired =
        "sed -E 's/[|] 20[0-9-]{8} [|]/| 9999-12-31 |/' examples/servers/%s/waivers.txt >%s.txt; "
            .formatted(server, schedule);
    String options = " --start-date 2027-01-01 --waivers " + schedule + ".txt";
    assertThat(type(code, ". target/debian/env; " + unexpired + command + options))
        .contains("INVALID");
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void theCommandShowsTheBug(Bug bug) throws IOException, InterruptedException {
    String command = command(bug.schedule());
    assertThat(type(1, ". target/debian/env; " + command + " --start-date 2027-01-01"))
        .containsPattern(bug.guarantee() + " +invalid");
    var _ = type(0, "cd results/latest; grep -q '" + bug.cause() + "' history.jsonl nodes/*/*.log");
  }
}
