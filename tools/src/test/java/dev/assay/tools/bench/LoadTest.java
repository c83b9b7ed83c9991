package dev.assay.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.spi.Coordination;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LoadTest {
  /** Loses its connection with the second and the third request. */
  private static final class Flaky implements Coordination {
    private final ExecutorService answers = Executors.newSingleThreadExecutor();
    private int asked;

    @Override
    public void submit(Request request, Consumer<Reply> completion) {
      answers.execute(() -> {
        asked++;
        completion.accept(
            asked == 2 || asked == 3
                ? new Reply.Unknown("connection lost")
                : new Reply.Done(null, null, null));
      });
    }

    @Override
    public String session() {
      return "1";
    }

    @Override
    public void close() {
      answers.shutdown();
    }
  }

  @Test
  void lostRequestsAreCountedAndTheWorkGoesOn() throws Exception {
    try (Load load = new Load(_ -> new Flaky(), List.of("n1"), 2)) {
      Load.Measured measured = load.measure(Load.Work.WRITES, 3, 300);
      assertThat(measured.lost()).isEqualTo(4);
      assertThat(measured.done()).isPositive();
    }
  }
}
