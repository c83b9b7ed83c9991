package dev.assay.workloads;

import dev.assay.core.spi.Context;

/** Gives roles to slots, so that a role does not coincide with a node. */
final class Slots {
  private Slots() {}

  /**
   * A slot's role, from 0 to {@code roles - 1}. Roles alternate both from node to node and among
   * the slots of one node, whereas {@code slot % roles} could repeat the assignment of nodes.
   */
  static int role(Context context, int slot, int roles) {
    int nodes = context.nodes().size();
    return (slot / nodes + slot % nodes) % roles;
  }
}
