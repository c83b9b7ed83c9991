package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.cluster.linux.Program;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults at exact events, on the correct form of {@code examples/udp-raft}. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class DeviationsIT {
  private static final Path EXAMPLES = SourceTree.ofProject().root().resolve("examples");

  private static final String ELECTION =
      "partition-one 0 10 stretch=1 roles=leader hold=true await=writes:2 until=leader+writes:1\n";

  @TempDir private static Path server;
  @TempDir private Path folder;

  @BeforeAll
  static void build() throws IOException, InterruptedException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("cc") && Program.isThere("python3"), "it needs cc and python3");
    for (String name :
        "assay.yaml build raft.h server.c storage.c ../mutants/client.py".split(" ", -1)) {
      Path copy = server.resolve("udp-raft").resolve(name).normalize();
      Files.createDirectories(Objects.requireNonNull(copy.getParent()));
      Files.copy(
          EXAMPLES.resolve("udp-raft").resolve(name), copy, StandardCopyOption.COPY_ATTRIBUTES);
    }
    var _ = Program.run("", List.of(server.resolve("udp-raft/build").toString()));
  }

  private AssayProcess run(String cluster, String schedule)
      throws IOException, InterruptedException {
    Files.writeString(folder.resolve("faults"), "millis=100\n" + schedule);
    String file = server.resolve("udp-raft/assay.yaml").toString();
    return AssayProcess.run(
        folder, "run", "--file", file, "--cluster", cluster, "--seed", "1", "--schedule", "faults");
  }

  private List<Entry> history(String schedule) throws IOException, InterruptedException {
    AssayProcess run = run("virtual", schedule);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    return History.read(folder.resolve("results/latest/history.jsonl")).entries();
  }

  private static String atEventOfAWrite(String kind, int event, String more) {
    return "%s 20 10 stretch=2 roles=actor %s await=idle+time:400+watch:%d+writes:1+event\n"
        .formatted(kind, more, event);
  }

  /** What the clients did before the first fault of a stretch. */
  private static List<String> before(List<Entry> history, long stretch) {
    return history.stream()
        .takeWhile(entry -> !Objects.equals(Events.fields(entry).get("stretch"), stretch))
        .filter(entry -> entry.actor() instanceof Actor.Client)
        .map(Entry::toString)
        .toList();
  }

  private static boolean lastWriteWentToTheLeader(List<Entry> history) {
    List<Entry> early = history.stream().takeWhile(entry -> !entry.f().equals("pause")).toList();
    String leader = Events.of(early, "leader").toList().getLast().actor().toString();
    List<Entry> calls = early.stream().filter(it -> it.actor() instanceof Actor.Client).toList();
    return leader.equals(calls.getLast().node());
  }

  @Test
  @Tag("slow")
  void aPowerLossStrikesWithinTheSyncOfOneWriteAndLeavesTheEarlierRunAsItWas()
      throws IOException, InterruptedException {
    List<Entry> paused = history(ELECTION + atEventOfAWrite("pause", 1, ""));
    // The seed decides whether the write goes to a follower, whose first event is to forward it.
    int sync = lastWriteWentToTheLeader(paused) ? 1 : 2;
    List<Entry> lost = history(ELECTION + atEventOfAWrite("power-loss", sync, "sudden=true"));
    assertThat(lost)
        .filteredOn(entry -> entry.f().equals("power-loss") && entry.type() == EntryType.INFO)
        .first()
        .asString()
        .containsPattern("lost [1-9]\\d* unsynced bytes");
    assertThat(before(paused, 2)).hasSizeGreaterThan(10).isEqualTo(before(lost, 2));
  }

  @Test
  @Tag("slow")
  void aFindingsCommandRepeatsItExactlyWithAnotherPath() throws IOException, InterruptedException {
    Path file = server.resolve("udp-raft/no-restart.yaml");
    Files.writeString(
        file,
        Files.readString(file.resolveSibling("assay.yaml"))
            .replace("command: exec", "command: mkdir {{data}}/started && exec"));
    String explore = "explore --cluster virtual --faults kill --max-findings 1 --seed 1 --file ";
    AssayProcess search = AssayProcess.run(folder, (explore + file).split(" "));
    assertThat(search.exitCode()).as(search.out() + search.err()).isEqualTo(1);
    Matcher again = Pattern.compile("run --replay \\S+").matcher(search.out());
    assertThat(again.find()).as(search.out()).isTrue();
    List<String> elsewhere = List.of("env", "PATH=/opt/none:" + System.getenv("PATH"));
    AssayProcess replay =
        AssayProcess.await(
            folder, AssayProcess.beginBehind(elsewhere, folder, again.group().split(" ")));
    assertThat(replay.exitCode()).as(replay.out() + replay.err()).isEqualTo(1);
    assertThat(hash(folder.resolve("results/latest")))
        .isEqualTo(hash(folder.resolve(again.group().split(" ", -1)[2])));
  }

  @Test
  @Tag("slow")
  void aStretchDoesWithoutAResetThatFindsNoConnection() throws IOException, InterruptedException {
    String more =
        "reset 20 10 stretch=2 roles=leader peers=f1 waitMillis=20 optional=true"
            + " await=usual+writes:30\n";
    assertThat(history(ELECTION + more))
        .filteredOn(entry -> entry.f().equals("reset") && entry.type() == EntryType.INFO)
        .first()
        .asString()
        .contains("applied=false", "there was no connection");
  }

  @Test
  @Tag("slow")
  void aScheduleSetsTheLatencyTheSyncTimeAndTheKeys() throws IOException, InterruptedException {
    String variety = "latencyMicros=5000\nsyncMicros=7000\nkeys=9\n";
    String more = "pause 20 10 stretch=2 roles=f1 await=usual+writes:30\n";
    List<OperationRecord> writes =
        Operations.ofClients(history(variety + ELECTION + more)).stream()
            .filter(each -> each.ok() && each.f().equals("write"))
            .toList();
    assertThat(writes)
        .allMatch(each -> each.lastEntry().time() - each.invoke().time() >= 17_000_000);
    assertThat(writes.stream().map(each -> each.invoke().key()).distinct()).hasSizeGreaterThan(7);
    assertThat(folder.resolve("results/latest/summary.md"))
        .content()
        .contains("syncMicros=7000-7000, keys=9", "run --replay");
  }

  @ParameterizedTest
  @CsvSource({"idle, false", "usual, true"})
  @Tag("slow")
  void idleClientsSendNothingDuringAFault(String mix, boolean sends)
      throws IOException, InterruptedException {
    String more = "pause 0 10 stretch=2 roles=f1 await=" + mix + "+time:400 until=time:400\n";
    List<Entry> history = history(ELECTION + more);
    List<Entry> pause = history.stream().filter(entry -> entry.f().equals("pause")).toList();
    assertThat(pause.getLast().time() - pause.getFirst().time()).isGreaterThan(500_000_000);
    assertThat(history.subList(history.indexOf(pause.getFirst()), history.indexOf(pause.getLast())))
        .matches(
            during -> during.stream().anyMatch(it -> it.actor() instanceof Actor.Client) == sends);
  }

  private static String hash(Path run) throws IOException {
    return Objects.requireNonNull(
        RunSpecJson.read(new RunFiles(run).run()).hosted().get(RunDescription.HASH));
  }

  @Test
  void realTimeRefusesEvents() throws IOException, InterruptedException {
    assumeTrue(Backends.NAMESPACE.unavailable().isEmpty(), Backends.NAMESPACE.unavailable());
    AssayProcess run = run("namespace", ELECTION + atEventOfAWrite("pause", 1, ""));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(64);
    assertThat(run.err()).contains("needs --cluster virtual");
  }
}
