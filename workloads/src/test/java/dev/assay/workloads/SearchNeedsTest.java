package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Workload.Ability;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the search needs from the built-in workloads. */
class SearchNeedsTest {
  private static final Context CONTEXT = new Context(0, List.of(0), 1, List.of("n1"));

  @Test
  void everyWorkloadThatRunsWithoutALeaseHasStretchesAndCrashStatesInASearch() {
    assertThat(Workloads.builtIn())
        .filteredOn(each -> !each.calls().needsLease())
        .hasSizeGreaterThanOrEqualTo(28)
        .allMatch(each -> Ability.STRETCHES.suits(each) && Ability.CRASH_STATES.suits(each));
  }

  @Test
  void theWritesAfterACrashGoToTheLatestKeysWithNewValues() {
    Generator writes =
        Workloads.named("queue")
            .afterCrash()
            .orElseThrow()
            .after(new Seed(1), List.of("q7", "q5"), 1_000);
    List<String> sent = new ArrayList<>();
    while (sent.size() < 3) {
      var emit = (Generator.Next.Emit) writes.next(CONTEXT);
      sent.add(
          emit.operation().f() + " " + emit.operation().key() + " " + emit.operation().value());
      writes = emit.after();
    }
    assertThat(sent).containsExactly("enqueue q7 1000", "enqueue q5 1001", "enqueue q7 1002");
  }

  @Test
  void withEmptyingAllQueuesAreEmptyAtOnceInMostCyclesAndOtherwiseHardlyEver() {
    BuiltInWorkload queue = Workloads.named("queue");
    assertThat(emptyCycles(queue.with(List.of(BuiltInWorkload.EMPTYING)))).isGreaterThan(5);
    assertThat(emptyCycles(queue)).isLessThan(3);
  }

  /** In how many of ten times 80 operations two queues that had elements were both empty. */
  private static int emptyCycles(BuiltInWorkload workload) {
    Generator main = workload.main(new Seed(1), 6);
    List<String> elements = new ArrayList<>();
    int cycles = 0;
    boolean emptied = false;
    for (int sent = 1; sent <= 800; sent++) {
      var emit = (Generator.Next.Emit) main.next(CONTEXT);
      String f = emit.operation().f();
      String key = emit.operation().key();
      if (f.equals("enqueue")) {
        elements.add(key);
      } else {
        emptied |= elements.remove(key) && elements.isEmpty();
      }
      Entry done = Entry.line(0, EntryType.OK, new Actor.Client(0), f, 1L).withKey(key);
      main = emit.after().update(CONTEXT, done);
      if (sent % 80 == 0) {
        cycles += emptied ? 1 : 0;
        emptied = false;
      }
    }
    return cycles;
  }
}
