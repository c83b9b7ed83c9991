package dev.assay.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.PlannedRun;
import dev.assay.batch.Waivers;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NotRunTextTest {
  @Test
  void eachReasonIsPrintedOnceWithAllAffectedItems() {
    assertThat(
            new SuiteSummary(
                    List.of(
                        notRun("set", 1, "No time."),
                        notRun("set", 2, "No time."),
                        Requests.ended(Requests.planned("lock", 5), Requests.valid(), Waivers.NONE),
                        notRun("bank", 3, "No time."),
                        notRun("bank", 4, "Interrupted.")),
                    Waivers.NONE,
                    false)
                .notRunLines())
        .containsExactly(
            "not run  3 runs: set kill+pause (2), bank kill+pause: No time.",
            "not run  1 run: bank kill+pause: Interrupted.");
  }

  private static SuiteRun notRun(String workload, long seed, String why) {
    PlannedRun planned = Requests.planned(workload, seed, "kill", "pause");
    return SuiteRun.notRun(Requests.required(planned), why);
  }
}
