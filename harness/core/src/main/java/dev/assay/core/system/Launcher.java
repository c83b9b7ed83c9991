package dev.assay.core.system;

import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Starts a node as a process. Called from any thread. The settings are the node's own, which differ
 * from the run's before an upgrade.
 */
public interface Launcher {
  NodePorts ports();

  /** Writes a node's configuration and returns its command. Called before each start. */
  Command command(NodePlan plan);

  /** The server's version, or empty if unknown. May block for a few seconds. */
  default String version(Map<String, String> settings) {
    return "";
  }

  /** What this machine lacks to start a node, and how to get it; empty if nothing. */
  default String missing(Map<String, String> settings) {
    return "";
  }

  /** The programs that the command finds on the {@code PATH}; hosts get a copy. */
  default List<Path> programs() {
    return List.of();
  }

  /** Whether a node gets all environment variables of the harness, and not a clean set. */
  default boolean inheritsEnvironment() {
    return false;
  }

  /** Whether a node opens ports on all interfaces, whichever address it is given. */
  default boolean listensOnAllInterfaces(Map<String, String> settings) {
    return false;
  }
}
