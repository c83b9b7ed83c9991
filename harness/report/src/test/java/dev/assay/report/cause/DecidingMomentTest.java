package dev.assay.report.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.report.cause.DecidingMoment.Share;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DecidingMomentTest {
  private static final long MOMENT = 2_000_000_000;

  private static String text(Share otherSeeds, Share... branches) {
    var moment = new DecidingMoment(MOMENT, List.of(branches), otherSeeds, -1);
    return String.join(" ", moment.sentences(Optional.empty()));
  }

  @Test
  void noneAndAllAreWords() {
    assertThat(text(new Share(0, 0, 4), new Share(1, 0, 10)))
        .contains("followed in none of 10 branches, so", "none of 4 runs with other seeds");
    assertThat(text(new Share(0, 3, 4), new Share(1, 2, 2), new Share(MOMENT, 6, 6)))
        .startsWith("The violation is decided at 2.000 s.")
        .contains("in all 6 branches", "in both branches", "in 3 of 4 runs");
  }

  @Test
  void aSingleRunHasNoPlural() {
    assertThat(text(new Share(0, 0, 1), new Share(MOMENT, 1, 1)))
        .contains("followed in the only branch.")
        .endsWith("did not follow in the only run with another seed.");
  }
}
