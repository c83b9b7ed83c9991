package dev.assay.tools.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.ring.view.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
@Tag("slow")
final class TrialTest {
  private static final int SETS = 100;
  private static final int PATHS = 100_000;

  @Test
  void fourEnsemblesShareEvenlyAndAFifthTakesItsFifth() {
    long seed = Long.getLong("assay.seed", System.nanoTime());
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    List<String> paths =
        IntStream.range(0, PATHS).mapToObj(_ -> "/" + Long.toHexString(random.nextLong())).toList();
    List<Trial> trials = new ArrayList<>();
    for (int set = 0; set < SETS; set++) {
      trials.add(Trial.of(4, View.VIRTUAL_NODES, paths, random));
    }
    assertThat(trials.stream().filter(each -> Math.abs(each.worstShare() - 1) <= 0.1))
        .hasSizeGreaterThanOrEqualTo(95);
    assertThat(trials).allMatch(each -> each.moved() <= 1.15 && each.strayed() == 0);
    // It would be no trial if nothing moved.
    assertThat(trials).allMatch(each -> each.moved() > 0.5);
  }
}
