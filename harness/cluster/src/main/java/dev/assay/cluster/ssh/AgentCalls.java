package dev.assay.cluster.ssh;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.packet.HostStack;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.Claims;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
      HostStack.Access access,
      Set<String> bundles,
      Claims claims,
      boolean answersAlone,
      boolean inheritsEnvironment,
      Abilities.Upgrade upgrade,
      Bounds bounds,
      Abilities.@Nullable User user) {}

  /**
   * What the agent finds on its host.
   *
   * @param warning what a run cannot protect there, or empty
   * @param addresses all from which its node may connect to others
   * @param unfiltered why its node's ports cannot be closed to other machines, or empty
   */
  record Facts(
      Capabilities capabilities, String warning, String unfiltered, Set<String> addresses) {}

  long pid() throws IOException;

  long wallMillis() throws IOException;

  /** Call it once, before any run. {@code noRoot} is why the agent lacks root, or empty. */
  Facts examine(String noRoot) throws IOException, InterruptedException;

  /** A TCP port of a node at this address on which another program listens, or 0. */
  int taken(String address, NodePlan plan) throws IOException;

  /** See {@link Loader#missing(java.nio.file.Path)}. */
  String missing(String program) throws IOException, InterruptedException;

  /** Opens a {@link PortTrial}. {@link #endTrial} must follow. */
  void beginTrial(String address, int port) throws IOException;

  void endTrial() throws IOException, InterruptedException;

  /** Replaces the secrets that the agent masks in a node's output before it shortens that. */
  void mask(List<String> secrets) throws IOException;

  /** Lays out a node and protects its ports, without starting it. */
  void open(Order order) throws IOException, InterruptedException;

  /** Starts the node's process. The harness has its state when this or a fault returns. */
  void start() throws IOException, InterruptedException;

  /** The start of a file in the node's folder; empty if it cannot be read. */
  byte[] read(String name) throws IOException;

  /** See {@code Life#served}. */
  void served() throws IOException, InterruptedException;

  /** See {@code Cluster#finishAssertions}. */
  void finishAssertions() throws IOException, InterruptedException;

  Evidence inject(FaultAction action) throws IOException, InterruptedException;

  Evidence heal(FaultAction action) throws IOException, InterruptedException;

  /** Heals everything, stops or kills the node, and sends the rest of its logs. */
  void stop(boolean kill) throws IOException, InterruptedException;

  /** Why the run's folder accepts no more files; empty if it does. */
  String unwritable() throws IOException;

  /** Deletes the stopped node's folder; with {@code data}, first sends its data. */
  void collect(boolean data) throws IOException;
}
