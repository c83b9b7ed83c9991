package dev.assay.history.fault;

import java.util.List;
import java.util.function.Function;

/**
 * What a kind of fault hits: some nodes of its group, and the links that follow from them.
 *
 * @param links computes directed links, as [from, to] pairs
 */
public record Target(Nodes nodes, Function<Links, List<List<String>>> links) {
  static final Target NODES = new Target(Nodes.CHOSEN);
  static final Target LEADER = new Target(Nodes.LEADER);
  static final Target ALL = new Target(Nodes.ALL);
  static final Target EACH = new Target(Nodes.EACH);
  static final Target SPLIT = new Target(Nodes.CHOSEN, Links::split);
  static final Target SPLIT_LEADER = new Target(Nodes.LEADER, Links::split);
  static final Target ONE_WAY = new Target(Nodes.CHOSEN, Links::oneWay);
  static final Target MAJORITY_RING = new Target(Nodes.ORDER, Links::majorityRing);
  static final Target BRIDGE = new Target(Nodes.ORDER, Links::bridge);
  static final Target CLIENT_LINKS = new Target(Nodes.CHOSEN, Links::ofClients);
  static final Target LINKS = new Target(Nodes.CHOSEN, Links::around);

  static final Target PEER_LINKS =
      new Target(Nodes.ALL, links -> Links.from(links.order(), links.order()));

  private Target(Nodes nodes) {
    this(nodes, _ -> List.of());
  }

  public enum Nodes {
    /** The first {@code size} of the drawn order. */
    CHOSEN,
    LEADER,
    ALL,
    /** All, in the drawn order. */
    ORDER,
    /** One after another: the chosen ones if the fault has a size, or else all. */
    EACH
  }
}
