package dev.assay.server.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LineageTest {
  private final Lineage first = Lineage.NONE.plus(0xa, 10);
  private final Lineage second = first.plus(0xb, 20);

  @Test
  void aHistoryLeadsToALongerOneOnlyUpToWhereTheNextTermBegins() {
    assertThat(Lineage.NONE.mayLeadTo(10, second)).isTrue();
    assertThat(Lineage.NONE.mayLeadTo(11, second)).isFalse();
    assertThat(first.mayLeadTo(20, second)).isTrue();
    assertThat(first.mayLeadTo(21, second)).isFalse();
    assertThat(second.mayLeadTo(99, second)).isTrue();
    assertThat(second.mayLeadTo(21, first)).isFalse();
  }

  @Test
  void termsAtTheSamePositionDifferByTheirTokens() {
    assertThat(first.plus(0xc, 20).mayLeadTo(21, second)).isFalse();
  }

  @Test
  void oldTermsAreForgottenButNotTheIdentity() {
    Lineage longest = second;
    for (int term = 0; term < 2 * Lineage.MAX_TERMS; term++) {
      longest = longest.plus(term, 30 + term);
    }

    assertThat(longest.terms()).hasSize(Lineage.MAX_TERMS);
    assertThat(longest.identity()).isEqualTo("a");
    assertThat(second.mayLeadTo(25, longest)).isTrue();
    assertThat(Lineage.NONE.plus(0xf, 10).mayLeadTo(15, longest)).isFalse();
  }
}
