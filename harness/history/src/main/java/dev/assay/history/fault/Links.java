package dev.assay.history.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Computes the directed links that a network fault affects, as [from, to] pairs.
 *
 * @param hit the fault's nodes
 * @param order the nodes of the fault's group, in the drawn order
 * @param all the nodes of all groups
 * @param main the nodes that clients use
 * @param peers whether faults can affect the links between nodes, and not only client links
 */
public record Links(
    List<String> hit,
    List<String> order,
    List<String> all,
    List<String> main,
    boolean peers,
    Map<String, Object> parameters) {
  /** The end of a link that represents all clients. */
  public static final String CLIENTS = "clients";

  /** The links between the fault's side and the other, in both directions. */
  List<List<String>> split() {
    return between(ownSide(), otherSide());
  }

  /** One direction of {@link #split}. */
  List<List<String>> oneWay() {
    boolean inbound = Boolean.TRUE.equals(parameters.get(Parameters.INBOUND));
    return inbound ? from(otherSide(), ownSide()) : from(ownSide(), otherSide());
  }

  /** Other groups stay with the larger side, unless the whole group is cut off from them. */
  private List<String> ownSide() {
    boolean larger = 2 * hit.size() > order.size() && hit.size() < order.size();
    return larger ? concat(hit, without(all, order)) : hit;
  }

  private List<String> otherSide() {
    return without(concat(order, without(all, order)), ownSide());
  }

  /** The links between clients and the fault's nodes, in both directions. */
  List<List<String>> ofClients() {
    return between(List.of(CLIENTS), hit.stream().filter(main::contains).toList());
  }

  /** All links that begin or end at the fault's nodes, including client links. */
  List<List<String>> around() {
    List<List<String>> ofPeers = concat(from(hit, hit), between(hit, without(all, hit)));
    return peers ? concat(ofPeers, ofClients()) : ofClients();
  }

  /** Cuts two halves off from each other, while the first node still sees both. */
  List<List<String>> bridge() {
    List<String> others = order.subList(1, order.size());
    int half = others.size() / 2;
    return between(others.subList(0, half), others.subList(half, others.size()));
  }

  /**
   * Cuts links so that every node sees a different majority: its neighbours on a ring. With three
   * nodes that would be all of them, so one link is cut instead, and only one node sees both
   * others.
   */
  List<List<String>> majorityRing() {
    int count = order.size();
    if (count == 3) {
      return between(List.of(order.get(0)), List.of(order.get(2)));
    }
    // A majority is count / 2 + 1 nodes: the node itself, and half of the others on each side.
    int reach = Math.ceilDiv(count / 2, 2);
    List<List<String>> links = new ArrayList<>();
    for (int one = 0; one < count; one++) {
      for (int other = 0; other < count; other++) {
        int around = Math.floorMod(one - other, count);
        if (Math.min(around, count - around) > reach) {
          links.add(List.of(order.get(one), order.get(other)));
        }
      }
    }
    return links;
  }

  static List<List<String>> between(List<String> some, List<String> others) {
    return concat(from(some, others), from(others, some));
  }

  static List<List<String>> from(List<String> some, List<String> others) {
    return some.stream()
        .flatMap(one -> without(others, List.of(one)).stream().map(other -> List.of(one, other)))
        .toList();
  }

  private static List<String> without(List<String> nodes, List<String> some) {
    return nodes.stream().filter(node -> !some.contains(node)).toList();
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
