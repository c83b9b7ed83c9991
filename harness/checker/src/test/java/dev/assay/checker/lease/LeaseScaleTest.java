package dev.assay.checker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.lock.MutualExclusionChecker;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class LeaseScaleTest {
  private static final int ROUNDS = 50_000;

  /**
   * Twenty operations in each round. In one round of sixty, the holder is paused, and claims the
   * lock after another client has had it.
   */
  private static List<Entry> millionOperations() {
    LeaseHistory history = new LeaseHistory();
    for (int round = 0; round < ROUNDS; round++) {
      long at = 5_000L * round;
      int holder = round % LeaseHistory.CLIENTS;
      int other = (round + 1) % LeaseHistory.CLIENTS;
      history.holds(holder, at, at + 10).polls(other, at + 100, at + 700);
      if (round % 60 == 30) {
        history.fault("client-pause", holder, at + 50, at + 3_000);
        history.holds(other, at + 2_500, at + 2_600).releases(other, at + 2_700);
      }
      for (int claim = 0; claim < 13; claim++) {
        history.ok(holder, "alive", at + 3_100 + 100L * claim, at + 3_110 + 100L * claim);
      }
      history.releases(holder, at + 4_900);
    }
    return history.entries();
  }

  @Test
  @Timeout(120)
  @Tag("judges")
  void aMillionOperationsWithHundredsOfFaultsAreCheckedInSeconds() {
    List<Entry> history = millionOperations();
    assertThat(history).hasSizeGreaterThan(2_000_000);
    for (Checker checker :
        List.of(new GrantChecker(), new LeaseKeptChecker(), new MutualExclusionChecker())) {
      Guarantee result = checker.check(history, Limits.DEFAULT).getFirst();
      assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.VALID);
      assertThat(result.reason()).doesNotStartWith(Guarantee.NOT_TESTED);
    }
  }
}
