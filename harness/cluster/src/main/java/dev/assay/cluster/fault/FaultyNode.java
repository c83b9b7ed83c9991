package dev.assay.cluster.fault;

import dev.assay.cluster.assertion.AssertionFile;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.run.RunFiles;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;

/** A node as node faults see it. Calls block for a bounded time. */
public interface FaultyNode {
  default String name() {
    return statusPlan().name();
  }

  ServerDefinition server();

  /** Those of the nodes that are in its group, including itself. */
  default <N extends FaultyNode> List<N> groupAmong(Collection<N> nodes) {
    return nodes.stream()
        .filter(node -> node.statusPlan().numbers().equals(statusPlan().numbers()))
        .toList();
  }

  /** Its plan, with a client port on 127.0.0.1 for status queries that bypass all faults. */
  NodePlan statusPlan();

  /** False if it is known not to listen for clients, so that a status query is pointless. */
  default boolean listens() {
    return true;
  }

  /**
   * Whether a process that is not the node's holds its client port, as when the node's command only
   * asks a service manager to run the server.
   */
  default boolean servedElsewhere() throws IOException {
    return false;
  }

  /** Queries its status. */
  default NodeStatus status() {
    return server().probe().status(statusPlan());
  }

  /** The file that holds its output. */
  default Path log() {
    return statusPlan().folder().resolve("server.log");
  }

  /** The file of its assertions, if that is on this machine. */
  default Optional<AssertionFile> assertions() {
    return Optional.empty();
  }

  /** Whether it has a process. The driver asks, so this must not wait for a start to finish. */
  default boolean runs() {
    return running().isPresent();
  }

  /** Its running process, if any. */
  default Optional<? extends Life> running() {
    return latest().filter(Life::running);
  }

  /** The faults that excuse its exit, which then counts as provoked. */
  Excuses excuses();

  /** Its latest process, running or not. */
  Optional<? extends Life> latest();

  /** Whether a fault is to blame for a server's exit; called after the exit. See {@link Exit}. */
  default boolean provoked(Life ended) {
    return excuses().cover(ended, Exit.of(ended.exit(), () -> NodeHealth.logTail(this)));
  }

  /** Blames a server's exit on the fault during which it exited, if that excuses it. */
  default void settle() {
    if (!excuses().isEmpty()) {
      var _ = latest().filter(life -> !life.running()).map(this::provoked);
    }
  }

  /** Stops excusing future exits by this fault. */
  default void endExcuse(int fault) {
    settle();
    excuses().remove(fault);
  }

  /** Starts the node; returns once the server's own program runs or has already exited. */
  Life start() throws IOException, InterruptedException;

  /** The running image and command, as the host reports them; empty if the node is down. */
  String program() throws IOException;

  /** Called at a power loss, right after the signal that kills it. Must not block. */
  default void powerOff() {}

  /** Selects the version of the next start: the first one, or the one under test. */
  void useVersion(boolean older) throws IOException;

  /** Makes a stopped node's next start read its plan and folder afresh. */
  void renew() throws IOException;

  /** Called for a stopped node whose machine has lost power, and with it all that is in memory. */
  default void lostPower() {}

  /** Empties a stopped node's data directory but keeps it, since it may be a mount. */
  default void eraseData() throws IOException {
    Path data = statusPlan().folder().resolve("data");
    if (!Files.isDirectory(data)) {
      return;
    }
    RunFiles.empty(data);
    // A power loss must not bring the files back.
    try (FileChannel names = FileChannel.open(data)) {
      names.force(true);
    }
  }

  /** Fills a stopped node's empty data directory from a copy, durably. */
  default void restoreData(Path copy) throws IOException {
    Path data = statusPlan().folder().resolve("data");
    DataFolder.copy(copy, DataFolder.entries(copy), data);
    DataFolder.sync(data);
  }

  /** Whether its container's engine reports an OOM kill of its latest process. May block. */
  default boolean ranOutOfMemory() {
    return false;
  }

  /** One server process of the node, from start to exit. */
  interface Life {
    /** The process id on the host. */
    long pid();

    boolean running();

    /** Its exit status once it has exited; empty if it {@link #leftItsProcess}. */
    OptionalInt exit();

    /** Whether it daemonized, outliving the started process. Its exit status is then unknown. */
    default boolean leftItsProcess() {
      return false;
    }

    /** Called when it first responds, and possibly again. */
    default void served() {}

    /** Its live processes; none remains after a kill. */
    default List<ProcessState> processes() {
      return ProcessTable.group(pid());
    }

    /** Whether the harness caused its exit. */
    AtomicBoolean provoked();
  }
}
