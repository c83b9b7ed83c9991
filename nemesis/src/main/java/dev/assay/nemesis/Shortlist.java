package dev.assay.nemesis;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.run.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects the fault kinds of a real run that has no time for all of them. Explicitly named kinds
 * are always kept; the seed picks from groups, so that many seeds cover every kind. One selected
 * kind removes the leader if any can, or else a minority.
 */
public final class Shortlist {
  private Shortlist() {}

  /**
   * The selected kinds, sorted; the result depends only on the arguments. {@code possible} is the
   * user's {@code words} after {@link FaultKinds#expand}.
   */
  public static List<String> of(
      List<String> words, List<String> possible, Duration timeLimit, long seed) {
    return of(words, possible, Schedule.turns(timeLimit), seed);
  }

  /** The same for a run that has time for {@code turns} kinds. */
  static List<String> of(List<String> words, List<String> possible, int turns, long seed) {
    Set<String> chosen = new TreeSet<>(possible);
    chosen.retainAll(words);
    List<String> others = new ArrayList<>(possible);
    others.removeAll(chosen);
    Collections.sort(others);
    Collections.shuffle(others, Random.from(new Seed(seed).fork("shortlist").random()));
    boolean leader =
        Stream.concat(chosen.stream(), others.stream()).anyMatch(Shortlist::hitsLeader);
    Predicate<String> needed = leader ? Shortlist::hitsLeader : Shortlist::removesMinority;
    if (chosen.stream().noneMatch(needed)) {
      others.stream()
          .filter(needed)
          .findFirst()
          .ifPresent(first -> Collections.swap(others, 0, others.indexOf(first)));
    }
    long room = Math.max(0, turns - chosen.size());
    others.stream().limit(room).forEach(chosen::add);
    return List.copyOf(chosen);
  }

  private static boolean removesMinority(String kind) {
    return FaultKind.of(kind).filter(MinorityFaults.REMOVING::contains).isPresent();
  }

  private static boolean hitsLeader(String kind) {
    return FaultKind.of(kind).filter(FaultKind::hitsLeader).isPresent();
  }
}
