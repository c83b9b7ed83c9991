package dev.assay.checker.invariant;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.RoleAnswer.Role;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * At most one node leads at a time. A <em>streak</em> is a series of answers in which one process
 * leads. It ends with any other answer or none, with a long gap, and with an {@linkplain
 * OverlapExcuses excuse}.
 *
 * <p>Two streaks are a violation if they overlap for longer than is allowed, and have answers in
 * the certain order A, B, A, B. Without a common instant, the leadership would then have changed
 * hands three times, while no query found either node without it.
 */
final class OneLeaderAtATime extends Rule {
  private static final int TURNS = 4;

  /** Even the slowest hook whose answers count runs more often. */
  private static final long MOST_GAP_NANOS = 6_000_000_000L;

  /** An answer that proves the node to have led at {@code provenNanos} or later. */
  private record Claim(RoleAnswer answer, long provenNanos) {}

  /** Each answer's query began after the reply before it, and proves no less. */
  private record Streak(List<Claim> claims) {
    RoleAnswer first() {
      return claims.getFirst().answer;
    }

    long untilNanos() {
      return claims.getLast().provenNanos;
    }

    void add(RoleAnswer answer, long provenNanos) {
      long before = claims.isEmpty() ? provenNanos : untilNanos();
      claims.add(new Claim(answer, Math.max(before, provenNanos)));
    }

    Optional<RoleAnswer> firstProofAfter(long nanos) {
      int low = 0;
      int high = claims.size();
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (claims.get(middle).provenNanos > nanos) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
      return low < claims.size() ? Optional.of(claims.get(low).answer) : Optional.empty();
    }
  }

  /** One process of a node. */
  private static final class Candidate {
    /** When it started or was seen to step down. It cannot have asked for its lease earlier. */
    long sinceNanos;

    boolean led;
    @Nullable Streak streak;

    Candidate(long sinceNanos) {
      this.sinceNanos = sinceNanos;
    }
  }

  @Override
  String claim() {
    return "at most one node leads at a time";
  }

  @Override
  String needs() {
    return "its role";
  }

  @Override
  List<String> names() {
    return List.of();
  }

  @Override
  Optional<String> problem(NodeState state) {
    return Optional.empty();
  }

  @Override
  Optional<Guarantee> accept(NodeState state) {
    return Optional.empty();
  }

  @Override
  Optional<Guarantee> finish(List<Entry> history) {
    String leader = "";
    for (RoleAnswer answer : Events.of(history, Events.ROLE).map(RoleAnswer::of).toList()) {
      readable += answer.role() == Role.UNKNOWN ? 0 : 1;
      if (answer.role() == Role.LEADER) {
        compared += leader.isEmpty() || leader.equals(answer.node()) ? 0 : 1;
        leader = answer.node();
      }
    }
    Guarantee result =
        LeaseClaims.in(history).check(it -> firstOverlap(history, new OverlapExcuses(history, it)));
    return Optional.of(result).filter(it -> it.verdict() != Verdict.VALID);
  }

  private Guarantee firstOverlap(List<Entry> history, OverlapExcuses excuses) {
    Map<String, Streak> latest = new TreeMap<>();
    for (Streak streak : streaks(history, excuses)) {
      latest.remove(streak.first().node());
      for (Streak earlier : latest.values()) {
        Optional<Guarantee> found = overlap(earlier, streak, excuses);
        if (found.isPresent()) {
          return found.get();
        }
      }
      latest.put(streak.first().node(), streak);
    }
    return Guarantee.valid(ClaimedInvariants.NAME, "", Map.of());
  }

  /** In the order of their beginnings. */
  private static List<Streak> streaks(List<Entry> history, OverlapExcuses excuses) {
    List<Streak> streaks = new ArrayList<>();
    Map<String, Candidate> candidates = new HashMap<>();
    for (Entry entry : Events.besideOperations(history).toList()) {
      String node = entry.actor().toString();
      switch (entry.type() == EntryType.EVENT ? entry.f() : "") {
        case Events.ROLE ->
            add(
                RoleAnswer.of(entry),
                candidates.computeIfAbsent(node, _ -> new Candidate(0)),
                streaks,
                excuses);
        case Events.STARTED, Events.DIED -> candidates.put(node, new Candidate(entry.time()));
        case Events.CRASH -> candidates.clear();
        default -> {}
      }
    }
    return streaks;
  }

  private static void add(
      RoleAnswer answer, Candidate node, List<Streak> streaks, OverlapExcuses excuses) {
    if (answer.role() == Role.LEADER) {
      node.led = true;
    } else if (answer.role() == Role.FOLLOWER && node.led) {
      node.led = false;
      node.sinceNanos = answer.askedNanos();
    }
    if (answer.role() != Role.LEADER || excuses.excuses(answer)) {
      node.streak = null;
      return;
    }
    if (node.streak == null || !continues(node.streak.claims.getLast().answer, answer, excuses)) {
      node.streak = new Streak(new ArrayList<>());
      streaks.add(node.streak);
    }
    node.streak.add(answer, excuses.provenUntil(answer, node.sinceNanos));
  }

  private static boolean continues(RoleAnswer last, RoleAnswer next, OverlapExcuses excuses) {
    long gap = next.askedNanos() - last.repliedNanos();
    return gap > 0 && gap <= MOST_GAP_NANOS && !excuses.separates(last, next);
  }

  private Optional<Guarantee> overlap(Streak earlier, Streak later, OverlapExcuses excuses) {
    long from = later.first().repliedNanos();
    long until = Math.min(earlier.untilNanos(), later.untilNanos());
    if (until - from <= excuses.allowedNanos()) {
      return Optional.empty();
    }
    return turns(later, earlier)
        .or(() -> turns(earlier, later))
        .map(turns -> twoLeaders(turns, from, until, excuses));
  }

  /** The earliest answers that alternate between the streaks, each proving a later instant. */
  private static Optional<List<RoleAnswer>> turns(Streak first, Streak second) {
    List<RoleAnswer> turns = new ArrayList<>(List.of(first.first()));
    while (turns.size() < TURNS) {
      Streak streak = turns.size() % 2 == 0 ? first : second;
      Optional<RoleAnswer> next = streak.firstProofAfter(turns.getLast().repliedNanos());
      if (next.isEmpty()) {
        return Optional.empty();
      }
      turns.add(next.get());
    }
    return Optional.of(turns);
  }

  private Guarantee twoLeaders(
      List<RoleAnswer> turns, long fromNanos, long untilNanos, OverlapExcuses excuses) {
    String reason =
        String.format(
            Locale.ROOT,
            "%s both lead from %.1f s to %.1f s.",
            turns.stream()
                .map(RoleAnswer::node)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and ")),
            fromNanos / 1e9,
            untilNanos / 1e9);
    List<String> story = new ArrayList<>(List.of(reason));
    turns.forEach(
        it -> story.add("At %s, %s %s.".formatted(it.entry().moment(), it.node(), it.words())));
    story.add("Neither gave another answer during the overlap. " + excuses.sentence());
    story.add("The server claims that " + claim() + ".");
    List<Entry> evidence = turns.stream().map(RoleAnswer::entry).toList();
    return Guarantee.invalid(ClaimedInvariants.NAME, OneLeader.ANOMALY, reason, story, evidence);
  }
}
