package dev.assay.cluster.fault;

import dev.assay.checker.history.Events;
import dev.assay.cluster.exit.CoreStack;
import dev.assay.cluster.exit.ExitReader;
import dev.assay.core.run.SecretMask;
import dev.assay.core.run.SecretMask.Strength;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.Cluster.NodeEvent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Makes the events of one node's exits, in every hosting. */
public final class ExitEvents {
  private static final int KILLED = 128 + 9;

  /** A JVM's crash report has the stack near its start. */
  private static final int REPORT_BYTES = 64 << 10;

  private final FaultyNode node;
  private final UnaryOperator<String> realPath;

  /** Where the latest process's output begins. */
  private volatile long logStart;

  /** {@code realPath} translates a path that the node has printed; empty if it is out of reach. */
  public ExitEvents(FaultyNode node, UnaryOperator<String> realPath) {
    this.node = node;
    this.realPath = realPath;
  }

  /** Call before each start, after the event of the previous exit. */
  public void starting() {
    logStart = node.log().toFile().length();
  }

  public NodeEvent of(FaultyNode.Life ended, OptionalInt status) {
    return of(ended, status, null, "");
  }

  /** With the stack from a core file, and a sentence on where that is. */
  public NodeEvent of(
      FaultyNode.Life ended, OptionalInt status, @Nullable CoreStack core, String coreNote) {
    boolean provoked = node.provoked(ended);
    String detail =
        (status.isPresent() ? "exit status " + status.getAsInt() : "the server had detached")
            + ", pid "
            + ended.pid();
    if (provoked && status.orElse(KILLED) == KILLED) {
      return new NodeEvent(node.name(), Events.DIED, true, detail);
    }
    // A short secret may be any number in a stack, so it is masked only in the finished report.
    SecretMask secrets = Secrets.known().atLeast(Strength.LONG);
    String log = secrets.masked(NodeHealth.logTail(node, logStart));
    var reader = new ExitReader(status, log, file -> secrets.masked(read(file)), core);
    String signal = reader.signal();
    return new NodeEvent(
        node.name(),
        Events.DIED,
        provoked,
        signal.isEmpty() ? detail : signal + ", " + detail,
        reader.report(coreNote));
  }

  private String read(String printed) {
    try {
      Path file = Path.of(realPath.apply(printed));
      if (!Files.isRegularFile(file)) {
        return "";
      }
      try (InputStream in = Files.newInputStream(file)) {
        return new String(in.readNBytes(REPORT_BYTES), StandardCharsets.UTF_8);
      }
    } catch (IOException | InvalidPathException _) {
      return "";
    }
  }
}
