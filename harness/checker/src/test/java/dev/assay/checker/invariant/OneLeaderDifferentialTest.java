package dev.assay.checker.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.play.Histories;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares {@code one-leader-per} with a search over all answers. Where terms may lag, the search
 * gives only a bound: it finds every violation, and some rivals that the rule excuses.
 */
final class OneLeaderDifferentialTest {
  private static final long FIRST_SEED = Long.getLong("assay.seed", 0);
  private static final int NODES = 3;

  private record Answer(int node, int process, boolean leads, int term, int at) {}

  private static List<Answer> answers(Random random) {
    List<Answer> answers = new ArrayList<>();
    Answer[] last = new Answer[NODES];
    Arrays.setAll(last, node -> new Answer(node, 0, false, 1, 0));
    for (int left = 40; left > 0; left--) {
      Answer before = last[random.nextInt(NODES)];
      last[before.node] =
          new Answer(
              before.node,
              before.process + (random.nextInt(10) == 0 ? 1 : 0),
              before.leads ^ random.nextInt(4) == 0,
              before.term + (random.nextInt(5) == 0 ? 1 : 0),
              before.at + random.nextInt(2));
      answers.add(last[before.node]);
    }
    return answers;
  }

  private static Verdict verdict(List<Answer> answers, ClaimedInvariants claims) {
    List<Entry> history = new ArrayList<>();
    add(history, new Actor.Nemesis(), Events.RUN, Map.of(ClaimedInvariants.NAME, claims.toValue()));
    int[] processes = new int[NODES];
    for (Answer each : answers) {
      Actor node = new Actor.Node("n" + each.node);
      if (processes[each.node] != each.process) {
        processes[each.node] = each.process;
        add(history, node, Events.DIED, Map.of());
      }
      Map<String, String> values = Map.of("term", "" + each.term, "at", "" + each.at);
      add(history, node, Events.STATE, NodeState.toValue(each.leads, values));
    }
    return new InvariantChecker().check(history, Limits.DEFAULT).getFirst().verdict();
  }

  private static void add(List<Entry> history, Actor actor, String f, Map<String, Object> value) {
    long nanos = history.size() * 250_000_000L;
    history.add(Entry.line(history.size(), EntryType.EVENT, actor, f, value).withTime(nanos));
  }

  /** Whether two successive answers of one process show that the node led in this term. */
  private static boolean led(List<Answer> answers, int node, int term, boolean advancing) {
    List<Answer> own = answers.stream().filter(it -> it.node == node).toList();
    return IntStream.range(1, own.size())
        .anyMatch(at -> {
          Answer one = own.get(at - 1);
          Answer two = own.get(at);
          return Stream.of(one, two).allMatch(it -> it.leads && it.term == term)
              && one.process == two.process
              && (!advancing || one.at != two.at);
        });
  }

  private static boolean hasRivals(List<Answer> answers, boolean advancing) {
    return answers.stream()
        .anyMatch(it ->
            IntStream.range(0, NODES).filter(node -> led(answers, node, it.term, advancing)).count()
                > 1);
  }

  @ParameterizedTest
  @CsvSource({"'', true", "at, true", "'', false"})
  @Tag("runs")
  void theRuleAgreesWithTheSlowChecker(String changing, boolean builtIn) {
    ClaimedInvariants claims =
        new ClaimedInvariants("term", changing, List.of(), List.of(), Map.of(), builtIn);
    Set<Verdict> seen = EnumSet.noneOf(Verdict.class);
    for (long seed = FIRST_SEED; seed < FIRST_SEED + Histories.count(500); seed++) {
      List<Answer> answers = answers(new Random(seed));
      boolean rivals = hasRivals(answers, !changing.isEmpty());
      Verdict verdict = verdict(answers, claims);
      seen.add(verdict);
      if (builtIn || !rivals) {
        assertThat(verdict)
            .as("seed %d: %s", seed, answers)
            .isEqualTo(rivals ? Verdict.INVALID : Verdict.VALID);
      }
    }
    assertThat(seen).contains(Verdict.VALID, Verdict.INVALID);
  }
}
