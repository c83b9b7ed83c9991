package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import org.junit.jupiter.api.Test;

class ErrorCountsTest {
  private final ErrorCounts counts = new ErrorCounts();

  private static Entry failed(String node, String error) {
    return Entry.line(0, EntryType.FAIL, new Actor.Client(1), "read", null)
        .withNode(node)
        .withError(error);
  }

  @Test
  void theThreeMostFrequentErrorsAreShownWithCountsAndNodes() {
    counts.add(failed("n1", "no leader").withAnswer(false, ""));
    counts.add(failed("n2", "port 40001\nrefused"));
    counts.add(failed("n1", "port 40002 refused"));
    counts.add(failed("n1", "100% full").withAnswer(false, "n3"));
    counts.add(failed("n1", "rare"));
    assertThat(counts.sentences("read"))
        .containsExactly(
            "2 reads (n1, n2) ended with the error \"port 40001 refused\".",
            "1 read (clients of n1) ended with the error \"no leader\".",
            "1 read (n3) ended with the error \"100% full\".");
  }

  @Test
  void theNumberAndLengthOfErrorsAreBounded() {
    for (int i = 0; i < 1_500; i++) {
      counts.add(failed("n1", i / 100 + "-" + i % 100 + "x".repeat(1_000)));
    }
    assertThat(counts.sentences("read"))
        .allMatch(line -> line.length() < 300)
        .first()
        .asString()
        .startsWith("500 reads");
  }
}
