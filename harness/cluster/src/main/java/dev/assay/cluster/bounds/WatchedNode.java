package dev.assay.cluster.bounds;

import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.linux.Ceiling;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.Bounds.Resource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A node whose use of this machine is bounded, with its hooks and client programs.
 *
 * @param addresses each {@code host:port} by which hooks and client programs know it
 * @param local empty if the server runs elsewhere, or is not the harness's
 */
public record WatchedNode(
    String name, Bounds bounds, Set<String> addresses, Optional<Local> local) {

  /**
   * A server on this machine.
   *
   * @param marks the {@code NAME=value} entries in its processes' environment; empty if it has none
   * @param folders the folders that only it writes to, which need not exist
   */
  public record Local(
      FaultyNode server, Set<String> marks, List<Path> folders, Optional<Ceiling> ceiling) {}

  /**
   * Creates a node's cgroups, at one and a half times its bounds, so that the watch usually acts
   * first. Memory is limited only if the user has set its bound, since servers size their heaps and
   * caches by a cgroup's limit. See {@link Ceiling#create}.
   */
  public static Optional<Ceiling> ceiling(
      String mark, String node, Bounds bounds, boolean inCgroup) {
    long processes = bounds.limit(Resource.PROCESSES, 0);
    Long bytes = bounds.given().get(Resource.MEMORY);
    OptionalLong memory = bytes == null ? OptionalLong.empty() : OptionalLong.of(bytes * 3 / 2);
    return Ceiling.create(mark, node, processes * 3 / 2, memory, inCgroup);
  }

  Optional<Ceiling> ceiling() {
    return local.flatMap(Local::ceiling);
  }
}
