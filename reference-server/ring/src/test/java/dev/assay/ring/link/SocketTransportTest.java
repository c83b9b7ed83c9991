package dev.assay.ring.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.ring.request.Login;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SocketTransportTest {
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:99999", "127.0.0.1", "127.0.0.1:port"})
  void anInvalidAddressFailsTheLinkInsteadOfLeavingItPending(String server) {
    var _ =
        SocketTransport.with(
            UnaryOperator.identity(),
            transport ->
                assertThat(open(transport, server))
                    .failsWithin(Duration.ofSeconds(10))
                    .withThrowableOfType(ExecutionException.class)
                    .withMessageContaining("'" + server + "' is not a valid host:port"));
  }

  private static CompletableFuture<Link> open(Transport transport, String server) {
    Link.Listener listener = new Link.Listener() {};
    return Link.open(
        transport, new ServerChoice(), "east", List.of(server), Login.fresh(1_000), listener);
  }
}
