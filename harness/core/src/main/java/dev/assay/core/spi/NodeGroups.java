package dev.assay.core.spi;

import dev.assay.checker.KnownNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names of a cluster's nodes, by group. Plans and histories refer to the main group, which
 * clients use, by the empty string.
 *
 * @param mainName the main group's name for the user; empty if it has none or it is not needed
 * @param others in start order
 */
public record NodeGroups(String mainName, List<String> main, Map<String, List<String>> others) {
  public static NodeGroups of(Cluster cluster) {
    return new NodeGroups("", cluster.nodes(), cluster.otherGroups());
  }

  /** The names of the nodes of a group of this size. */
  public static List<String> names(String group, int size) {
    String prefix = group.isEmpty() ? "n" : group + "-";
    return IntStream.rangeClosed(1, size).mapToObj(number -> prefix + number).toList();
  }

  /** A cluster without other groups. */
  public static NodeGroups of(List<String> main) {
    return new NodeGroups("", main, Map.of());
  }

  /**
   * A group's name as plans write it. Throws {@link IllegalArgumentException}, which lists the
   * groups, if it is unknown.
   */
  public String canonical(String group) {
    if (group.isEmpty() || group.equals(mainName)) {
      return "";
    }
    if (others.containsKey(group)) {
      return group;
    }
    List<String> known =
        Stream.concat(Stream.of(mainName), others.keySet().stream())
            .filter(name -> !name.isEmpty())
            .toList();
    throw new IllegalArgumentException(
        known.isEmpty()
            ? "this system has no groups of nodes: remove '%s:'".formatted(group)
            : KnownNames.unknown("group of nodes", group, known));
  }

  /** The nodes of a group; throws as {@link #canonical} does. */
  public List<String> nodes(String group) {
    return others.getOrDefault(canonical(group), main);
  }

  /** All nodes, the main group's first. */
  public List<String> all() {
    return each().flatMap(List::stream).toList();
  }

  /** The groups that have one of these nodes. */
  public Stream<List<String>> containing(List<String> nodes) {
    return each().filter(group -> !Collections.disjoint(group, nodes));
  }

  private Stream<List<String>> each() {
    return Stream.concat(Stream.of(main), others.values().stream());
  }
}
