package dev.assay.workloads;

import java.util.List;

/**
 * Where a run's nodes live.
 *
 * @param root the run's folder
 * @param prefix what the path of each of its nodes begins with
 * @param folders those that must be there before anything else, outermost first
 * @param moving whether the nodes may get another owner on a ring: their positions then begin anew
 */
record NodePaths(String root, String prefix, List<String> folders, boolean moving) {
  private static final String TOP = "/assay";

  /** In a folder of the run's own. */
  NodePaths(String scope) {
    this(TOP + "/" + scope, TOP + "/" + scope + "/", List.of(TOP, TOP + "/" + scope), false);
  }

  /** Below one key of a ring, so that all have the same owner. */
  static NodePaths below(String key) {
    return new NodePaths("/" + key, "/" + key + "/", List.of("/" + key), true);
  }

  /** Each node is a key of a ring, with an owner of its own. */
  static NodePaths beside(String key) {
    return new NodePaths("/", "/" + key + "-", List.of("/" + key), true);
  }

  String of(String name) {
    return prefix + name;
  }

  /** What {@link #of} was asked for; a path that lies elsewhere as it is. */
  String key(String path) {
    return path.startsWith(prefix) ? path.substring(prefix.length()) : path;
  }
}
