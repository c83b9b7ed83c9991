package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.server.runtime.ServerConfig;
import dev.assay.server.runtime.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooKeeper;

/** A standalone reference server in this process, and ZooKeeper's client connected to it. */
public final class LocalServer implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofSeconds(60);

  private final ServerProcess process;
  private final ZooKeeper client;

  /** Starts a server on a data directory, with further lines of configuration. */
  public LocalServer(Path data, String... settings) throws IOException, InterruptedException {
    Path config = data.resolveSibling(data.getFileName() + ".cfg");
    Files.writeString(config, "dataDir=" + data + "\nclientPort=0\n" + String.join("\n", settings));
    process = ServerProcess.start(ServerConfig.load(config));
    assertThat(process.awaitServing(DEADLINE)).as("the server on %s serves", data).isPresent();
    CountDownLatch connected = new CountDownLatch(1);
    client = new ZooKeeper("127.0.0.1:" + process.clientPort(), 30_000, _ -> connected.countDown());
    assertThat(connected.await(DEADLINE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  public int port() {
    return process.clientPort();
  }

  public ZooKeeper client() {
    return client;
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      process.close();
    }
  }
}
