package dev.assay.cluster.process;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.reaper.MarkedProcesses;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server process, from start to exit. A server may daemonize or be started by a script, so that
 * the started process exits with 0. The server is then the process that listens on the node's port,
 * or until one does, all remaining processes of the node.
 */
final class ServerLifetime implements FaultyNode.Life {
  private static final Logger LOG = LoggerFactory.getLogger(ServerLifetime.class);

  /** How long to wait for a daemon without the environment marks to listen and so be found. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final Process started;
  private final MarkedProcesses processes;
  private final OptionalLong namespace;
  private final int port;
  private final Consumer<ProcessState> found;
  private final AtomicBoolean provoked = new AtomicBoolean();
  private boolean served;
  private boolean ended;
  private boolean left;

  /** Whether there were processes other than the started one. */
  private boolean others;

  private @Nullable Deadline grace;
  private @Nullable ProcessState server;

  /**
   * Tracks a process that was just started.
   *
   * @param processes all processes of the node
   * @param namespace see {@link Placement#namespace}
   * @param port the node's client port
   * @param found receives the server's process if it has daemonized
   */
  ServerLifetime(
      Process started,
      MarkedProcesses processes,
      OptionalLong namespace,
      int port,
      Consumer<ProcessState> found) {
    this.started = started;
    this.processes = processes;
    this.namespace = namespace;
    this.port = port;
    this.found = found;
  }

  Process started() {
    return started;
  }

  @Override
  public synchronized long pid() {
    return server == null ? started.pid() : server.pid();
  }

  @Override
  public synchronized boolean running() {
    if (!started.isAlive() && !ended) {
      ended = !goesOn();
    }
    return !ended;
  }

  /** Whether the server lives on although the started process has exited. */
  private boolean goesOn() {
    if (server != null) {
      return ProcessTable.lives(server.pid(), server.startTicks());
    }
    if (grace == null) {
      if (started.exitValue() != 0 || provoked.get()) {
        return false;
      }
      grace = Deadline.in(GRACE);
    }
    Optional<ProcessState> listener = listener();
    if (listener.isPresent()) {
      server = listener.get();
      left = true;
      found.accept(listener.get());
      return true;
    }
    if (served) {
      // Any process that does not listen is a leftover.
      return false;
    }
    boolean some = !processes.living().isEmpty();
    left |= some;
    return some || !grace.passed();
  }

  private Optional<ProcessState> listener() {
    try {
      return processes.listener(namespace, port);
    } catch (IOException e) {
      LOG.warn("cannot find the process that listens on port {}: {}", port, e.toString());
      return Optional.empty();
    }
  }

  @Override
  public synchronized void served() {
    served = true;
  }

  @Override
  public synchronized boolean leftItsProcess() {
    // A start script may finish just as its server is killed.
    return left || (others && !started.isAlive() && started.exitValue() == 0);
  }

  @Override
  public OptionalInt exit() {
    return running() || leftItsProcess()
        ? OptionalInt.empty()
        : OptionalInt.of(started.exitValue());
  }

  @Override
  public synchronized List<ProcessState> processes() {
    List<ProcessState> living = processes.living();
    others |= living.stream().anyMatch(process -> process.pid() != started.pid());
    return living;
  }

  @Override
  public AtomicBoolean provoked() {
    return provoked;
  }
}
