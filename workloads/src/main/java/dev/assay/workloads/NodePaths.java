package dev.assay.workloads;

import dev.assay.core.system.Clients.TreeWorkload;
import java.util.List;

/**
 * The paths of a run's znodes.
 *
 * @param root the run's folder
 * @param prefix the prefix of every path
 * @param folders the folders to create first, outermost first
 * @param moving whether the znodes may change owner on a ring, which restarts their positions
 */
record NodePaths(String root, String prefix, List<String> folders, boolean moving) {
  /** Paths in the run's own folder. */
  NodePaths(String scope) {
    this(
        TreeWorkload.folder(scope),
        TreeWorkload.folder(scope) + "/",
        List.of(TreeWorkload.TOP, TreeWorkload.folder(scope)),
        false);
  }

  /** Paths below one key of a ring, so that all have the same owner. */
  static NodePaths below(String key) {
    return new NodePaths("/" + key, "/" + key + "/", List.of("/" + key), true);
  }

  /** Paths that are separate keys of a ring, each with its own owner. */
  static NodePaths beside(String key) {
    return new NodePaths("/", "/" + key + "-", List.of("/" + key), true);
  }

  String of(String name) {
    return prefix + name;
  }

  /** The full form of a path that takes the run's folder as its root. */
  String absolute(String path) {
    return path.equals("/") ? root : root + path;
  }

  /** The inverse of {@link #of}; other paths are returned unchanged. */
  String key(String path) {
    return path.startsWith(prefix) ? path.substring(prefix.length()) : path;
  }
}
