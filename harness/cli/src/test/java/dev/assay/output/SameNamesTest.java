package dev.assay.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Workload;
import dev.assay.engine.RunResult;
import dev.assay.engine.backend.Backends;
import dev.assay.workloads.LockWorkload;
import dev.assay.workloads.RegisterWorkload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The terminal, junit.xml, summary.md and the page of a run call each thing by one name. */
final class SameNamesTest {
  @TempDir private Path folder;
  private final List<Entry> history = new ArrayList<>();

  @Test
  void holdersAreClientsAndTheirClaimsAreAlive() throws IOException {
    line(EntryType.EVENT, new Actor.Nemesis(), Events.RUN, Map.of("concurrency", 10L));
    operation(13, "acquire", Map.of(), Map.of("token", 5L));
    operation(24, "acquire", Map.of(), Map.of("token", 6L));
    operation(13, "alive", Map.of("token", 5L), Map.of("token", 5L));

    assertThat(texts(new LockWorkload()))
        .allSatisfy((_, text) ->
            assertThat(text)
                .contains("Client 3 on n1 acquired the lock on key k, from 1.0000 s to 2.0000 s")
                .contains("However, client 4 on n1", "its alive operation")
                .doesNotContainPattern("(?i)process \\d|client (13|24)|\\d\\.0 ms"));
  }

  @Test
  void operationsValuesAndStretchesHaveOneName() throws IOException {
    line(EntryType.EVENT, new Actor.Nemesis(), Events.RUN, Map.of("concurrency", 10L));
    operation(13, "write", 5L, 5L);
    kill("begin");
    kill("end");
    operation(24, "read", null, Nil.NIL);

    assertThat(texts(new RegisterWorkload()))
        .allSatisfy((_, text) ->
            assertThat(text)
                .contains("Let op1 be the write of 5 by client 3 on n1, from 1.0000 s to 2.0000 s")
                .contains("op2 be the read of nil by client 4", "Stretch 7", "Step 1, at 3.0000 s")
                .doesNotContainPattern("(?i)process \\d|of null|fault sequence|swarm"));
  }

  private void operation(int process, String f, @Nullable Object asked, Object answer) {
    line(EntryType.INVOKE, new Actor.Client(process), f, asked);
    line(EntryType.OK, new Actor.Client(process), f, answer);
  }

  private void kill(String phase) {
    Map<String, Object> fields =
        Map.of(
            "fault",
            1L,
            "phase",
            phase,
            "nodes",
            List.of("n1"),
            "stretch",
            7L,
            "applied",
            true,
            "proven",
            true);
    line(EntryType.INVOKE, new Actor.Nemesis(), "kill", fields);
    line(EntryType.INFO, new Actor.Nemesis(), "kill", fields);
  }

  /** Lines are a second apart. */
  private void line(EntryType type, Actor actor, String f, @Nullable Object value) {
    Entry line =
        Entry.line(history.size(), type, actor, f, value).withTime(history.size() * 1_000_000_000L);
    history.add(
        actor instanceof Actor.Client
            ? line.withKey("k").withNode("n1").withSession("s" + actor)
            : line);
  }

  /** By medium. A history that is read from a file, and therefore packed, must give the same. */
  private Map<String, String> texts(Workload workload) throws IOException {
    Judgement judgement = Judge.judge(history, workload.checkers(), Limits.DEFAULT);
    assertThat(
            Judge.judge(ReadHistory.packed(history.stream()), workload.checkers(), Limits.DEFAULT)
                .reason())
        .isEqualTo(judgement.reason());
    RunFiles files = new RunFiles(folder);
    RunSpec spec =
        RunSpec.of("reference")
            .withCluster("sim")
            .withWorkload(workload.name())
            .withClients(10, 0, 10_000);
    var description =
        new RunDescription(spec, List.of(), "2027-01-01T00:00:00Z", Map.of(), List.of(), Map.of());
    RunResult result =
        new RunResult(description, Backends.named("sim"), true, "", files, judgement, 1);
    result.write(history);
    var terminal = new ByteArrayOutputStream();
    VerdictText.text(
        result, new PrintStream(terminal, true, StandardCharsets.UTF_8), new Screen(false, false));
    return Map.of(
        "terminal", terminal.toString(StandardCharsets.UTF_8),
        "junit", Files.readString(files.junit()),
        "summary", Files.readString(files.summary()),
        "page", Files.readString(files.report()));
  }
}
