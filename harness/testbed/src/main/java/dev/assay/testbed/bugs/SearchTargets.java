package dev.assay.testbed.bugs;

import dev.assay.checker.KnownNames;
import dev.assay.core.run.Arguments;
import dev.assay.server.bug.SeededBug;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The catalogue of seeded bugs and negative controls, from {@code targets.txt}. */
public final class SearchTargets {
  private static final TargetParser TABLE = TargetParser.bundled();

  private SearchTargets() {}

  /** The searches for all seeded bugs, in declaration order of the bugs. */
  public static List<SearchTarget> all() {
    return List.copyOf(TABLE.bugs.values());
  }

  /** Throws {@link IllegalArgumentException} if no search is declared for the bug. */
  public static SearchTarget of(SeededBug bug) {
    return Arguments.found(TABLE.bugs.get(bug), "no search is declared for the bug " + bug.word());
  }

  /** The targets that do not depend on ZAB, adapted to servers with Multi-Paxos. */
  public static List<SearchTarget> onPaxos(List<SearchTarget> targets) {
    return targets.stream()
        .filter(target -> !TABLE.zabOnly.contains(target.name()))
        .map(target -> target.onPaxos(TABLE.equivalentOnPaxos.getOrDefault(target.name(), "")))
        .toList();
  }

  /** All targets: the seeded bugs, then the negative controls. */
  public static List<SearchTarget> targets() {
    List<SearchTarget> all = new ArrayList<>(all());
    all.addAll(TABLE.controls.values());
    return all;
  }

  /**
   * The named targets, or all if none is named. An unknown name throws {@link
   * IllegalArgumentException}, which lists the known ones.
   */
  public static List<SearchTarget> named(List<String> names) {
    List<SearchTarget> all = targets();
    if (names.isEmpty()) {
      return all;
    }
    List<String> known = all.stream().map(SearchTarget::name).toList();
    List<SearchTarget> chosen = new ArrayList<>();
    for (String name : names) {
      String word = name.toLowerCase(Locale.ROOT).replace('_', '-');
      Arguments.refuse(
          !known.contains(word), KnownNames.unknown("seeded bug or negative control", name, known));
      chosen.add(all.get(known.indexOf(word)));
    }
    return chosen.stream().distinct().toList();
  }

  /** The seeded bug of a name. Throws {@link IllegalArgumentException} as {@link #named} does. */
  public static SearchTarget bug(String name) {
    List<String> known = Stream.of(SeededBug.values()).map(SeededBug::word).toList();
    Arguments.refuse(!known.contains(name), KnownNames.unknown("seeded bug", name, known));
    return of(SeededBug.of(name));
  }
}
