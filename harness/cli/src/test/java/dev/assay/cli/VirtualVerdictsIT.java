package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.cluster.disk.DiskImage;
import dev.assay.cluster.linux.Program;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.StartDate;
import dev.assay.engine.CrashState;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What the emulation, a replay and the start date mean for a verdict on virtual time. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class VirtualVerdictsIT {
  private static final Path ROOT = SourceTree.ofProject().root();
  private static final Path STORED =
      ROOT.resolve("harness/cli/src/test/resources/compatibility/stored/f36d91ba");
  private static final String RUN =
      "run --file assay.yaml --cluster virtual --nodes 1 --workload set --faults none --time-limit"
          + " 1s --seed 1";

  @TempDir private Path folder;

  @BeforeAll
  static void needsNamespaces() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
  }

  @BeforeEach
  void copyStore() throws IOException {
    for (String name : List.of("store.py", "client.py")) {
      Files.copy(ROOT.resolve("examples/tutorial").resolve(name), folder.resolve(name));
    }
  }

  private void describe(String before, String more) throws IOException {
    String text = Files.readString(STORED.resolve("assay.yaml"));
    Files.writeString(
        folder.resolve("assay.yaml"),
        text.replace("command: ", "command: >-\n  " + before + " ")
            .replace("hooks: {", "hooks: {" + more));
  }

  private AssayProcess assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run;
  }

  private Path latest() throws IOException {
    return folder.resolve("results/latest").toRealPath();
  }

  @Test
  @Tag("slow")
  void aScheduleGetsItsNeedsAndIsUnknownWithoutOneOfItsSteps()
      throws IOException, InterruptedException {
    describe("", "");
    String schedule =
        """
        # Needs --cluster virtual --seed 7
        nodes=1
        workload=set
        rate=20
        pause 100 50 roles=n1
        pause 200 50 roles=n1 when=log:never waitMillis=50\
        """;
    Files.writeString(folder.resolve("s"), schedule);
    assertThat(assay(2, "run --file assay.yaml --schedule s").out())
        .contains("step 'pause 200' never took effect: log:never did not occur");
    assertThat(RunSpecJson.read(latest().resolve("run.json")).spec())
        .returns("virtual", it -> it.cluster())
        .returns(7L, it -> it.seed());
    Files.writeString(folder.resolve("s"), schedule + " optional=true");
    var _ = assay(0, "run --file assay.yaml --schedule s --seed 8");
    assertThat(RunSpecJson.read(latest().resolve("run.json")).spec())
        .returns("virtual", it -> it.cluster())
        .returns(8L, it -> it.seed());
  }

  @Test
  @Tag("slow")
  void withoutFuseAClaimedPowerLossUsesVirtualTimeOrIsRefused()
      throws IOException, InterruptedException {
    String text = Files.readString(STORED.resolve("assay.yaml"));
    Files.writeString(
        folder.resolve("assay.yaml"), text.replace("claims: {", "claims: {power-loss: true, "));
    AssayProcess moved = withoutFuse("run --file assay.yaml --nodes 1 --time-limit 1s --seed 1");
    assertThat(moved.err()).contains("using virtual time", "power-loss", "/dev/fuse");
    assertThat(RunSpecJson.read(latest().resolve("run.json")).spec().faults())
        .contains("power-loss");
    for (String command : List.of("run", "suite", "explore")) {
      AssayProcess refused = withoutFuse(command + " --file assay.yaml --cluster namespace");
      assertThat(refused.exitCode()).as(refused.err()).isEqualTo(75);
      assertThat(refused.err()).contains("power-loss", "--cluster virtual", "--faults");
    }
  }

  /** In a private mount namespace, the device is a read-only file. */
  private AssayProcess withoutFuse(String words) throws IOException, InterruptedException {
    String hide = "[ ! -e /dev/fuse ] || mount -o bind,ro assay.yaml /dev/fuse && exec \"$@\"";
    List<String> prefix = List.of("unshare", "-rm", "sh", "-c", hide, "sh");
    return AssayProcess.await(
        folder, AssayProcess.beginBehind(prefix, folder, words.split(" ", -1)));
  }

  @Test
  @Tag("slow")
  void anExitAfterAGapIsUnknownInEveryCheck() throws IOException, InterruptedException {
    describe("(sleep 1; cat /proc/vmstat || kill $$) &", "");
    assertThat(assay(2, RUN.replace("1s", "2s")).out())
        .containsPattern("unknown: Node n1 died .* could explain that: n1 .*/proc/vmstat")
        .containsPattern("not emulated: n1 .*/proc/vmstat");
    assertThat(latest().resolve("verdict.json")).content().contains("\"gaps\":[");
    assertThat(latest().resolve("report.html")).content().contains("Gaps in the emulation");
    assertThat(assay(2, "check " + latest()).out()).contains("/proc/vmstat");
    assertThat(assay(64, "shrink " + latest()).err()).contains("/proc/vmstat");
  }

  @Test
  @Tag("slow")
  void aFailedStartIsUnknownOnlyAfterAGap() throws IOException, InterruptedException {
    describe("", "init: {run: cat /proc/vmstat, timeout: 1s}, ");
    assertThat(assay(2, RUN).out())
        .containsPattern("unknown: The cluster did not start.*/proc/vmstat");
    describe("exit 3;", "");
    assay(75, RUN);
  }

  @Test
  @Tag("slow")
  void aReplayThatDiffersIsUnknownAndBlamesOnlyChangedFiles()
      throws IOException, InterruptedException {
    // No description's folder has it, so it is not among the programs.
    Path input = Files.createTempFile("assay", "input");
    try {
      describe("cat " + input + ";", "");
      assay(0, RUN);
      Path first = latest();
      Files.writeString(input, "other");
      assertThat(assay(2, "run --replay " + first).out()).contains("checksums are equal");
      assay(2, "check " + latest());
      Files.writeString(
          folder.resolve("store.py"), "\n" + Files.readString(folder.resolve("store.py")));
      assertThat(assay(2, "run --replay " + first).out()).contains("have changed: store.py.");
    } finally {
      Files.delete(input);
    }
  }

  /** The store loses a write in a power loss, unless its setting makes it sync. */
  private Path findingWithSettings() throws IOException, InterruptedException {
    describe("SYNC={{set.sync}}", "");
    Path description = folder.resolve("assay.yaml");
    Files.writeString(
        description, "settings: {colour: red, sync: never}\n", StandardOpenOption.APPEND);
    String sync = "        if os.environ['SYNC'] == 'always': os.fsync(file.fileno())\n";
    String update = "    data.update(changes)\n";
    Path store = folder.resolve("store.py");
    Files.writeString(store, Files.readString(store).replace(update, sync + update));
    Files.writeString(folder.resolve("faults"), "workload=set\npower-loss 300 200 roles=n1\n");
    assay(1, "run --file assay.yaml --cluster virtual --nodes 1 --seed 1 --schedule faults");
    return latest();
  }

  @Test
  @Tag("slow")
  void aFindingRecursWithAnIrrelevantSettingChanged() throws IOException, InterruptedException {
    AssayProcess again = assay(1, "run --set colour=blue --replay " + findingWithSettings());
    assertThat(again.err())
        .startsWith("replay with the recorded faults; changed: --set colour=blue\n");
    assertThat(again.out()).contains("faults: 1 asked, 1 proven (power-loss)");
  }

  @Test
  @Tag("slow")
  void aSettingThatFixesAFindingIsTestedNearIt() throws IOException, InterruptedException {
    assertThat(assay(0, "run --set sync=always --replay " + findingWithSettings()).out())
        .contains("unknown: The replay differs", "has changed: --set sync=always")
        .containsPattern("valid: No violation in \\d+ runs near the finding");
  }

  @Test
  @Tag("slow")
  void aChangedReplayOfAValidRunClaimsNoFix() throws IOException, InterruptedException {
    describe("", "");
    assay(0, RUN);
    assertThat(assay(0, "run --rate 20 --replay " + latest()).out()).contains("shows no fix");
  }

  @Test
  @Tag("slow")
  void theClockStartsSoonAfterNowAndTheCommandsThatRepeatItKeepThat()
      throws IOException, InterruptedException {
    describe("date -u +%FT%TZ;", "");
    Instant before = Instant.now();
    String printed = assay(0, RUN.replace("--cluster ", "--cluster=")).out();
    Instant start = StartDate.of(RunSpecJson.read(latest().resolve("run.json")).spec());
    assertThat(start).isBetween(before, Instant.now().plus(Duration.ofHours(12)));
    assertThat(printed).contains("--start-date " + start);
    assertThat(latest().resolve("junit.xml")).content().contains("run --replay ");
    assay(0, RUN + " --start-date 2040-02-03");
    assertThat(assay(0, "run --replay " + latest()).err()).contains("equal to the replayed run's");
    assertThat(latest().resolve("nodes/n1/server.log")).content().contains("2040-02-03T00:00:00Z");
  }

  @Test
  @Tag("slow")
  void aStartOnACrashStateDrawsOtherRandomBytes() throws IOException, InterruptedException {
    describe("od -An -N16 -tx8 /dev/urandom;", "");
    assay(0, RUN);
    Path recording = latest();
    List<Entry> before =
        new ArrayList<>(History.read(recording.resolve("history.jsonl")).entries());
    before
        .subList(
            before.indexOf(before.stream().filter(Events::isOfOperation).findFirst().orElseThrow()),
            before.size())
        .clear();
    Map<String, Object> crash = Map.of("first", List.of("n1"), "kind", "kill", "text", "a crash");
    before.add(
        Entry.line(before.size(), EntryType.EVENT, new Actor.Nemesis(), Events.CRASH, crash)
            .withTime(before.getLast().time()));
    CrashState state = new CrashState(Files.createDirectory(folder.resolve("state")));
    state.writeRun(RunSpecJson.read(recording.resolve("run.json")), before);
    state.writeNode("n1", DiskImage.EMPTY, List.of());
    assay(0, "run --replay state");
    assertThat(randomBytes(latest())).isNotEqualTo(randomBytes(recording));
    assertThat(assay(0, "run --replay " + latest()).err()).contains("equal to the replayed run's");
  }

  private static String randomBytes(Path run) throws IOException {
    return Files.readAllLines(run.resolve("nodes/n1/server.log")).stream()
        .filter(line -> line.matches("( \\p{XDigit}{16}){2}"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void noMessageAboutTheArgumentsShowsASecret() throws IOException, InterruptedException {
    for (String option : List.of("--set", "--sett")) {
      assertThat(assay(64, "run --nodes 0 " + option + " dbpassword=tuna\"fish").err())
          .doesNotContain("tuna");
    }
  }

  @Test
  @Tag("release")
  void anArchiveReplaysExactlyWithoutTheValuesThatItDoesNotNeed(@TempDir Path elsewhere)
      throws IOException, InterruptedException {
    describe("echo $MODE;", "");
    Files.writeString(
        folder.resolve("assay.yaml"),
        "settings: {password: store}\nenvironment: {MODE: quick, DSN: tunafish}\n",
        StandardOpenOption.APPEND);
    Files.writeString(folder.resolve("faults"), "workload=set\npower-loss 300 200 roles=n1\n");
    assay(1, "run --file assay.yaml --cluster virtual --nodes 1 --seed 1 --schedule faults");
    assertThat(assay(1, "shrink --time-budget 1s " + latest()).err())
        .contains("values.txt): env.MODE\n");
    AssayProcess again =
        AssayProcess.run(elsewhere, "run", "--replay", "" + latest().resolve("finding.zip"));
    assertThat(again.exitCode()).as(again.err()).isEqualTo(1);
    assertThat(again.err()).contains("equal to the replayed run's");
  }

  @Test
  void aRunOfTheFirstEmulationReplaysItsFaults() throws IOException, InterruptedException {
    describe("", "");
    Path old = Files.createDirectory(folder.resolve("old"));
    Files.copy(STORED.resolve("run/hashes.bin"), old.resolve("hashes.bin"));
    Files.writeString(
        old.resolve("run.json"),
        Files.readString(STORED.resolve("run/run.json")).replace("/stored", "" + folder));
    AssayProcess again = assay(0, "run --replay old");
    assertThat(again.err()).contains("the emulation has changed").doesNotContain("DIFFERS");
    var replay = RunSpecJson.read(latest().resolve("run.json"));
    assertThat(replay.plan())
        .hasSize(3)
        .isEqualTo(RunSpecJson.read(old.resolve("run.json")).plan());
    assertThat(StartDate.of(replay.spec())).isEqualTo(StartDate.FIRST);
  }

  @Test
  @Tag("slow")
  void anArchiveOfTheFirstEmulationShowsItsViolation() throws IOException, InterruptedException {
    AssayProcess again = assay(1, "run --replay " + STORED.resolve("finding.zip"));
    assertThat(again.err()).contains("the emulation has changed").doesNotContain("DIFFERS");
    assertThat(again.out()).contains("is missing from the read");
  }
}
