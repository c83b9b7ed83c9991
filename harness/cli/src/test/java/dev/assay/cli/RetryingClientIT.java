package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.linux.Program;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.Run;
import dev.assay.engine.RunOption;
import dev.assay.engine.RunResult;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.RunRequest;
import dev.assay.nemesis.Occasion;
import dev.assay.nemesis.Walks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Lost replies, on the benchmark's Paxos server with a table of the clients' request ids, and a
 * client that retries.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class RetryingClientIT {
  private static final Path PAXOS = SourceTree.ofProject().root().resolve("examples/mutants/paxos");
  private static final List<String> KINDS = List.of("kill", "partition-one", "pause");
  private static final int STRETCHES = 12;
  private static final int MOST_SEEDS = 6;
  private static final String IS_NEW = "command->request > last->serial";

  @TempDir private Path folder;

  @BeforeEach
  void addDeduplication() throws IOException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("cc") && Program.isThere("python3"), "it needs cc and python3");
    copySources();
    edit("assay.yaml", "../client.py", "client.py\n  follows: leader");
    edit(
        "paxos.h",
        "uint64_t serial;\n  int64_t value",
        "uint64_t serial, client, request;\n  int64_t value");
    edit("paxos.h", "serial, succeeded;", "serial, succeeded, node;");
    edit("paxos.h", "Session sessions[SESSIONS];", "Session sessions[SESSIONS + 1024];");
    edit(
        "server.c",
        "char name[16];",
        """
        char name[16];
        int skip = 0;
        sscanf(line, "id %" SCNu64 " %" SCNu64 " %n", &command->client, &command->request, &skip);
        line += skip;
        """);
    edit(
        "store.c",
        "*session = (Session){command->serial, change(store, command)};",
        """
        Session *last = &store->sessions[SESSIONS + command->client %% 1024];
        uint64_t node = command->session / MAX_CLIENTS;
        if (%s) *last = (Session){command->request, change(store, command), node};
        *session = (Session){command->serial, last->succeeded, node};
        """
            .formatted(IS_NEW));
  }

  private void copySources() throws IOException {
    try (Stream<Path> sources = Files.list(PAXOS.resolve("src"));
        InputStream client = getClass().getResourceAsStream("/retrying/client.py")) {
      for (Path source : sources.toList()) {
        Files.copy(source, folder.resolve(source.getFileName()));
      }
      Files.copy(PAXOS.resolve("assay.yaml"), folder.resolve("assay.yaml"));
      Files.copy(Objects.requireNonNull(client), folder.resolve("client.py"));
    }
  }

  private void edit(String file, String old, String replacement) throws IOException {
    String text = Files.readString(folder.resolve(file));
    assertThat(text).containsOnlyOnce(old);
    Files.writeString(folder.resolve(file), text.replace(old, replacement));
  }

  @Test
  void aServerThatDeduplicatesIsValid() throws IOException, InterruptedException {
    build();
    for (int seed = 1; seed <= 2; seed++) {
      RunResult result = run(seed);
      assertThat(result.judgement().verdict())
          .as(result.judgement().reason())
          .isEqualTo(Verdict.VALID);
    }
  }

  @Test
  void aTableThatOnlyTheAskedNodeKeepsIsFound() throws IOException, InterruptedException {
    edit(
        "store.c", IS_NEW, IS_NEW + " || (command->request == last->serial && last->node != node)");
    assertFound();
  }

  @Test
  void aTableThatTheSnapshotLacksIsFound() throws IOException, InterruptedException {
    String restored = "store->cells.size = 0;";
    edit(
        "store.c",
        restored,
        restored + " memset(store->sessions + SESSIONS, 0, 1024 * sizeof(Session));");
    assertFound();
  }

  private void assertFound() throws IOException, InterruptedException {
    build();
    RunResult result = run(1);
    for (int seed = 2;
        seed <= MOST_SEEDS && result.judgement().verdict() != Verdict.INVALID;
        seed++) {
      result = run(seed);
    }
    assertThat(result.judgement().reason()).startsWith("Not linearizable");
  }

  private void build() throws IOException, InterruptedException {
    String command = "cd \"$0\" && cc -std=gnu2x -O1 -o server *.c";
    var _ = Program.run("", List.of("sh", "-c", command, folder.toString()));
  }

  private RunResult run(long seed) throws IOException, InterruptedException {
    RandomGenerator random = new Seed(seed).random();
    Walks walks = new Walks(KINDS, new Walks.Server(3, true, true), true);
    List<PlannedFault> plan = new ArrayList<>();
    for (int number = 1; number <= STRETCHES; number++) {
      Occasion row = number == 1 ? Occasion.FIRST_ELECTION : Occasion.LOST_REPLY;
      Stretch stretch = new Stretch(number, walks.of(List.of(row), random).steps());
      plan.addAll(new Plan(stretch.executed(0, plan.size())).stored());
    }
    RunRequest request = new RunRequest();
    request.own = RunSpec.Own.described(folder.resolve("assay.yaml").toString());
    request.set(RunOption.CLUSTER, "virtual");
    request.faults = KINDS;
    request.set(RunOption.CONCURRENCY, 6);
    request.set(RunOption.SEED, seed);
    request.set(RunOption.START_DATE, Instant.parse("2026-01-01T00:00:00Z"));
    TestDefinition test = request.tests().getFirst();
    ScriptedRun script = new ScriptedRun(test.spec().withTimeLimitMillis(100), plan);
    RunResult result =
        Run.trial(test.with(script), folder.resolve("results"), _ -> {}, false).result();
    System.out.println("seed " + seed + ": " + result.judgement().reason());
    return result;
  }
}
