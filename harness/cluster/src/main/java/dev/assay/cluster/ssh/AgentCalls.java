package dev.assay.cluster.ssh;

import dev.assay.cluster.Capabilities;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** The calls of the harness to the agent on a host, which runs one node at a time. */
interface AgentCalls {
  /**
   * A node to prepare, and the constants of its system.
   *
   * @param plan with the folder on the host, and the settings of both versions
   * @param bundles the checksums of the files that the run uses
   */
  record Order(
      NodePlan plan,
      Set<ActionKind> planned,
      Set<Integer> sshPorts,
      Set<String> bundles,
      long recoveryMillis,
      boolean answersAlone,
      boolean inheritsEnvironment,
      String versionLine,
      Map<String, String> olderVersion) {}

  long pid() throws IOException;

  long wallMillis() throws IOException;

  /** The faults that work on the host. {@code noRoot} is why the agent lacks root, or empty. */
  Capabilities capabilities(String noRoot) throws IOException, InterruptedException;

  /** Whether a program listens on this TCP port. */
  boolean listens(int port) throws IOException;

  /** Lays out a node without starting it. */
  void open(Order order) throws IOException;

  /** Starts the node's process. The harness has its state when this or a fault returns. */
  void start() throws IOException, InterruptedException;

  /** The start of a file in the node's folder; empty if it cannot be read. */
  byte[] read(String name) throws IOException;

  /** See {@code Life#served}. */
  void served() throws IOException;

  Evidence inject(FaultAction action) throws IOException, InterruptedException;

  Evidence heal(FaultAction action) throws IOException, InterruptedException;

  /** Heals everything, stops or kills the node, and sends the rest of its logs. */
  void stop(boolean kill) throws IOException, InterruptedException;

  /** Why the run's folder accepts no more files; empty if it does. */
  String unwritable() throws IOException;

  /** Deletes the stopped node's folder; with {@code data}, first sends its data. */
  void collect(boolean data) throws IOException;
}
