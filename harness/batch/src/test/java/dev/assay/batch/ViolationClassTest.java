package dev.assay.batch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ViolationClassTest {
  @Test
  void anAssertionsMessageMayContainTheSeparator() {
    String text = "assertions: raft: term fell";
    assertThat(ViolationClass.parse(text))
        .isEqualTo(new ViolationClass("assertions", "raft: term fell"))
        .returns(text, ViolationClass::text);
  }

  @Test
  void aTextMayNameOnlyTheGuarantee() {
    assertThat(ViolationClass.parse("progress"))
        .returns("", ViolationClass::anomaly)
        .returns(true, ViolationClass::isMissedDeadline);
  }
}
