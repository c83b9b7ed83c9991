package dev.assay.checker.ephemeral;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The operation names and wording of a workload whose objects end with their session.
 *
 * @param own the operation that creates an object
 * @param drop the operation that deletes one without ending its session; null if there is none
 * @param list the operation that lists the objects
 * @param known all operations
 * @param noun such as "node"
 * @param doesOwn such as "create znode"
 */
record Terms(
    String guarantee,
    String own,
    @Nullable String drop,
    String list,
    Set<String> known,
    String noun,
    String doesOwn) {
  static final Terms NODES =
      new Terms(
          "ephemerals",
          "own",
          null,
          "list",
          Set.of("own", "leave", "die", "touch", "move", "list"),
          "znode",
          "create znode");

  static final Terms MEMBERS =
      new Terms(
          "membership",
          "join",
          "quit",
          "members",
          Set.of("join", "quit", "leave", "die", "members"),
          "member",
          "join as member");
}
