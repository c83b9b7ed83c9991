package dev.assay.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BenchFigureTest {
  @Test
  void aFigureIsTheMedianOfItsRoundsWithTheirSpread() {
    assertThat(BenchFigure.of("f", "s", List.of(3.0, 1.0, 2.0)).value()).isEqualTo(2);
    assertThat(BenchFigure.of("f", "s", List.of(3.0, 1.0)).value()).isEqualTo(2);
    assertThat(BenchFigure.of("f", "s", List.of(7.0)).value()).isEqualTo(7);
    assertThat(BenchFigure.of("f", "s", List.of(3.0, 1.0, 2.0)).text())
        .startsWith("f ")
        .endsWith("2.0 s (1.0 to 3.0)");
  }

  @Test
  void theRatioIsThatOfTheMediansAndItsSpreadThatOfTheRounds() {
    BenchFigure figure =
        BenchFigure.inTurn("f", "s", List.of(6.0, 2.0, 4.0), "peer", List.of(2.0, 4.0, 1.0));
    assertThat(figure.text()).endsWith("4.0 s (2.0 to 6.0); peer: 2.0, ratio 2.00 (0.50 to 4.00)");
    assertThat(figure.json()).endsWith(",\"leastRatio\":0.5,\"mostRatio\":4.0}");
  }

  @Test
  void itsJsonHasTheFieldsOfTheContract() {
    assertThat(BenchFigure.of("f", "runs/s", List.of(30.0)).against("wanted", 15).json())
        .isEqualTo(
            "{\"name\":\"f\",\"value\":30.0,\"unit\":\"runs/s\",\"peer\":\"wanted\","
                + "\"peerValue\":15.0,\"ratio\":2.0,\"least\":30.0,\"most\":30.0}");
    assertThat(BenchFigure.of("f", "s", List.of(1.0)).json())
        .contains("\"peer\":null,\"peerValue\":null,\"ratio\":null");
  }
}
