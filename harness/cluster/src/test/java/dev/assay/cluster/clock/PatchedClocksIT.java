package dev.assay.cluster.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.FakeSystem;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.SystemAdapter;
import dev.assay.core.system.SystemDefinition;
import dev.assay.history.fault.Parameters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clock faults on processes without libfaketime, compared with the times that these log. */
@Timeout(300)
@Tag("runs")
final class PatchedClocksIT {
  private static final Path RESOURCES = Path.of("src/test/resources").toAbsolutePath();
  private static final String PYTHON = "/usr/bin/python3";
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final long HOUR = 3_600;

  @TempDir private Path folder;
  @TempDir private Path build;
  private int faults;

  @BeforeEach
  void needsThePatch() {
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "it needs x86-64");
    assumeTrue(Files.exists(Path.of(PYTHON)), "it needs python3");
  }

  private static <T> T await(Consumer<Consumer<T>> call) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    call.accept(answer::complete);
    return answer.orTimeout(60, TimeUnit.SECONDS).join();
  }

  /** One node, which claims a drift of 50 %. The script has a placeholder for the port. */
  private ProcessCluster start(String script) throws IOException {
    FakeSystem system =
        new FakeSystem() {
          @Override
          public Command command(NodePlan plan) {
            String line = script.replace("PORT", "" + plan.clientPort());
            return new Command(List.of("sh", "-c", line), Map.of());
          }
        };
    SystemDefinition plain = new SystemAdapter(system).define(Map.of());
    SystemDefinition claiming =
        new SystemDefinition(
            plain.server().with(Abilities.ClockDrift.class, new Abilities.ClockDrift(500_000)),
            plain.clients());
    ProcessCluster cluster =
        ProcessCluster.open(
            claiming.topology(1, Map.of()), folder, NodeClocks.actions(), OptionalInt.empty());
    assertThat(PatchedClocksIT.<String>await(cluster::start)).isEmpty();
    return cluster;
  }

  private static String python(String manner) {
    return "LD_PRELOAD= "
        + PYTHON
        + " -S "
        + RESOURCES.resolve("clocks.py")
        + " PORT "
        + manner
        + "; :";
  }

  private String go() throws IOException, InterruptedException {
    return go("0", "clocks.go");
  }

  private String go(String cgo, String source) throws IOException, InterruptedException {
    assumeTrue(Program.isThere("go"), "it needs go");
    Path server = build.resolve("server");
    ProcessBuilder compiler =
        new ProcessBuilder("go", "build", "-ldflags=-s -w", "-o", "" + server, source)
            .directory(RESOURCES.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    compiler.environment().put("CGO_ENABLED", cgo);
    assertThat(compiler.start().waitFor()).isZero();
    return "exec " + server + " PORT";
  }

  private FaultAction action(ActionKind kind, Map<String, Object> parameters) {
    return new FaultAction(faults++, kind, List.of("n1"), List.of(), parameters);
  }

  private FaultAction jump(long seconds) {
    return action(ActionKind.CLOCK_JUMP, Map.of("offsetMillis", 1_000 * seconds));
  }

  private static Evidence proven(Consumer<Consumer<Evidence>> call) {
    Evidence seen = await(call);
    assertThat(seen.proven()).as(seen.proof()).isTrue();
    return seen;
  }

  /** A line that the node has begun after this call. */
  private double[] nextLine() throws IOException, InterruptedException {
    Path log = folder.resolve("nodes/n1/clocks");
    assertThat(Deadline.in(LIMIT).poll(() -> Files.exists(log))).isTrue();
    int next = Files.readAllLines(log).size() + 1;
    assertThat(Deadline.in(LIMIT).poll(() -> Files.readAllLines(log).size() > next + 1)).isTrue();
    return Stream.of(Files.readAllLines(log).get(next).split(" ", -1))
        .mapToDouble(Double::parseDouble)
        .toArray();
  }

  /** Whether the first {@code clocks} numbers of the next line are this far ahead. */
  private boolean isAhead(long seconds, int clocks) throws IOException, InterruptedException {
    double before = System.currentTimeMillis() / 1e3;
    double[] line = nextLine();
    double after = System.currentTimeMillis() / 1e3;
    return Arrays.stream(line, 0, clocks)
        .allMatch(read -> read - seconds >= before - 1 && read - seconds <= after);
  }

  private void shiftsAcrossARestart(String script, int clocks) throws Exception {
    try (ProcessCluster cluster = start(script)) {
      FaultAction back = jump(-HOUR);
      assertThat(proven(done -> cluster.inject(back, done)).proof()).endsWith("of -3600000 ms");
      assertThat(isAhead(-HOUR, clocks)).isTrue();
      FaultAction kill = action(ActionKind.KILL, Map.of());
      var _ = proven(done -> cluster.inject(kill, done));
      var _ = proven(done -> cluster.heal(kill, done));
      assertThat(Deadline.in(LIMIT).poll(() -> isAhead(-HOUR, clocks))).isTrue();
      var _ = proven(done -> cluster.heal(back, done));
      assertThat(isAhead(0, clocks)).isTrue();
    }
  }

  @Test
  void allClockFunctionsOfAChildProcessAreShiftedAcrossARestart() throws Exception {
    shiftsAcrossARestart(python(""), 3);
  }

  @Test
  @Tag("release")
  void aStaticGoProgramIsShiftedAcrossARestart() throws Exception {
    shiftsAcrossARestart(go(), 1);
  }

  /** Its C code ends each round with a timed wait, so a line shows that this has returned. */
  @Test
  @Tag("release")
  void theGoAndTheCCodeOfOneProgramAreEachShiftedOnce() throws Exception {
    assumeTrue(Program.isThere("gcc"), "it needs gcc");
    assumeTrue(ClockLibrary.find().isPresent(), "it needs libfaketime");
    try (ProcessCluster cluster = start(go("1", "cgoclocks.go"))) {
      for (long seconds : List.of(HOUR, -HOUR)) {
        FaultAction jump = jump(seconds);
        var _ = proven(done -> cluster.inject(jump, done));
        assertThat(Deadline.in(LIMIT).poll(() -> isAhead(seconds, 4))).isTrue();
        var _ = proven(done -> cluster.heal(jump, done));
        assertThat(Deadline.in(LIMIT).poll(() -> isAhead(0, 4))).isTrue();
      }
    }
  }

  @Test
  void aPausedNodeStaysPausedAndWakesUpWithTheShiftedClock() throws Exception {
    try (ProcessCluster cluster = start(python(""))) {
      var _ = nextLine();
      FaultAction pause = action(ActionKind.PAUSE, Map.of());
      var _ = proven(done -> cluster.inject(pause, done));
      long logged = Files.size(folder.resolve("nodes/n1/clocks"));
      FaultAction jump =
          action(
              ActionKind.CLOCK_JUMP,
              Map.of("offsetMillis", 1_000 * HOUR, FaultAction.WAIT_MILLIS, 500L));
      assertThat(PatchedClocksIT.<Evidence>await(done -> cluster.inject(jump, done)).proven())
          .isFalse();
      assertThat(folder.resolve("nodes/n1/clocks")).hasSize(logged);
      var _ = proven(done -> cluster.heal(pause, done));
      assertThat(isAhead(HOUR, 3)).isTrue();
    }
  }

  @Test
  void aServerThatSleepsUntilAWallClockTimeIsLeftAlone() throws Exception {
    try (ProcessCluster cluster = start(python("waits"))) {
      var _ = nextLine();
      Evidence seen = await(done -> cluster.inject(jump(HOUR), done));
      assertThat(seen.wasInapplicable()).isTrue();
      assertThat(seen.proof()).contains("sleeps until times on the wall clock");
      assertThat(isAhead(0, 3)).isTrue();
    }
  }

  @Test
  void aSleepThatBeginsUnderThePatchEndsTheShiftAndIsReported() throws Exception {
    try (ProcessCluster cluster = start(python("late"))) {
      var _ = nextLine();
      FaultAction jump = jump(HOUR);
      var _ = PatchedClocksIT.<Evidence>await(done -> cluster.inject(jump, done));
      assertThat(Deadline.in(LIMIT).poll(() -> isAhead(0, 3))).isTrue();
      assertThat(proven(done -> cluster.heal(jump, done)).details())
          .containsEntry(Events.UNSHIFTED_DEADLINES, true);
      Evidence next = await(done -> cluster.inject(jump(-HOUR), done));
      assertThat(next.wasInapplicable()).isTrue();
    }
  }

  @Test
  void aProgramThatImportsATimedWaitIsKnownBeforeItWaits() throws Exception {
    assumeTrue(Program.isThere("gcc"), "it needs gcc");
    String source =
        """
        #include <pthread.h>
        #include <unistd.h>
        void *wait_for = pthread_cond_timedwait;
        int main(void) { return pause(); }
        """;
    Path program = build.resolve("program");
    var _ = Program.run(source, List.of("gcc", "-xc", "-pthread", "-o", "" + program, "-"));
    Process waiting = new ProcessBuilder("" + program).start();
    try {
      assertThat(WallDeadlines.areUsedBy(waiting.pid())).isTrue();
    } finally {
      waiting.destroyForcibly();
    }
  }

  @Test
  void theMonotonicClockOfAnotherRuntimeIsLeftAlone() throws Exception {
    try (ProcessCluster cluster = start(python(""))) {
      Evidence seen = await(done -> cluster.inject(action(ActionKind.CLOCK_RATE, Map.of()), done));
      assertThat(seen.wasInapplicable()).isTrue();
      assertThat(seen.proof()).contains("is not written in Go");
    }
  }

  /** The speed of the monotonic clock, measured with the node's wall clock. */
  private double speed() throws IOException, InterruptedException {
    double[] first = nextLine();
    Deadline.in(Duration.ofSeconds(1)).sleep();
    double[] last = nextLine();
    return (last[1] - first[1]) / (last[0] - first[0]);
  }

  @Test
  @Tag("release")
  void aMonotonicClockChangesItsSpeedAndNeverGoesBack() throws Exception {
    try (ProcessCluster cluster = start(go())) {
      for (int round = 0; round < 40; round++) {
        long percent = round % 2 == 0 ? 100 : -100;
        FaultAction rate = action(ActionKind.CLOCK_RATE, Map.of(Parameters.OF_CLAIM, percent));
        assertThat(proven(done -> cluster.inject(rate, done)).proof()).contains("monotonic clock");
        if (round < 2) {
          assertThat(speed()).isCloseTo(1 + percent / 200.0, within(0.1));
        }
        var _ = proven(done -> cluster.heal(rate, done));
      }
      assertThat(speed()).isCloseTo(1, within(0.1));
    }
  }
}
