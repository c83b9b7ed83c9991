package dev.assay.systems.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.api.PublishAck;
import io.nats.client.impl.NatsMessage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The client's calls to a server that has no stream. */
class LostStreamTest {
  private final List<String> created = new ArrayList<>();

  private <T> T server(Class<T> api) {
    return api.cast(
        Proxy.newProxyInstance(
            api.getClassLoader(), new Class<?>[] {api}, (_, method, _) -> answer(method)));
  }

  private @Nullable Object answer(Method method) throws Exception {
    return switch (method.getName()) {
      case "getStreamInfo" -> throw notFound();
      case "keyValue" -> throw new IOException(notFound());
      case "addStream", "create" -> {
        created.add(method.getName());
        yield null;
      }
      default -> server(method.getReturnType());
    };
  }

  private static JetStreamApiException notFound() {
    String error =
        "{\"error\":{\"code\":404,\"err_code\":10059,\"description\":\"stream not found\"}}";
    return catchThrowableOfType(
        JetStreamApiException.class,
        () -> new PublishAck(NatsMessage.builder().subject("a").data(error).build()));
  }

  @Test
  void onlyTheSetUpCreatesTheStreamOrTheBucket() throws Exception {
    StreamCalls stream = new StreamCalls(server(Connection.class), 3);
    BucketCalls bucket = new BucketCalls(server(Connection.class), 3);
    assertThatThrownBy(() -> stream.call("elements", "run-set-up", null))
        .hasMessageContaining("stream not found");
    assertThatThrownBy(() -> bucket.call("read", "run-set-up", null))
        .hasMessageContaining("stream not found");
    assertThat(created).isEmpty();
    stream.create();
    bucket.create();
    assertThat(created).containsExactly("addStream", "create");
  }
}
