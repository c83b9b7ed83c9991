package dev.assay.cli;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Packs all compatible pairs of some items into few cases, greedily. Early items meet in the
 * fullest cases.
 */
final class CoveringArray {
  private CoveringArray() {}

  /** Each case has its items in their original order, and only compatible ones. */
  static <T> List<List<T>> of(List<T> items, BiPredicate<T, T> compatible) {
    SequencedSet<Set<T>> missing = new LinkedHashSet<>();
    for (T one : items) {
      items.stream()
          .filter(it -> compatible.test(one, it))
          .forEach(it -> missing.add(Set.of(one, it)));
    }
    List<List<T>> cases = new ArrayList<>();
    while (!missing.isEmpty()) {
      List<T> chosen = new ArrayList<>(missing.getFirst());
      for (T each : items) {
        if (chosen.stream().allMatch(it -> compatible.test(it, each))
            && chosen.stream().anyMatch(it -> missing.contains(Set.of(it, each)))) {
          chosen.add(each);
        }
      }
      missing.removeIf(chosen::containsAll);
      cases.add(items.stream().filter(chosen::contains).toList());
    }
    return cases;
  }
}
