package dev.assay.cluster.bounds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Events;
import dev.assay.checker.history.Overrun;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.Ceiling;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.process.FakeSystem;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.run.HelperMark;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hostile nodes, hooks and client programs, with cgroups and without. */
@Timeout(120)
@Tag("runs")
final class BoundsIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String LOW = "processes=20,memory=96m,log=1m,disk=2m";
  private static final String ADDRESS = "127.0.0.1:1";
  private static final String SCRIPT =
      Path.of("src/test/resources/hostile.py").toAbsolutePath().toString();

  @TempDir private Path folder;
  private final List<NodeEvent> events = new CopyOnWriteArrayList<>();

  private String python = "";

  @BeforeEach
  void needsPython() throws IOException {
    assumeTrue(Program.isThere("python3"), "needs python3");
    // A wrapper on the PATH, such as pyenv's, would start processes that count against the bounds.
    Process lookup =
        new ProcessBuilder("python3", "-c", "import sys; print(sys.executable)").start();
    python = new String(lookup.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  @AfterEach
  void killWhatAFailedTestLeft() {
    left().forEach(it -> ProcessHandle.of(it.pid()).ifPresent(ProcessHandle::destroyForcibly));
  }

  /** The live processes that run in this test's folder. */
  private List<ProcessState> left() {
    return ProcessTable.all().stream().filter(this::runsHere).toList();
  }

  private boolean runsHere(ProcessState process) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + process.pid(), "cwd"))
          .startsWith(folder.toRealPath());
    } catch (IOException _) {
      return false;
    }
  }

  private ProcessCluster started(String way, String bounds, boolean cgroups) throws Exception {
    FakeSystem hostile =
        new FakeSystem() {
          @Override
          public Command command(NodePlan plan) {
            return new Command(List.of(python, SCRIPT, way), Map.of());
          }
        };
    ServerDefinition server = FakeSystem.server(hostile).with(Bounds.class, Bounds.parse(bounds));
    Topology one =
        new Topology(new NodeGroup("hostile", server, 1, Map.of(), false), List.of(), false);
    ProcessCluster cluster;
    if (cgroups) {
      assumeCgroups();
      cluster = ProcessCluster.open(one, folder, Set.of(), OptionalInt.empty());
    } else {
      NodePlan plan =
          PlannedNode.addressed(one, folder.resolve("nodes"), _ -> "127.0.0.1").getFirst().plan();
      cluster = ProcessCluster.onHost(server, plan, Set.of(), () -> true);
    }
    cluster.listen(events::add);
    var _ = cluster.faultyNode("n1").start();
    return cluster;
  }

  private void assumeCgroups() {
    Optional<Ceiling> trial =
        Ceiling.create(RunRecord.markOf(folder), "trial", 30, OptionalLong.of(1 << 30), false);
    trial.ifPresent(Ceiling::close);
    assumeTrue(trial.isPresent(), "cannot create cgroups");
  }

  private NodeEvent awaitEvent(String kind) throws Exception {
    assertThat(
            Deadline.in(LIMIT).poll(() -> events.stream().anyMatch(it -> it.kind().equals(kind))))
        .as("%s in %s", kind, events)
        .isTrue();
    return events.stream().filter(it -> it.kind().equals(kind)).findFirst().orElseThrow();
  }

  private void assertStopped(String bound) throws Exception {
    assertThat(awaitEvent(Events.DIED).provoked()).isTrue();
    assertThat(events.stream().map(NodeEvent::kind).filter(kind -> !kind.equals("started")))
        .containsExactly(Overrun.EVENT, Events.DIED);
    assertThat(awaitEvent(Overrun.EVENT).detail())
        .startsWith("Node n1 exceeded its bound of " + bound);
    assertThat(Deadline.in(LIMIT).poll(() -> left().isEmpty())).as("all are killed").isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "zombies, 20 processes and threads",
    "children, 20 processes and threads",
    "daemons, 20 processes and threads",
    "threads, 20 processes and threads",
    "memory, 96 MiB of memory",
    "memory-of-children, 96 MiB of memory",
    "shared-memory, 96 MiB of memory",
    "log, 1 MiB of log output",
    "disk, 2 MiB of disk space",
    "empty-files, 2 MiB of disk space"
  })
  @Tag("slow")
  void withoutCgroupsANodeOverABoundIsReportedAndThenKilled(String way, String bound)
      throws Exception {
    try (ProcessCluster _ = started(way, LOW, false)) {
      assertStopped(bound);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "zombies, 20 processes and threads",
    "hidden, 20 processes and threads",
    "memory-of-children, 96 MiB of memory",
    "log, 1 MiB of log output"
  })
  void withCgroupsANodeOverABoundIsReportedAndThenKilled(String way, String bound)
      throws Exception {
    try (ProcessCluster _ = started(way, LOW, true)) {
      assertStopped(bound);
    }
  }

  /** The node prints a byte for each process or MiB, and crashes at the kernel's limit. */
  @ParameterizedTest
  @CsvSource({"fork-burst, 20 processes and threads, 30", "memory-burst, 96 MiB of memory, 144"})
  void aCgroupHoldsANodeThatOutrunsTheWatchAndItsCrashIsNotBlamedOnIt(
      String way, String bound, long most) throws Exception {
    try (ProcessCluster _ = started(way, LOW, true)) {
      assertStopped(bound);
    }
    assertThat(log().chars().filter(each -> each == 1).count()).isBetween(1L, most);
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve("nodes/n1/server.log"));
  }

  /** It also ignores SIGTERM. */
  @Test
  void sharedPagesSparseFilesAndReapedChildrenDoNotCount() throws Exception {
    try (ProcessCluster cluster = started("innocent", LOW, false)) {
      assertThat(Deadline.in(LIMIT).poll(() -> log().contains("done") || events.size() > 1))
          .isTrue();
      WatchedNode.Local local =
          new WatchedNode.Local(
              cluster.faultyNode("n1"),
              Set.of(),
              List.of(folder.resolve("nodes/n1")),
              Optional.empty());
      WatchedNode node = new WatchedNode("n1", Bounds.parse(LOW), Set.of(), Optional.of(local));
      List<Census.Member> members =
          left().stream().map(each -> new Census.Member(each, Tenant.of(node), true)).toList();
      assertThat(members).hasSize(10);
      assertThat(MemoryUse.atMost(members)).isGreaterThan(96L << 20);
      assertThat(Audit.ofThisMachine().memory(Map.of(Tenant.of(node), members))).isEmpty();
      assertThat(Audit.ofThisMachine().disk(node)).isEmpty();
      assertThat(events).extracting(NodeEvent::kind).containsExactly("started");
    }
    assertThat(left()).isEmpty();
  }

  private BoundsWatch watch(String bounds, Audit audit) {
    WatchedNode node =
        new WatchedNode("n2", Bounds.parse(bounds), Set.of(ADDRESS), Optional.empty());
    return BoundsWatch.start(List.of(node), events::add, audit);
  }

  private Process helper(HelperMark mark, String way) throws IOException {
    return mark.on(new ProcessBuilder(python, SCRIPT, way)).directory(folder.toFile()).start();
  }

  @ParameterizedTest
  @CsvSource({
    "true, zombies, A client program of n2 exceeded its bound of 20 processes",
    "true, daemons, A client program of n2 exceeded its bound of 20 processes",
    "true, memory, A client program of n2 exceeded its bound of 96 MiB of memory",
    "false, daemons, Node n2 exceeded its bound of 20 processes"
  })
  void aClientProgramOrHookOverABoundIsKilledAndThatOfAnotherRunIsNot(
      boolean client, String way, String message) throws Exception {
    Process other;
    try (BoundsWatch _ = watch(LOW, Audit.ofThisMachine())) {
      other = helper(HelperMark.ofClient("127.0.0.1:2"), "memory");
      var _ = helper(client ? HelperMark.ofClient(ADDRESS) : HelperMark.ofHook(ADDRESS), way);
      assertThat(awaitEvent(Overrun.EVENT).detail()).startsWith(message);
    }
    assertThat(Deadline.in(LIMIT).poll(() -> left().size() <= 1)).isTrue();
    assertThat(left()).extracting(ProcessState::pid).containsExactly(other.pid());
  }

  @Test
  void programsThatStayBelowTheBoundOnProcessesAreBoundedTogether() throws Exception {
    try (BoundsWatch _ = watch("processes=4", Audit.ofThisMachine())) {
      for (int program = 0; program < 9; program++) {
        var _ = helper(HelperMark.ofClient(ADDRESS), "few-children");
      }
      assertThat(awaitEvent(Overrun.EVENT).detail()).contains("together exceeded 32 processes");
    }
    assertThat(Deadline.in(LIMIT).poll(() -> left().isEmpty())).isTrue();
  }

  @Test
  void programsThatTogetherUseUpTheMachinesMemoryEndTheRun() throws Exception {
    try (BoundsWatch _ = watch("", new Audit(160 << 20, () -> 1 << 20))) {
      for (int program = 0; program < 3; program++) {
        var _ = helper(HelperMark.ofClient(ADDRESS), "some-memory");
      }
      assertThat(awaitEvent(Overrun.EVENT).detail()).contains("used up the machine's memory");
    }
  }
}
