package dev.assay.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.situation.Outage;
import dev.assay.checker.situation.OutageRow;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutageLinesTest {
  private static final String AMID = ", among other faults";

  private static OutageRow row(String situation, Outage.Until until, long millis) {
    return new OutageRow(situation, until, "real", List.of(millis), true, 0);
  }

  @Test
  void theWorstOutageIsShownEvenIfItCameAmongOtherFaults() {
    List<OutageRow> rows =
        List.of(
            row("kill", Outage.Until.WRITE, 118),
            row("kill", Outage.Until.READ, 90),
            row("pause" + AMID, Outage.Until.WRITE, 1_382),
            row("pause" + AMID, Outage.Until.READ, 20),
            row("partition" + AMID, Outage.Until.WRITE, 700));
    assertThat(String.join("\n", OutageLines.of(rows)))
        .contains("write 118 ms", "read 90 ms", "write 1,382 ms")
        .doesNotContain("read 20 ms", "partition");
  }
}
