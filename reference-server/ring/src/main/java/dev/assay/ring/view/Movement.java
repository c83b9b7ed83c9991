package dev.assay.ring.view;

import java.util.List;

/** A share of the ring that moves from one ensemble to another between two views. */
public record Movement(String from, String to, double share) {
  /** All movements, ordered by name. */
  public static List<Movement> between(View before, View after) {
    return Ring.compared(before.ring(), after.ring()).stream()
        .filter(each -> !each.from.equals(each.to))
        .toList();
  }

  public static double total(List<Movement> movements) {
    return movements.stream().mapToDouble(Movement::share).sum();
  }
}
