package dev.assay.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Nil;
import dev.assay.core.run.Padding;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.program.Greeting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PaddedCallsTest {
  private final List<Object> sent = new ArrayList<>();
  private @Nullable Object answer;
  private final OperationClient client =
      new PaddedCalls(
          (_, _, value) -> {
            if (value != null) {
              sent.add(value);
            }
            return answer;
          },
          new Padding(4_096));

  private @Nullable Object execute(String workload, String f, @Nullable Object value)
      throws Exception {
    return WorkloadCalls.of(workload, "run", 0).execute(client, new Operation(f, "k", value));
  }

  @Test
  void aCompareAndSetExpectsTheValueAsItWasWritten() throws Exception {
    execute("register", "write", 1L);
    execute("register", "cas", List.of(1L, 2L));
    assertThat(sent.getFirst()).asString().startsWith("1_");
    assertThat(((List<?>) sent.getLast()).getFirst()).isEqualTo(sent.getFirst());
    assertThat(execute("register", "read", null)).isEqualTo(Nil.NIL);
    answer = ((List<?>) sent.getLast()).getLast();
    assertThat(execute("register", "read", null)).isEqualTo(2L);
  }

  @Test
  void aDamagedElementIsAResultAndNoError() throws Exception {
    execute("set", "add", 1L);
    execute("set", "add", 2L);
    answer = List.of(sent.getFirst(), sent.getLast() + "x");
    List<?> read = (List<?>) execute("set", "read", null);
    assertThat(read).first().isEqualTo(1L);
    assertThat(read).last().asString().startsWith("2 with damaged padding");
  }

  @Test
  void inALogOnlyTheMessagesArePadded() throws Exception {
    answer = 5L;
    execute("kafka", "send", List.of(List.of("send", 5L, 5L)));
    List<?> pair = (List<?>) sent.getFirst();
    assertThat(pair.getFirst()).isEqualTo(5L);
    assertThat(pair.getLast()).asString().startsWith("5_");
    answer = List.of(List.of(5L, 5L, pair.getLast()));
    assertThat(execute("kafka", "poll", List.of(List.of("poll"))))
        .isEqualTo(List.of(List.of("poll", Map.of("5", List.of(List.of(5L, 5L))))));
  }

  @Test
  void onlyAGreetingThatStatesASizeGetsLargeValues() {
    assertThat(
            List.of(
                    "",
                    ",\"largestValue\":-1",
                    ",\"largestValue\":\"big\"",
                    ",\"largestValue\":900")
                .stream()
                .map(more -> Greeting.parse("{\"operations\":[]" + more + "}").orElseThrow())
                .map(Greeting::largestValue))
        .containsExactly(0, 0, 0, 900);
  }
}
