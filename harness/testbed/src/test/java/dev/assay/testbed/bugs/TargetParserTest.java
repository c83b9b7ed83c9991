package dev.assay.testbed.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetParserTest {
  @Test
  void anEntryMayUseMacrosFieldsAndContinuationLines() {
    TargetParser table =
        new TargetParser(
            """
            let lost durable:lost,
                durable:stale
            # A comment.
            zab no-trunc 7 $lost set kill nodes=1,3 clients=2 rate=5
                time=2000,1000 slowSyncNode=
              real pause snapCount=100
            """);

    SearchTarget target = table.bugs.values().iterator().next();
    assertThat(target.scenario())
        .isEqualTo(
            new BugScenario(
                "set",
                List.of("kill"),
                List.of(1, 3),
                2,
                5,
                2000,
                1000,
                Map.of("slowSyncNode", "")));
    assertThat(target.declared()).isEqualTo(Set.of("durable: lost", "durable: stale"));
    assertThat(target.seeds()).isEqualTo(7);
    assertThat(target.real().faults()).containsExactly("pause");
    assertThat(target.real().settings()).isEqualTo(Map.of("snapCount", "100"));
    assertThat(table.zabOnly).containsExactly("no-trunc");
  }

  /** A slash stands for a line break. */
  @ParameterizedTest
  @CsvSource({
    "bog no-trunc 7 a:b set, unknown entry bog",
    "bug no-such 7 a:b set, unknown seeded bug",
    "bug no-trunc 7 a:b set kil, unknown kind of fault: kil",
    "bug no-trunc 7 lost set, guarantee:anomaly",
    "bug no-trunc 7 $lost set, lost is missing",
    "bug no-trunc 7 none set, equivalent is missing",
    "bug no-trunc 7 a:b set/  dril 100, unknown fields [dril]",
    "bug no-trunc 7 a:b set/  real kill/  real pause, real is declared twice",
    "bug no-trunc 7 a:b set/zab no-trunc 7 a:b set, declared twice",
    "bug no-trunc 7 a:b, bug no-trunc 7 a:b",
    "control calm 7 set/  unusual Nothing., origin is missing"
  })
  void aMistakeIsReportedWithItsEntry(String text, String message) {
    assertThatIllegalStateException()
        .isThrownBy(() -> new TargetParser(text.replace('/', '\n')))
        .withMessageStartingWith("targets.txt: ")
        .withMessageContaining(message);
  }
}
