package dev.assay.cluster.ssh;

import dev.assay.cluster.disk.CallLog;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.core.spi.Cluster.NodeEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the events, logs and data of an agent's node to the harness, in order, on one thread. */
final class NodeReporter implements AutoCloseable {
  static final List<String> LOGS = List.of("server.log", CallLog.FILE);
  static final int CHUNK_BYTES = 256 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(NodeReporter.class);
  private static final long EVERY_MILLIS = 20;
  private static final Duration FLUSH_LIMIT = Duration.ofSeconds(30);

  /** More than this of a log at once would hold up the events. */
  private static final long MOST_AT_ONCE = 4 << 20;

  private final HarnessCalls harness;
  private final Path folder;
  private final Map<String, Long> sent = new ConcurrentHashMap<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  NodeReporter(HarnessCalls harness, Path folder) {
    this.harness = harness;
    this.folder = folder;
    var _ = thread.scheduleWithFixedDelay(this::logs, 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Reports an event after the log lines that precede it. Does not block. */
  void report(NodeEvent event, FaultyNode node) {
    Runnable task =
        () -> {
          logs();
          FaultyNode.Life life = node.latest().orElseThrow();
          boolean running = life.running();
          boolean provoked = !running && node.provoked(life);
          var view =
              new HarnessCalls.ProcessView(
                  life.pid(), running, life.exit().orElse(-1), life.leftItsProcess(), provoked);
          try {
            harness.changed(event, view);
          } catch (IOException e) {
            LOG.debug("cannot report {}: {}", event, e.toString());
          }
        };
    try {
      thread.execute(task);
    } catch (RejectedExecutionException _) {
      // The run is over.
    }
  }

  /** Waits until the harness has all events so far. */
  void flush() throws IOException, InterruptedException {
    try {
      thread.submit(this::logs).get(FLUSH_LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("cannot send the node's events to the harness", e);
    }
  }

  private void logs() {
    try {
      sendLogs(MOST_AT_ONCE);
    } catch (IOException e) {
      LOG.debug("cannot send the logs: {}", e.toString());
    }
  }

  /** Sends up to {@code most} new bytes of each log. */
  synchronized void sendLogs(long most) throws IOException {
    for (String name : LOGS) {
      if (folder.resolve(name).toFile().length() > sent.getOrDefault(name, 0L)) {
        send(name, most);
      }
    }
  }

  /** Sends the files of the data directory. The node must have stopped. */
  void sendData() throws IOException {
    Path data = folder.resolve(NodeDisk.DATA);
    try (Stream<Path> tree = Files.exists(data) ? Files.walk(data) : Stream.empty()) {
      for (Path file :
          tree.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)).toList()) {
        send(folder.relativize(file).toString(), Long.MAX_VALUE);
      }
    }
  }

  private void send(String name, long most) throws IOException {
    long from = sent.getOrDefault(name, 0L);
    try (InputStream in = Files.newInputStream(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
      in.skipNBytes(from);
      long offset = from;
      byte[] chunk;
      do {
        chunk = in.readNBytes(CHUNK_BYTES);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
          out.write(chunk);
        }
        harness.write(name, offset, packed.toByteArray());
        offset += chunk.length;
        sent.put(name, offset);
      } while (chunk.length == CHUNK_BYTES && offset - from < most);
    }
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
