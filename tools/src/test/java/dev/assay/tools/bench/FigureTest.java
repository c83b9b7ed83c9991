package dev.assay.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.engine.JsonText;
import java.util.List;
import org.junit.jupiter.api.Test;

class FigureTest {
  @Test
  void aFigureIsTheMedianOfItsRoundsWithTheirSpread() {
    assertThat(rounds(List.of(3.0, 1.0, 2.0)).figures("").getFirst().value()).isEqualTo(2);
    assertThat(rounds(List.of(3.0, 1.0)).figures("").getFirst().value()).isEqualTo(2);
    assertThat(rounds(List.of(7.0)).figures("").getFirst().value()).isEqualTo(7);
    assertThat(rounds(List.of(3.0, 1.0, 2.0)).figures("").getFirst().text())
        .startsWith("f ")
        .endsWith("2.0 s (1.0 to 3.0)");
  }

  @Test
  void theRatioIsThatOfTheMediansAndItsSpreadThatOfTheRounds() {
    Figure figure =
        rounds(List.of(6.0, 2.0, 4.0))
            .beside("peer", rounds(List.of(2.0, 4.0, 1.0)), "")
            .getFirst();
    assertThat(figure.text()).endsWith("4.0 s (2.0 to 6.0); peer: 2, ratio 2 (0.5 to 4)");
    assertThat(JsonText.of(figure)).endsWith(",\"leastRatio\":0.5,\"mostRatio\":4.0}");
  }

  @Test
  void thereIsNoRatioToZero() {
    for (double own : List.of(0.0, 3.0)) {
      Figure figure = rounds(List.of(own)).beside("peer", rounds(List.of(0.0)), "").getFirst();
      assertThat(figure.text()).endsWith("peer: 0, no ratio");
      assertThat(JsonText.of(figure)).contains("\"peerValue\":0.0,\"ratio\":null");
    }
    Figure once =
        rounds(List.of(2.0, 2.0)).beside("peer", rounds(List.of(0.0, 2.0)), "").getFirst();
    assertThat(JsonText.of(once)).contains("\"ratio\":2.0").doesNotContain("mostRatio");
  }

  @Test
  void noisierRoundsGetFewerDigits() {
    assertThat(text(8229.0, 8241.0, 8203.0)).endsWith(" 8230 s (8200 to 8240)");
    assertThat(text(8229.0, 7140.0, 9471.0)).endsWith(" 8200 s (7100 to 9500)");
    assertThat(text(8229.0, 1140.0, 9471.0)).endsWith(" 8000 s (1000 to 9000)");
  }

  @Test
  void aSingleRoundDoesNotCountAsQuiet() {
    assertThat(text(8229.0)).endsWith(" 8200 s (8200 to 8200)");
  }

  private static String text(Double... rounds) {
    return rounds(List.of(rounds)).figures("").getFirst().text();
  }

  @Test
  void itsJsonHasTheFieldsOfTheContract() {
    assertThat(JsonText.of(rounds(List.of(30.0)).figures("").getFirst().against("wanted", 15)))
        .isEqualTo(
            "{\"name\":\"f\",\"value\":30.0,\"unit\":\"s\",\"peer\":\"wanted\","
                + "\"peerValue\":15.0,\"ratio\":2.0,\"least\":30.0,\"most\":30.0}");
    assertThat(JsonText.of(rounds(List.of(1.0)).figures("").getFirst()))
        .contains("\"peer\":null,\"peerValue\":null,\"ratio\":null");
  }

  @Test
  void warmUpRoundsDoNotCount() throws Exception {
    Rounds rounds = Rounds.measure(2, 3, number -> List.of(new Reading("f", "s", number)));

    assertThat(rounds.figures("").getFirst().text()).endsWith("2.0 s (1.0 to 3.0)");
  }

  @Test
  void lostRequestsAreReportedForEachSideThatHasAny() {
    Rounds none = new Rounds();
    Rounds some = new Rounds();
    none.add(List.of(new Reading("f.lost", "requests", 0)));
    some.add(List.of(new Reading("f.lost", "requests", 2)));

    assertThat(none.beside("peer", some, "")).map(Figure::name).containsExactly("f.lost-by-peer");
    assertThat(some.beside("peer", none, "")).map(Figure::name).containsExactly("f.lost");
  }

  private static Rounds rounds(List<Double> values) {
    Rounds rounds = new Rounds();
    values.forEach(value -> rounds.add(List.of(new Reading("f", "s", value))));
    return rounds;
  }
}
