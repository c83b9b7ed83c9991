package dev.assay.tools.detection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Trials;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AttemptsTest {
  /** Each character is the result of one attempt, and two hits ({@code x}) decide. */
  private static final class TwoHits extends Attempts<Character> {
    private final String script;

    TwoHits(String script, int independent) {
      super(script.length(), independent);
      this.script = script;
    }

    @Override
    protected Character attempt(int index) {
      return script.charAt(index);
    }

    @Override
    protected boolean decides(List<Character> results) {
      return Collections.frequency(results, 'x') >= 2;
    }

    boolean finish(int index) {
      return finish(index, attempt(index), 0);
    }
  }

  @Test
  void eachBugIsReportedOnceWithTheResultsThatCount() throws Exception {
    TwoHits found = new TwoHits("x-xxxx", 6);
    TwoHits missed = new TwoHits("-x-", 1);
    TwoHits impossible = new TwoHits("", 1);
    List<TwoHits> decided = new ArrayList<>();
    Attempts.run(List.of(found, missed, impossible), new Trials(4, Trials.UNLIMITED), decided::add);
    assertThat(decided).containsExactlyInAnyOrder(found, missed, impossible);
    assertThat(found.results()).containsExactly('x', '-', 'x');
    assertThat(missed.results()).containsExactly('-', 'x', '-');
  }

  @Test
  void theOrderInWhichResultsArriveDoesNotChangeTheOutcome() {
    TwoHits attempts = new TwoHits("xxxx", 4);
    for (int index = 0; index < 4; index++) {
      assertThat(attempts.start(0)).isEqualTo(index);
    }
    assertThat(attempts.finish(2)).isFalse();
    assertThat(attempts.finish(1)).isFalse();
    assertThat(attempts.finish(0)).isTrue();
    assertThat(attempts.finish(3)).isFalse();
    assertThat(attempts.results()).hasSize(2);
  }

  @Test
  void aDependentAttemptWaitsForAllResultsBeforeIt() {
    TwoHits attempts = new TwoHits("x-x", 2);
    int first = attempts.start(0);
    assertThat(attempts.waiting()).isTrue();
    assertThat(attempts.finish(attempts.start(0))).isFalse();
    assertThat(attempts.waiting()).isFalse();
    assertThat(attempts.finish(first)).isFalse();
    assertThat(attempts.waiting()).isTrue();
  }
}
