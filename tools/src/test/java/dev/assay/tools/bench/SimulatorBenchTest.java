package dev.assay.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SimulatorBenchTest {
  @Test
  void everyRunHasTheBenchmarkParameters() {
    for (long seed = 1; seed <= 50; seed++) {
      assertThat(SimulatorBench.draw(seed, "register").nodes()).isIn(3, 5);
      assertThat(SimulatorBench.draw(seed, "register").timeLimitMillis()).isEqualTo(45_000);
      assertThat(SimulatorBench.draw(seed, "register").bug()).isEmpty();
    }
  }

  @Test
  @Tag("simulation")
  void aRoundReportsItsResult() throws IOException, InterruptedException {
    Heard heard = new Heard();

    assertThat(new SimulatorBench("register", 3, 2, 0).run(heard)).isTrue();

    assertThat(heard.lines)
        .hasSize(2)
        .allMatch(line -> line.matches("3 runs, of which \\d+ count \\(3,000\\+ .*"));
    long counted = Long.parseLong(heard.lines.getFirst().split(" ", -1)[4]);
    assertThat(heard.value("simulator.runs-that-count")).isEqualTo(100.0 * counted / 3);
    assertThat(heard.value("simulator.acknowledged-operations-median") >= 3_000)
        .isEqualTo(counted >= 2);
    assertThat(heard.value("simulator.runs-per-cpu-second")).isPositive();
    assertThat(heard.value("simulator.runs-per-second")).isPositive();
  }

  @Test
  void anEmptyBenchmarkIsRefused() {
    assertThatThrownBy(() -> new SimulatorBench("register", 0, 1, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
