package dev.assay.nemesis;

import dev.assay.core.run.Seed;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects the fault kinds of a real run that has no time for all of them. Explicitly named kinds
 * are always kept; the seed picks from groups, so that many seeds cover every kind. One selected
 * kind removes the leader if any can, or else a minority. Each group of nodes gets a kind before
 * any gets a second.
 */
public final class Shortlist {
  private Shortlist() {}

  /**
   * The selected kinds, sorted; the result depends only on the arguments. {@code possible} is the
   * user's {@code words} after {@link FaultKinds#expand}.
   */
  public static List<String> of(
      List<String> words, List<String> possible, Duration timeLimit, long seed) {
    return of(words, possible, RandomPlan.turns(timeLimit), seed);
  }

  /** The same for a run that has time for {@code turns} kinds. */
  static List<String> of(List<String> words, List<String> possible, int turns, long seed) {
    Set<String> chosen = new TreeSet<>(named(words, possible));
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
    while (chosen.size() < turns && !others.isEmpty()) {
      List<String> hit = groups(chosen);
      boolean urgent = chosen.stream().noneMatch(needed) && needed.test(others.getFirst());
      String next =
          others.stream()
              .filter(kind -> urgent || !hit.contains(QualifiedName.parse(kind).group()))
              .findFirst()
              .orElse(others.getFirst());
      others.remove(next);
      chosen.add(next);
    }
    return List.copyOf(chosen);
  }

  /**
   * The selected kinds with a kill of the leader, if {@code mixed} allows one; without a known
   * leader, with any kill. It replaces a kind that was not named: if possible another restart, or
   * else a kind of the most frequent track that spares the leader.
   */
  static List<String> withKill(List<String> words, List<String> possible, List<String> selected) {
    String leader = FaultKind.KILL_LEADER.word();
    String kill = possible.contains(leader) ? leader : FaultKind.KILL.word();
    if (!words.contains("mixed") || !possible.contains(kill) || selected.contains(kill)) {
      return selected;
    }
    List<String> named = named(words, selected);
    Set<String> kinds = new TreeSet<>(selected);
    var tracks = selected.stream().map(kind -> FaultKind.named(kind).track()).toList();
    selected.stream()
        .filter(kind -> QualifiedName.isUnqualified(kind) && !named.contains(kind))
        .min(
            Comparator.comparing(Shortlist::hitsLeader)
                .thenComparing(kind -> !FaultKind.named(kind).has(FaultKind.Trait.RESTARTS))
                .thenComparingInt(
                    kind -> -Collections.frequency(tracks, FaultKind.named(kind).track())))
        .ifPresent(spare -> {
          kinds.remove(spare);
          kinds.add(kill);
        });
    return List.copyOf(kinds);
  }

  /** Those of the expanded {@code kinds} that only a group, such as {@code mixed}, asks for. */
  public static Set<String> implied(List<String> words, List<String> kinds) {
    Set<String> implied = new TreeSet<>(words.isEmpty() ? List.of() : kinds);
    named(words, kinds).forEach(implied::remove);
    return implied;
  }

  /** Those of the expanded {@code kinds} that the user named, and not only by a group of kinds. */
  static List<String> named(List<String> words, List<String> kinds) {
    List<String> groups = groups(kinds);
    // Expansion drops only one qualifier: the name of the main group.
    List<String> plain =
        words.stream()
            .map(QualifiedName::parse)
            .map(name -> groups.contains(name.group()) ? name.toString() : name.word())
            .toList();
    return kinds.stream()
        .filter(kind -> plain.contains(kind) || words.contains(QualifiedName.parse(kind).word()))
        .toList();
  }

  private static List<String> groups(Collection<String> kinds) {
    return kinds.stream().map(kind -> QualifiedName.parse(kind).group()).toList();
  }

  private static boolean removesMinority(String kind) {
    return FaultKind.words(MinorityFaults.REMOVING).contains(kind);
  }

  private static boolean hitsLeader(String kind) {
    return QualifiedName.isUnqualified(kind)
        && FaultKind.of(kind).filter(FaultKind::hitsLeader).isPresent();
  }
}
