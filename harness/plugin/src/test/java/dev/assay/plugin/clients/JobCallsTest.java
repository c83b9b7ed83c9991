package dev.assay.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Nil;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.program.Greeting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class JobCallsTest {
  private final List<String> calls = new ArrayList<>();

  private @Nullable Object execute(String workload, String f, Object value, @Nullable Object answer)
      throws Exception {
    OperationClient client =
        (name, key, sent) -> {
          calls.add(name + " " + key + " " + sent);
          return answer;
        };
    return WorkloadCalls.of(workload, "run", 0).execute(client, new Operation(f, "k", value));
  }

  @Test
  void eachKindOfAcquisitionHasItsOwnCallAndNoToken() throws Exception {
    assertThat(execute("semaphore", "acquire", Map.of("item", 7L, "permits", 2L), 5L))
        .isEqualTo(Map.of("item", 7L, "permits", 2L, "token", Nil.NIL));
    var _ = execute("rw-lock", "acquire", Map.of("item", 8L, "shared", true), null);
    var _ = execute("rw-lock", "acquire", Map.of("item", 9L, "shared", false), null);
    assertThat(calls)
        .containsExactly(
            "acquire-permit run-k [7, 2]", "acquire-read run-k 8", "acquire-write run-k 9");
  }

  @Test
  void aListIsASortedSetAndADeleteIsNull() throws Exception {
    assertThat(execute("discovery", "discover", Nil.NIL, List.of("10", "x", 2, "2")))
        .isEqualTo(List.of(2L, 10L, "x"));
    assertThat(execute("cache", "view", Nil.NIL, null)).isEqualTo(Nil.NIL);
    var _ = execute("cache", "configure", Nil.NIL, null);
    assertThat(calls).endsWith("configure run-k null");
  }

  @Test
  void aGreetingCanStateTheLease() {
    assertThat(
            Greeting.parse("{\"operations\":[],\"leaseMillis\":2500}").map(Greeting::leaseMillis))
        .contains(2_500L);
  }
}
