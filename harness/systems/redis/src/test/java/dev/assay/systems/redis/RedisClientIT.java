package dev.assay.systems.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.core.spi.InstalledServer;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.systems.transports.Transport;
import java.io.BufferedReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The client's operations and errors on one real server, over both transports. */
@Tag("release")
@Timeout(60)
@ParameterizedClass
@EnumSource(Transport.class)
final class RedisClientIT {
  private static final Optional<Path> PROGRAM =
      new InstalledServer("redis-server", "").find(Map.of());

  @TempDir private Path folder;
  private final Transport transport;
  private @Nullable Process server;
  private String address;
  private OperationClient client;

  RedisClientIT(Transport transport) {
    this.transport = transport;
  }

  @BeforeEach
  void start() throws Exception {
    assumeTrue(PROGRAM.isPresent(), "redis-server is not installed");
    String port;
    try (ServerSocket free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      port = Integer.toString(free.getLocalPort());
    }
    server =
        new ProcessBuilder(PROGRAM.orElseThrow().toString(), "--bind", "127.0.0.1", "--port", port)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    BufferedReader log = server.inputReader(StandardCharsets.UTF_8);
    assertThat(log.lines().anyMatch(line -> line.contains("Ready to accept"))).isTrue();
    address = "127.0.0.1:" + port;
    client = open();
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (server != null) {
      server.destroyForcibly().waitFor();
    }
  }

  private OperationClient open() throws Exception {
    return transport.call(() -> new RedisSystem().open("n1", _ -> address));
  }

  private @Nullable Object call(String f, String key, @Nullable Object value) throws Exception {
    return transport.<@Nullable Object>call(() -> client.call(f, key, value));
  }

  @Test
  void registersListsAndLocksWork() throws Exception {
    assertThat(call("read", "r", null)).isNull();
    call("write", "r", 1L);
    assertThatThrownBy(() -> call("cas", "r", List.of(2L, 3L)))
        .isInstanceOf(NotDoneException.class)
        .hasMessage(NotDoneException.MISMATCH);
    call("cas", "r", List.of(1L, 4L));
    assertThat(call("read", "r", null)).isEqualTo("4");
    call("append", "l", 5L);
    call("append", "l", 6L);
    assertThat(call("list", "l", null)).isEqualTo(List.of("5", "6"));
    assertThat(call("acquire", "lock", 1L)).isEqualTo(1L);
    assertThat(client.answeredBy()).isEqualTo("n1");
  }

  @Test
  void aLostConnectionLeavesTheOutcomeUnknownAndNoClientOpens() throws Exception {
    stop();
    assertThatThrownBy(() -> call("write", "r", 1L)).isInstanceOf(JedisConnectionException.class);
    assertThatThrownBy(this::open).isInstanceOf(JedisConnectionException.class);
  }
}
