package dev.assay.cluster.ssh;

import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The calls of an agent to the harness, about the node of the current run. */
interface HarnessCalls {
  /**
   * How to start the node, with the host's paths.
   *
   * @param path folders to put in front of the {@code PATH}
   * @param folders to create, relative to the node's folder
   */
  record Launch(
      SystemUnderTest.Command command,
      List<String> path,
      List<String> folders,
      List<NodeFile> files) {}

  /** A configuration file. Unless it has {@code changed}, the host's copy stays if it exists. */
  @SuppressWarnings("ArrayRecordComponent")
  record NodeFile(String name, byte[] content, boolean executable, boolean changed) {}

  /** The node's latest process; {@code exit} is -1 while its status is unknown. */
  record ProcessView(long pid, boolean running, int exit, boolean daemon, boolean provoked) {}

  Launch launch(Map<String, String> settings) throws IOException;

  NodeStatus status() throws IOException;

  SystemUnderTest.DurableFiles durableFiles(List<String> names) throws IOException;

  /** Whether most nodes of its group run or are being restarted. */
  boolean majorityRuns() throws IOException;

  /** Shows the user a warning about the host, unless it is empty. */
  void warn(String warning) throws IOException;

  /** Reports a start or an exit. Calls come in order. */
  void changed(NodeEvent event, ProcessView process) throws IOException;

  /** Writes gzipped bytes at an offset of a file, named relative to the node's folder. */
  void write(String name, long offset, byte[] gzipped) throws IOException;
}
