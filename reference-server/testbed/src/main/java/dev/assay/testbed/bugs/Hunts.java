package dev.assay.testbed.bugs;

import dev.assay.checker.KnownNames;
import dev.assay.core.run.Arguments;
import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.bug.SeededBug;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The catalogue of seeded bugs and negative controls, from {@code hunts.txt}. */
public final class Hunts {
  private static final HuntParser TABLE = HuntParser.bundled();

  private Hunts() {}

  /** The searches for all seeded bugs, in declaration order of the bugs. */
  public static List<Hunt> all() {
    return List.copyOf(TABLE.hunts.values());
  }

  /** Throws {@link IllegalArgumentException} if no search is declared for the bug. */
  public static Hunt of(SeededBug bug) {
    return Arguments.found(TABLE.hunts.get(bug), "no search is declared for the bug " + bug.word());
  }

  /** The targets that do not depend on ZAB, adapted to servers with Multi-Paxos. */
  public static List<HuntTarget> onPaxos(List<HuntTarget> targets) {
    return targets.stream()
        .filter(target -> !TABLE.zabOnly.contains(target.name()))
        .map(Hunts::onPaxos)
        .toList();
  }

  private static HuntTarget onPaxos(HuntTarget target) {
    HuntScenario scene = target.scene().with(BroadcastKind.KEY, BroadcastKind.PAXOS.word());
    String masked = TABLE.equivalentOnPaxos.get(target.name());
    return switch (target) {
      case Hunt h when masked != null -> Hunt.equivalent(h.bug(), h.seeds(), scene, masked);
      case Hunt h -> {
        Map<String, String> real = new TreeMap<>(h.realSettings());
        real.put(BroadcastKind.KEY, BroadcastKind.PAXOS.word());
        yield new Hunt(
            h.bug(), scene, h.declared(), h.seeds(), h.realFaults(), real, h.equivalent());
      }
      case Twin t ->
          new Twin(t.name(), t.unusual(), t.origin(), t.promise(), scene, t.seeds(), t.quick());
    };
  }

  /** All targets: the seeded bugs, then the negative controls. */
  public static List<HuntTarget> targets() {
    List<HuntTarget> all = new ArrayList<>(all());
    all.addAll(TABLE.twins.values());
    return all;
  }

  /**
   * The named targets, or all if none is named. An unknown name throws {@link
   * IllegalArgumentException}, which lists the known ones.
   */
  public static List<HuntTarget> named(List<String> names) {
    List<HuntTarget> all = targets();
    if (names.isEmpty()) {
      return all;
    }
    List<String> known = all.stream().map(HuntTarget::name).toList();
    List<HuntTarget> chosen = new ArrayList<>();
    for (String name : names) {
      String word = name.toLowerCase(Locale.ROOT).replace('_', '-');
      Arguments.refuse(
          !known.contains(word), KnownNames.unknown("seeded bug or negative control", name, known));
      chosen.add(all.get(known.indexOf(word)));
    }
    return chosen.stream().distinct().toList();
  }

  /** The seeded bug of a name. Throws {@link IllegalArgumentException} as {@link #named} does. */
  public static SeededBug bug(String name) {
    List<String> known = Stream.of(SeededBug.values()).map(SeededBug::word).toList();
    Arguments.refuse(!known.contains(name), KnownNames.unknown("seeded bug", name, known));
    return SeededBug.of(name);
  }
}
