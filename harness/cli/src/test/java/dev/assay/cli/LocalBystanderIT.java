package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.disk.WipeAndRollbackFaults;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.cluster.process.Sandbox;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.proc.ProcessTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A local run harms no other process, and opens no port to other machines. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Order(4)
@Tag("slow")
final class LocalBystanderIT {
  @TempDir private Path folder;

  @Test
  void noFaultOnProcessesHarmsABystanderAndNorDoesCtrlC() throws Exception {
    everyFault("process", ProcessCluster.capabilities());
  }

  @Test
  void noFaultInNamespacesHarmsABystanderAndNorDoesCtrlC() throws Exception {
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    everyFault("namespace", Sandbox.here().capabilities());
  }

  private void everyFault(String cluster, Capabilities possible) throws Exception {
    Set<ActionKind> actions = new TreeSet<>(possible.actions());
    // The reference server has fixed members; etcd gets this fault below.
    actions.remove(ActionKind.MEMBERSHIP);
    // It claims no clock drift, and sends no datagrams. Clock jumps and holds use the same means.
    actions.removeAll(Set.of(ActionKind.CLOCK_RATE, ActionKind.DATAGRAMS));
    // Nor does it claim to survive a loss of synced data. Those faults kill as the others do.
    actions.removeAll(WipeAndRollbackFaults.KINDS);
    try (PausedRun run = PausedRun.begin(folder, actions, "--cluster " + cluster);
        LocalBystander bystander = LocalBystander.start()) {
      run.awaitPause();
      bystander.assertUnharmed();
      run.pressCtrlC();
      bystander.assertUnharmed();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "reference, sh",
    "zookeeper, sh",
    "etcd, etcd",
    "nats, nats-server",
    "redis, redis-server"
  })
  void aRunListensOnlyOnLoopbackAndTheCleanupAfterItsKillSparesABystander(
      String system, String program) throws Exception {
    assumeTrue(Program.isThere(program) && Program.isThere("ss"), "needs ss and " + program);
    Set<ActionKind> actions = system.equals("etcd") ? Set.of(ActionKind.MEMBERSHIP) : Set.of();
    try (PausedRun run = PausedRun.begin(folder, actions, "--system " + system);
        LocalBystander bystander = LocalBystander.start()) {
      run.awaitPause();
      List<Long> pids =
          Stream.concat(Stream.of(run.harness().toHandle()), run.harness().descendants())
              .map(ProcessHandle::pid)
              .toList();
      assertThat(listening(pids.subList(1, pids.size()))).hasSizeGreaterThanOrEqualTo(6);
      assertThat(listening(pids))
          .allMatch(address -> address.matches("(127\\.|\\[::ffff:127\\.|\\[::1]).*"));
      run.kill();
      run.clean();
      assertThat(pids)
          .allMatch(pid -> ProcessTable.find(pid).filter(state -> !state.dead()).isEmpty());
      bystander.assertUnharmed();
    }
  }

  /** The local addresses of these processes' listening TCP and UDP sockets. */
  private static List<String> listening(List<Long> pids) throws Exception {
    return Program.run("", List.of(Program.path("ss"), "-Hlntup"))
        .lines()
        .filter(line -> pids.stream().anyMatch(pid -> line.contains("pid=" + pid + ",")))
        .map(line -> line.split(" +", -1)[4])
        .toList();
  }
}
