package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.play.Histories;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.run.SlowMajorities.Asked;
import dev.assay.checker.run.SlowMajorities.Fault;
import dev.assay.checker.run.SlowMajorities.Harm;
import dev.assay.checker.run.SlowMajorities.Pause;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random runs, judged as the product does and millisecond by millisecond. */
@Tag("judges")
class MajorityDifferentialTest {
  private static final int END = 1_500;
  private static final int FAILOVER = 200;

  /** When all is healed, and nobody works any more. */
  private static final int LAST = 1_900;

  private static final List<Harm> HARMS = List.of(Harm.values());

  /** One random run; no two things happen in the same millisecond. */
  private static final class Run {
    private final Random random;
    private final List<String> nodes;
    private final BitSet taken = new BitSet();
    private final TreeMap<Integer, String> lines = new TreeMap<>();
    private final List<Fault> faults = new ArrayList<>();
    private final List<Asked> asked = new ArrayList<>();
    private final List<Pause> pauses = new ArrayList<>();
    private int operation;

    private Run(long seed) {
      random = new Random(seed);
      nodes = random.nextInt(4) == 0 ? List.of("a", "b", "c", "d", "e") : List.of("a", "b", "c");
      taken.set(0, 2);
      lines.put(
          0,
          event(
              "run",
              "{'workload':'register','nodes':%s,'failoverMillis':%d}"
                  .formatted(names(nodes), FAILOVER)));
      lines.put(1, event("phase", "'main'"));
      int some = 1 + random.nextInt(4);
      for (int fault = 0; fault < some; fault++) {
        fault(fault);
      }
      double luck = List.of(0.0, 0.1, 0.9).get(random.nextInt(3));
      nodes.forEach(node -> client(node, luck));
      if (random.nextInt(4) == 0) {
        late();
      }
      lines.put(LAST, event("healed", "{}"));
    }

    private static String event(String f, String value) {
      return "nemesis - event " + f + " - " + value;
    }

    private static String names(List<String> names) {
      return names.stream()
          .map(name -> "'" + name + "'")
          .collect(Collectors.joining(",", "[", "]"));
    }

    /** The next free millisecond after this one, and a few more. */
    private int after(int at, int most) {
      int free = taken.nextClearBit(at + 1 + random.nextInt(most));
      taken.set(free);
      return free;
    }

    private void fault(int id) {
      Harm harm = HARMS.get(random.nextInt(HARMS.size()));
      String node = nodes.get(random.nextInt(nodes.size()));
      int called = after(1, END / 2);
      int begun = after(called, 100);
      int proven = after(begun, 100);
      int ending = after(proven, END / 2);
      int over = after(ending, 100);
      boolean seen = random.nextInt(8) != 0;
      faults.add(new Fault(harm, node, begun, proven, ending, seen ? over : LAST));
      call(called, "invoke", harm, id, "'phase':'begin'");
      String hit =
          "'phase':'begin','proven':%s,'applied':true,'waitedMillis':%d,'nodes':['%s'],'links':%s"
              .formatted(harm != Harm.UNKNOWN, begun - called, node, links(harm, node));
      call(proven, "info", harm, id, hit);
      call(ending, "invoke", harm, id, "'phase':'end'");
      call(over, "info", harm, id, "'phase':'end','applied':true,'proven':" + seen);
    }

    private void call(int at, String type, Harm harm, int id, String fields) {
      String kind =
          switch (harm) {
            case DEAD, UNKNOWN -> "kill";
            case CUT_OFF -> "partition-one";
            case HEARD_ONLY -> "partition-oneway";
            case SLOW -> "delay";
            case WITHOUT_CLIENTS -> "isolate-clients";
          };
      int op = 10_000 + 2 * id + (fields.contains("begin") ? 0 : 1);
      lines.put(at, "nemesis - %s %s#%d - {'fault':%d,%s}".formatted(type, kind, op, id, fields));
    }

    private String links(Harm harm, String node) {
      List<String> links = new ArrayList<>();
      if (harm == Harm.WITHOUT_CLIENTS || harm == Harm.SLOW) {
        links.add(names(List.of("clients", node)));
      }
      for (String other : nodes) {
        if (!other.equals(node)
            && List.of(Harm.CUT_OFF, Harm.HEARD_ONLY, Harm.SLOW).contains(harm)) {
          links.add(names(List.of(node, other)));
          if (harm != Harm.HEARD_ONLY) {
            links.add(names(List.of(other, node)));
          }
        }
      }
      return "[" + String.join(",", links) + "]";
    }

    private void client(String node, double luck) {
      int at = 1;
      while (at < END) {
        int begun = after(at, 150);
        int ended = after(begun, 80);
        boolean answered = random.nextDouble() < luck;
        asked.add(new Asked(node, begun, ended, answered));
        String what = "%d/%s - %s read#%d x";
        int process = nodes.indexOf(node);
        lines.put(begun, what.formatted(process, node, "invoke", operation));
        String how = answered ? "ok" : random.nextBoolean() ? "info" : "fail";
        lines.put(ended, what.formatted(process, node, how, operation++));
        at = ended;
      }
    }

    private void late() {
      int from = after(1, END);
      int to = after(from, 100);
      pauses.add(new Pause(from, to));
      lines.put(to, event("late", "{'millis':%d}".formatted(to - from)));
    }

    private String table() {
      return lines.entrySet().stream()
          .map(line -> "@" + line.getKey() + " " + line.getValue())
          .collect(Collectors.joining("\n"));
    }
  }

  @Test
  void agreesWithACheckOfEveryMillisecond() {
    int stuck = 0;
    int left = 0;
    int all = Histories.count(250);
    for (int seed = 0; seed < all; seed++) {
      Run run = new Run(seed);
      SlowMajorities slow =
          new SlowMajorities(
              MajorityWindows.majorities(run.nodes),
              run.faults,
              run.asked,
              run.pauses,
              LAST,
              FAILOVER);
      Guarantee guarantee =
          new ProgressChecker().check(HistoryTable.of(run.table()), Limits.DEFAULT).getFirst();
      assertThat(guarantee.verdict())
          .as("seed %d: %s\n%s", seed, guarantee.reason(), run.table())
          .isEqualTo(slow.isStuck() ? Verdict.INVALID : Verdict.VALID);
      if (!slow.isStuck()) {
        assertThat(guarantee.details().getOrDefault("longestMillis", 0L))
            .as("seed %d: %s\n%s", seed, guarantee.reason(), run.table())
            .isEqualTo((long) slow.longest());
      }
      stuck += slow.isStuck() ? 1 : 0;
      left += slow.longest() > 0 ? 1 : 0;
    }
    assertThat(stuck).isBetween(all / 50, all / 2);
    assertThat(left).isGreaterThan(all / 3);
  }
}
