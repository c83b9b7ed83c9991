package dev.assay.systems.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.core.machine.Machine;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.InstalledServer;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.systems.transports.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The client's operations and errors on one real server, over both transports. */
@Tag("release")
@Timeout(60)
@ParameterizedClass
@EnumSource(Transport.class)
final class NatsClientIT {
  private static final Optional<Path> PROGRAM =
      new InstalledServer("nats-server", "").find(Map.of());
  private static final Pattern READY =
      Pattern.compile("(?s)client connections on (\\S+).*Server is ready");

  @TempDir private Path folder;
  private final Transport transport;
  private @Nullable Process server;
  private OperationClient client;

  NatsClientIT(Transport transport) {
    this.transport = transport;
  }

  /** The server logs each message that it receives. */
  @BeforeEach
  void start() throws Exception {
    assumeTrue(PROGRAM.isPresent(), "nats-server is not installed");
    server =
        new ProcessBuilder(
                PROGRAM.orElseThrow().toString(),
                "-js",
                "-sd",
                ".",
                "-V",
                "-a",
                "127.0.0.1",
                "-p",
                "-1")
            .directory(folder.toFile())
            .redirectError(folder.resolve("log").toFile())
            .start();
    Matcher ready = READY.matcher("");
    while (!ready.reset(log()).find()) {
      assertThat(server.isAlive()).as(log()).isTrue();
      Machine.real().sleep(Duration.ofMillis(10));
    }
    String address = ready.group(1);
    client =
        transport.call(() ->
            transport == Transport.WIRE
                ? new WireClient(address, 1, ClientSecurity.NONE, "")
                : new NatsClient(address, 1, ClientSecurity.NONE, "", _ -> {}));
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (server != null) {
      server.destroyForcibly().waitFor();
    }
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  private @Nullable Object call(String f, String key, @Nullable Object value) throws Exception {
    return transport.<@Nullable Object>call(() -> client.call(f, key, value));
  }

  private void setUp(String workload) throws Exception {
    call(OperationClient.SET_UP, "run", workload);
    call(OperationClient.SET_UP, "run", workload);
  }

  /** Any replica may answer a direct get, so only that can show a replica's stale value. */
  @Test
  void aBucketIsReadWithDirectGets() throws Exception {
    setUp("register");
    assertThat(call("read", "r", null)).isNull();
    call("write", "r", 1L);
    assertThatThrownBy(() -> call("cas", "r", List.of(2L, 3L)))
        .isInstanceOf(NotDoneException.class)
        .hasMessage(NotDoneException.MISMATCH);
    call("cas", "r", List.of(1L, 4L));
    assertThat(call("read", "r", null)).isEqualTo("4");
    call("increase", "c", null);
    call("increase", "c", null);
    assertThat(call("count", "c", null)).isEqualTo("2");
    call("append", "l", 5L);
    call("append", "l", 6L);
    assertThat(call("list", "l", null)).isEqualTo(List.of("5", "6"));
    assertThat(log())
        .contains("PUB $JS.API.DIRECT.GET.")
        .doesNotContain("PUB $JS.API.STREAM.MSG.GET.");
  }

  /** Any replica may host a consumer, so only that can show that a replica has diverged. */
  @Test
  void aSetIsReadByAConsumer() throws Exception {
    setUp("set");
    assertThat(call("elements", "s", null)).isEqualTo(List.of());
    call("add", "s", 1L);
    call("add", "other", 2L);
    call("add", "s", 3L);
    assertThat(call("elements", "s", null)).isEqualTo(List.of("1", "3"));
    assertThat(log())
        .contains("PUB $JS.API.CONSUMER.CREATE.")
        .doesNotContain("PUB $JS.API.STREAM.MSG.GET.");
  }

  @Test
  void aQueueReturnsEachElementOnceInOrder() throws Exception {
    setUp("queue");
    call("enqueue", "q", 1L);
    call("enqueue", "q", 2L);
    assertThat(call("dequeue", "q", null)).isEqualTo("1");
    assertThat(call("dequeue", "q", null)).isEqualTo("2");
    assertThat(call("dequeue", "q", null)).isNull();
  }

  @Test
  void withoutItsBucketAnOperationIsNotDone() {
    assertThatThrownBy(() -> call("read", "r", null)).isInstanceOf(NotDoneException.class);
    assertThatThrownBy(() -> call("write", "r", 1L)).isInstanceOf(NotDoneException.class);
  }

  @Test
  void aLostStreamIsReportedByTheProbe() {
    assertThatThrownBy(() -> call("elements", "run-set-up", null))
        .hasMessageContaining("stream not found [10059]");
  }

  @Test
  void aLostConnectionLeavesAWriteUnknown() throws Exception {
    setUp("register");
    call("write", "r", 1L);
    stop();
    assertThatThrownBy(() -> call("write", "r", 2L)).isNotInstanceOf(NotDoneException.class);
  }
}
