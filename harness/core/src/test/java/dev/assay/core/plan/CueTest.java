package dev.assay.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.history.fault.FaultFields;
import org.junit.jupiter.api.Test;

final class CueTest {
  @Test
  void aSweepIsRecordedUnderTheNameThatTheCheckersRead() {
    assertThat(Cue.SWEEP.text()).isEqualTo(FaultFields.SWEEP);
  }
}
