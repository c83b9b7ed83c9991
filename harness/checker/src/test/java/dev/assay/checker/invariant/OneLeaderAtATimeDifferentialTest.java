package dev.assay.checker.invariant;

import static dev.assay.checker.invariant.RoleHistory.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.RoleAnswer.Role;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.UnnoticedLosses;
import dev.assay.checker.play.Histories;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the rule with a search over all answers. {@code -Dassay.seed=N} varies the runs. */
final class OneLeaderAtATimeDifferentialTest {
  private static final long FIRST_SEED = Long.getLong("assay.seed", 0);
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final List<Role> ROLES =
      List.of(Role.LEADER, Role.FOLLOWER, Role.UNKNOWN, Role.LEADER);
  private static final long END = 12_000;
  private static final long LEASE = 900;
  private static final long FAILOVER = 1_200;

  private record Answer(String node, Role role, long asked, long replied) {}

  private record Fault(String kind, String node, long from, long until) {}

  private record Exit(String node, long at) {}

  /** Exits have odd times and answers even ones, so that their order is plain. */
  private static final class Run {
    final List<Answer> answers = new ArrayList<>();
    final List<Fault> faults = new ArrayList<>();
    final List<Exit> exits = new ArrayList<>();
    final boolean leased;
    final RoleHistory history;
    final UnnoticedLosses losses;

    Run(Random random) {
      leased = random.nextBoolean();
      history =
          new RoleHistory(
              leased ? new LeaseClaims(LEASE, 400, false, false, false) : LeaseClaims.NONE,
              FAILOVER);
      NODES.forEach(node -> ask(node, random));
      for (int left = random.nextInt(4); left > 0; left--) {
        String kind = List.of("pause", "partition-one", "loss").get(random.nextInt(3));
        long from = random.nextLong(END);
        faults.add(
            new Fault(kind, NODES.get(random.nextInt(3)), from, from + random.nextInt(2_500)));
      }
      answers.forEach(it -> history.answer(it.node, it.role, it.asked, it.replied));
      faults.forEach(it -> history.fault(it.kind, it.node, it.from, it.until));
      exits.forEach(it -> history.event(it.at, new Actor.Node(it.node), Events.DIED, Map.of()));
      losses = UnnoticedLosses.ofNodes(history.entries(), LeaseClaims.in(history.entries()));
    }

    private void ask(String node, Random random) {
      Role role = Role.FOLLOWER;
      for (long at = 2 * random.nextLong(200); at < END; at += 2 + 2 * random.nextInt(200)) {
        role = random.nextInt(6) == 0 ? ROLES.get(random.nextInt(ROLES.size())) : role;
        long replied = at + 2L * random.nextInt(random.nextInt(4) == 0 ? 500 : 5);
        answers.add(new Answer(node, role, at, replied));
        at = replied + (random.nextInt(80) == 0 ? 5_800 : 0);
        if (random.nextInt(30) == 0) {
          exits.add(new Exit(node, replied + 1));
        }
      }
    }

    /** The time of the last exit, or of the query that first showed the last step down. */
    private long candidateSince(Answer answer) {
      long since = 0;
      boolean led = false;
      for (Answer each : answers) {
        if (each.node.equals(answer.node) && each.replied < answer.asked) {
          since = led && each.role == Role.FOLLOWER ? each.asked : since;
          led = each.role == Role.LEADER || (led && each.role == Role.UNKNOWN);
          if (exits.contains(new Exit(each.node, each.replied + 1))) {
            since = each.replied + 1;
            led = false;
          }
        }
      }
      return since;
    }

    /** The latest time that the answers of a series up to this one prove. */
    private long proven(List<Answer> series, Answer last) {
      var holder = new UnnoticedLosses.Holder(-1, last.node, candidateSince(last) * MILLI);
      return series.subList(0, series.indexOf(last) + 1).stream()
          .mapToLong(it -> losses.provenUntil(holder, it.asked * MILLI) / MILLI)
          .max()
          .orElseThrow();
    }

    /** Whether the node led from the first of these successive answers to the last. */
    private boolean ledThroughout(List<Answer> series) {
      String node = series.getFirst().node;
      long from = series.getFirst().asked;
      long until = series.getLast().replied;
      return series.stream().allMatch(it -> it.role == Role.LEADER)
          && IntStream.range(1, series.size())
              .allMatch(at -> series.get(at).asked - series.get(at - 1).replied <= 6_000)
          && exits.stream().noneMatch(it -> it.node.equals(node) && from < it.at && it.at < until)
          && faults.stream()
              .filter(it -> !leased || (it.kind.equals("pause") && it.node.equals(node)))
              .noneMatch(it -> it.from <= until && from <= it.until);
    }

    /** From each of the node's answers on, the longest series in which it leads. */
    private List<List<Answer>> reigns(String node) {
      List<Answer> own = answers.stream().filter(it -> it.node.equals(node)).toList();
      List<List<Answer>> reigns = new ArrayList<>();
      for (int from = 0; from < own.size(); from++) {
        int until = from;
        while (until < own.size() && ledThroughout(own.subList(from, until + 1))) {
          until++;
        }
        if (until > from && (from == 0 || !ledThroughout(own.subList(from - 1, until)))) {
          reigns.add(own.subList(from, until));
        }
      }
      return reigns;
    }

    private boolean alternate(List<Answer> next, List<Answer> other, long after, int turns) {
      return turns == 0
          || next.stream()
              .anyMatch(
                  it -> proven(next, it) > after && alternate(other, next, it.replied, turns - 1));
    }

    /** The reasons of the violations that begin first. */
    Set<String> firstOverlaps() {
      List<List<Answer>> reigns = NODES.stream().flatMap(it -> reigns(it).stream()).toList();
      TreeMap<Long, Set<String>> reasons = new TreeMap<>();
      for (List<Answer> one : reigns) {
        for (List<Answer> two : reigns) {
          long from = Math.max(one.getFirst().replied, two.getFirst().replied);
          long until = Math.min(proven(one, one.getLast()), proven(two, two.getLast()));
          if (one.getFirst().node.compareTo(two.getFirst().node) < 0
              && until - from > (leased ? 500 : FAILOVER)
              && (alternate(one, two, -1, 4) || alternate(two, one, -1, 4))) {
            reasons
                .computeIfAbsent(from, _ -> new TreeSet<>())
                .add(
                    String.format(
                        Locale.ROOT,
                        "%s and %s both lead from %.1f s to %.1f s.",
                        one.getFirst().node,
                        two.getFirst().node,
                        from / 1e3,
                        until / 1e3));
          }
        }
      }
      return reasons.isEmpty() ? Set.of() : reasons.firstEntry().getValue();
    }
  }

  @Test
  @Tag("runs")
  void theRuleFindsTheSameFirstOverlapAsTheSlowChecker() {
    int all = Histories.count(500);
    int invalid = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + all; seed++) {
      Run run = new Run(new Random(seed));
      Set<String> expected = run.firstOverlaps();
      Guarantee result = run.history.check();
      assertThat(result.verdict())
          .as("seed %d: %s %s", seed, result.reason(), expected)
          .isEqualTo(expected.isEmpty() ? Verdict.VALID : Verdict.INVALID);
      if (!expected.isEmpty()) {
        invalid++;
        assertThat(result.reason()).as("seed %d", seed).isIn(expected);
      }
    }
    assertThat(invalid).isBetween(all / 10, all - all / 10);
  }
}
