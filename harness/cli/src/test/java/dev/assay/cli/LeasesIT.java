package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.run.RecordedFault;
import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A small lock library on virtual time. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class LeasesIT {
  private static final int CLIENTS = 3;
  private static final String EXPLORE = "explore assay.yaml --cluster virtual --seed 1";

  private static final String FAULTS =
      """
      client-pause 2000 2500 roles=holder
      client-kill 7000 500 roles=holder
      client-cut 11000 1500 roles=waiter
      client-reset 15000 10 roles=all
      client-delay 19000 1000 roles=acquirer delayMillis=300
      client-lost-reply 23000 10 roles=releaser
      client-clock-jump 27000 1000 roles=waiter offsetMillis=-60000
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void needsVirtualTime() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
  }

  private void describe(String variant, int leaseMillis) throws IOException {
    for (String name : List.of("server.py", "client.py")) {
      try (InputStream program = getClass().getResourceAsStream("/leases/" + name)) {
        Files.write(folder.resolve(name), Objects.requireNonNull(program).readAllBytes());
      }
    }
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: locks
        subject: client
        port: 7000
        command: exec python3 -S server.py %1$s
        client: {program: exec python3 -S client.py %1$s %2$s}
        claims: {lease: %3$dms, loss-noticed-within: 1s, recovery: 3s, failover: none}
        defaults: {nodes: 1, concurrency: %4$d, workloads: [lock]}
        """
            .formatted(leaseMillis / 1000.0, variant, leaseMillis, CLIENTS));
  }

  private String assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out() + run.err();
  }

  private List<String> latestHistory() throws IOException {
    return Files.readAllLines(folder.resolve("results/latest/history.jsonl"));
  }

  /** The operations of a fault's clients that end during it, or within a lease after it. */
  private static List<OperationRecord> hit(List<Entry> history, String kind) {
    RecordedFault fault =
        RecordedFault.faults(history).stream()
            .filter(it -> it.asked().f().equals(kind))
            .findFirst()
            .orElseThrow();
    assertThat(fault.isProven() && fault.isHealed()).as(kind).isTrue();
    return Operations.ofClients(history).stream()
        .filter(it ->
            it.invoke().actor() instanceof Actor.Client(int process, _)
                && fault.clients().contains(process % CLIENTS))
        .filter(it -> it.lastEntry().time() >= fault.asked().time())
        .filter(it -> it.lastEntry().time() <= fault.endedNanos() + 1_000_000_000)
        .toList();
  }

  private static List<String> errors(List<Entry> history, String kind) {
    return hit(history, kind).stream()
        .map(it -> ("" + it.lastEntry().error()).replace("the client reports: ", ""))
        .toList();
  }

  private static long millis(OperationRecord operation) {
    return (operation.lastEntry().time() - operation.invoke().time()) / 1_000_000;
  }

  @Test
  @Tag("slow")
  void aClientSeesEachOfItsFaultsAndTheRunRepeats() throws Exception {
    describe("correct", 1_000);
    Files.writeString(folder.resolve("faults"), FAULTS);
    String run =
        "run assay.yaml --cluster virtual --schedule faults --seed 1 --start-date 2030-06-01";
    assertThat(assay(0, run)).contains("7 proven").containsPattern("lock-granted +valid");
    List<String> lines = latestHistory();
    List<Entry> history = lines.stream().map(EntryJson::parse).toList();
    assertThat(hit(history, "client-pause")).anyMatch(it -> millis(it) > 2_300);
    assertThat(errors(history, "client-pause")).contains("expired");
    assertThat(history).filteredOn(it -> it.f().equals("client-ended")).hasSize(1);
    assertThat(errors(history, "client-kill")).as("the successor's").contains("held");
    assertThat(errors(history, "client-cut")).contains("TimeoutError");
    assertThat(errors(history, "client-reset")).contains("ConnectionResetError");
    assertThat(hit(history, "client-delay")).anyMatch(it -> millis(it) >= 300 && millis(it) < 310);
    assertThat(errors(history, "client-lost-reply"))
        .containsSequence("ConnectionResetError", "expired");
    assertThat(errors(history, "client-clock-jump"))
        .filteredOn("the clock has jumped"::equals)
        .hasSize(2);

    Path first = folder.resolve("results/latest").toRealPath();
    var _ = assay(0, run);
    assertThat(folder.resolve("results/latest/hashes.bin"))
        .hasSameBinaryContentAs(first.resolve("hashes.bin"));
    assertThat(latestHistory()).isEqualTo(lines);
    assertThat(assay(0, "run --replay " + first)).contains("equal to the replayed run's");
    assertThat(latestHistory()).isEqualTo(lines);
  }

  @Test
  @Tag("slow")
  void aShortRunWaitsForTheReleaseOfAHoldOfSeveralLeases() throws Exception {
    describe("correct", 15_000);
    String run = "run assay.yaml --cluster virtual --faults none --time-limit 3s";
    var _ = assay(0, run + " --seed 3 --start-date 2030-06-01");
    Entry release =
        latestHistory().stream()
            .map(EntryJson::parse)
            .filter(it -> it.f().equals("release"))
            .findFirst()
            .orElseThrow();
    assertThat(release.time()).as("this seed's first hold is long").isGreaterThan(30_000_000_000L);
  }

  @Test
  @Tag("slow")
  void aSearchFindsShrinksAndReplaysALibrarysBug() throws Exception {
    describe("fail-open", 200);
    assertThat(assay(1, EXPLORE + " --faults client-reset --max-findings 1 --time-budget 5m"))
        .contains("two-holders", "confirmed by a replay, then shrunk");
    Path search;
    try (Stream<Path> results = Files.list(folder.resolve("results"))) {
      search = results.filter(it -> it.toString().contains("explore-")).findAny().orElseThrow();
    }
    assertThat(Files.readAllLines(search.resolve("finding-1.schedule")))
        .filteredOn(line -> line.startsWith("client-"))
        .hasSize(1);
    // A further shrinking would send only the listed operations, and so could omit a release.
    assertThat(search.resolve("finding-1/run.json")).content().doesNotContain("/write/");
    assertThat(assay(1, "run --replay " + search.resolve("finding-1")))
        .contains("Two clients hold the lock", "equal to the replayed run's");
  }

  /** The number of trials depends on the machine's load, and too few give an unknown result. */
  @Test
  @Tag("slow")
  void aSearchFindsNothingInTheCorrectLibrary() throws Exception {
    describe("correct", 200);
    AssayProcess search = AssayProcess.run(folder, (EXPLORE + " --time-budget 6s").split(" ", -1));
    assertThat(search.exitCode()).as(search.out() + search.err()).isIn(0, 2);
    assertThat(search.out()).contains("The server is trusted").doesNotContain("finding 1");
  }
}
