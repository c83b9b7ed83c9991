package dev.assay.core.spi;

import java.util.List;

/**
 * The state of the run that is visible to a generator.
 *
 * @param nowNanos the time since the run began
 * @param free the processes without an open operation, in ascending slot order
 * @param slots the number of clients; a process's slot is its number modulo this
 * @param nodes slot s is pinned to the node at index s modulo the number of nodes
 */
public record Context(long nowNanos, List<Integer> free, int slots, List<String> nodes) {
  public Context {
    free = List.copyOf(free);
    nodes = List.copyOf(nodes);
  }
}
