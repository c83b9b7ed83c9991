package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PaddingTest {
  private final Padding padding = new Padding(10_000);
  private final String large = padding.add("k", "17");

  @Test
  void valuesVaryInSizeWithinTheLimitAndComeBackSmall() {
    List<String> sent = IntStream.range(0, 200).mapToObj(at -> padding.add("k", "" + at)).toList();
    assertThat(sent)
        .allMatch(it -> it.length() <= 10_000 && it.matches("\\w+"))
        .anyMatch(it -> it.length() < 1_000)
        .anyMatch(it -> it.length() > 9_000);
    for (int at = 0; at < sent.size(); at++) {
      assertThat(padding.remove("k", sent.get(at))).isEqualTo("" + at);
    }
  }

  @Test
  void anotherRunCanVerifyAValue() {
    assertThat(new Padding(1).remove("other", large)).isEqualTo("17");
  }

  @Test
  void everyKindOfDamageGivesAShortTextThatIsNoNumber() {
    int half = large.length() / 2;
    List<String> damaged =
        List.of(
            large.substring(0, half),
            large + "a",
            large.substring(0, half) + "\0" + large.substring(half + 1),
            "18" + large.substring(2),
            large.substring(half),
            large.substring(0, 4),
            "\0".repeat(large.length()),
            "17");
    assertThat(damaged.stream().map(it -> padding.remove("k", it)))
        .allMatch(it -> it.length() < 100 && !it.matches("\\d+"));
    assertThat(padding.remove("k", large.substring(0, 100)))
        .isEqualTo(
            "17 with damaged padding (100 bytes instead of %d, wrong from byte 100)",
            large.length());
  }

  @Test
  void onceTheRunsBytesAreSpentNewValuesStaySmallAndOldOnesKeepTheirForm() {
    Padding most = new Padding(Padding.MAX_BYTES);
    String first = most.add("k", "0");
    long bytes = IntStream.range(0, 2_000).mapToLong(at -> most.add("k", "" + at).length()).sum();
    assertThat(bytes).isBetween(47L << 20, 49L << 20);
    assertThat(most.add("k", "0")).isEqualTo(first).isNotEqualTo("0");
    assertThat(most.remove("k", most.add("k", "5000"))).isEqualTo("5000");
  }

  @Test
  void aServerWhoseLimitTheUserHasSetGetsNoPadding() {
    assertThat(Padding.unlessLimited(Map.of("max_payload", "512"), "max_payload")).isZero();
    assertThat(Padding.unlessLimited(Map.of("debug", "true"), "max_payload")).isPositive();
  }
}
