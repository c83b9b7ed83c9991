package dev.assay.core.runner;

import static dev.assay.core.runner.World.MILLI;
import static dev.assay.core.runner.World.SECOND;
import static dev.assay.core.spi.Operation.PROBE;
import static dev.assay.core.spi.Operation.SET_UP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.run.RecoveryChecker;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import org.junit.jupiter.api.Test;

/** One fault ends after about 2 s. The main phase lasts 30 s, and recovery may take 10 s. */
class RecoveryTest {
  private final World world = new World(1);

  RecoveryTest() {
    world.plan = World.faults(1);
    world.lost = 0;
    world.rate = 100;
  }

  private Guarantee recovers() {
    var _ = world.run(RunnerSettings.of(30_000, 10_000), 200 * SECOND);
    return new RecoveryChecker().check(world.history, Limits.DEFAULT).getFirst();
  }

  private Guarantee afterOutage(long fromMillis, long untilMillis) {
    world.unserved =
        _ -> world.driver.now() > fromMillis * MILLI && world.driver.now() < untilMillis * MILLI;
    return recovers();
  }

  @Test
  void theSetUpIsNotRepeatedAfterTheFaults() {
    assertThat(recovers().verdict()).isEqualTo(Verdict.VALID);
    assertThat(world.unrecorded)
        .containsExactly(SET_UP, SET_UP, SET_UP, SET_UP, PROBE, PROBE, PROBE);
  }

  @Test
  void aLateRecoveryDuringTheMainPhaseIsLate() {
    Guarantee found = afterOutage(1_400, 20_000);
    assertThat(found.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(found.reason()).containsPattern("took 1[78]\\d{3} ms");
    assertThat(found.story().getFirst()).matches("Everything was healed at 1\\.\\d{4} s.");
    assertThat(found.story().getLast())
        .matches("After the heal, \\d+ operations \\(n1, n2, n3\\) .*no such stream.*");
  }

  @Test
  void aTimelyRecoveryIsMeasuredFromTheHeal() {
    Guarantee found = afterOutage(1_400, 8_000);
    assertThat(found.verdict()).isEqualTo(Verdict.VALID);
    assertThat((Long) found.details().get("millis")).isBetween(5_000L, 6_500L);
  }

  @Test
  void anOutageThatOutlastsTheMainPhaseGetsNoSecondDeadline() {
    Guarantee found = afterOutage(1_400, 38_000);
    assertThat(found.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(found.story())
        .anyMatch(line -> line.matches("\\d+ recovery probes \\(n1, n2, n3\\) .*no such stream.*"));
  }

  @Test
  void aNewOutageAfterTheRecoveryIsNotCountedFromTheHeal() {
    assertThat(afterOutage(25_000, 33_000).verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void connectionsThatTheFaultBrokeAreNoOutage() {
    world.rate = 2;
    world.unserved = opened -> world.driver.now() > 1_400 * MILLI && opened < 1_400 * MILLI;
    Guarantee found = recovers();
    assertThat(world.counts()).containsKey(EntryType.FAIL);
    assertThat((Long) found.details().get("millis")).isLessThan(500);
  }
}
