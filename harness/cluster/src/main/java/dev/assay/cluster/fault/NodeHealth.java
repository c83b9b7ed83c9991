package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.exit.Signals;
import dev.assay.core.run.LogMessages;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Queries the status of nodes on their own ports. Calls block for a bounded time. */
public final class NodeHealth {
  private static final int LOG_LINES = 3;
  private static final int LINE_CHARACTERS = 330;

  /** Enough to reach the error above a usage text or a dump of all stacks. */
  private static final int LOG_BYTES = 512 << 10;

  private static final String FOREGROUND = ": run the server in the foreground";
  private static final String LEFT = "; it had daemonized" + FOREGROUND;

  /** How long a start command may go on after its daemon has responded. */
  private static final Duration HANDOVER = Duration.ofSeconds(2);

  private NodeHealth() {}

  public static NodeStatus status(FaultyNode node) {
    return node.listens()
        ? node.status()
        : new NodeStatus(false, "", -1, "nothing listens on its client port");
  }

  /**
   * Bootstraps a freshly started group and waits up to its recovery time for each node to serve.
   * Returns the problem, or the empty string. An exit is reported at once.
   */
  public static String awaitStart(List<FaultyNode> nodes) throws IOException, InterruptedException {
    ServerDefinition server = nodes.getFirst().server();
    try {
      Abilities.Bootstrap bootstrap = server.ability(Abilities.Bootstrap.class).orElse(null);
      if (bootstrap != null) {
        bootstrap.initialize(
            nodes.stream().map(FaultyNode::statusPlan).toList(), () -> exited(nodes).isEmpty());
      }
    } catch (IOException failed) {
      return exited(nodes).orElseGet(() -> failed.getMessage() + withLog(nodes.getFirst()));
    }
    for (FaultyNode node : nodes) {
      AtomicReference<NodeStatus> last =
          new AtomicReference<>(new NodeStatus(false, "", -1, "not asked"));
      boolean over =
          Deadline.in(Duration.ofMillis(server.claims().recoveryMillis()))
              .poll(
                  () -> exited(nodes).isPresent() || isFinal(last.updateAndGet(_ -> status(node))));
      Optional<String> exited = exited(nodes);
      if (exited.isPresent() || last.get().isUnusable()) {
        return exited.orElseGet(() -> last.get().detail());
      }
      FaultyNode.Life life = node.latest().orElseThrow();
      if (!over) {
        return "%s is not serving after %d ms (%s)%s%s"
            .formatted(
                node.name(),
                server.claims().recoveryMillis(),
                last.get().detail(),
                life.leftItsProcess() ? LEFT : "",
                withLog(node));
      }
      served(node, life);
    }
    return "";
  }

  private static boolean isFinal(NodeStatus status) {
    return status.serves() || status.isUnusable();
  }

  /**
   * Completes the start of a server that has responded. A daemon that overwrote its environment is
   * found by its port, but only once the start command has exited. Until then, a signal would reach
   * only that command, so this waits a bounded time for the exit.
   */
  public static void served(FaultyNode node, FaultyNode.Life life)
      throws IOException, InterruptedException {
    var _ = Deadline.in(HANDOVER).poll(() -> !life.running() || !node.servedElsewhere());
    life.served();
  }

  /** Call before a restart. If no node of the group runs, lets the server prepare for that. */
  public static void prepareRestart(List<? extends FaultyNode> group)
      throws IOException, InterruptedException {
    Optional<Abilities.Outage> outage = outage(group);
    if (outage.isPresent()) {
      outage.get().prepareRestart(group.getFirst().statusPlan());
    }
  }

  /** The preparation that a restart in this group needs now. */
  static Optional<Abilities.Outage> outage(List<? extends FaultyNode> group) {
    return group
        .getFirst()
        .server()
        .ability(Abilities.Outage.class)
        .filter(_ -> group.stream().allMatch(node -> node.running().isEmpty()));
  }

  private static Optional<String> exited(List<FaultyNode> nodes) {
    return nodes.stream()
        .filter(node -> node.running().isEmpty() && !node.provoked(node.latest().orElseThrow()))
        .findFirst()
        .map(node -> node.name() + " " + ended(node.latest().orElseThrow()) + withLog(node));
  }

  private static String withLog(FaultyNode node) {
    return "; last lines of " + node.log() + ": " + logEnd(node);
  }

  private static String ended(FaultyNode.Life life) {
    OptionalInt exit = life.exit();
    if (exit.isEmpty()) {
      return "ended" + LEFT;
    }
    String hint = exit.getAsInt() == 0 ? " and may have daemonized" + FOREGROUND : "";
    String signal = Signals.ofStatus(exit.getAsInt());
    return "exited with status "
        + exit.getAsInt()
        + (signal.isEmpty() ? hint : " (" + signal + ")");
  }

  /** The outcome of a node's start. */
  public enum Started {
    ANSWERS,
    /** It runs, but cannot respond until others run. */
    ALONE,
    /** It runs, but a fault stalls it. */
    STALLED,
    /** It exited, or does not respond. */
    NOT
  }

  /** Waits for the outcome of a start. {@code majority} tests whether most nodes run. */
  static Started started(
      FaultyNode node, FaultyNode.Life life, Deadline.Condition majority, Predicate<String> stalled)
      throws IOException, InterruptedException {
    return started(node, life, majority, stalled, node.server().probe().answersAlone());
  }

  /** Unless it {@code answersAlone}, the wait also ends when the majority is lacking. */
  static Started started(
      FaultyNode node,
      FaultyNode.Life life,
      Deadline.Condition majority,
      Predicate<String> stalled,
      boolean answersAlone)
      throws IOException, InterruptedException {
    ServerDefinition server = node.server();
    AtomicReference<Started> found = new AtomicReference<>(Started.NOT);
    var _ =
        Deadline.in(Duration.ofMillis(server.claims().recoveryMillis()))
            .poll(() -> {
              if (stalled.test(node.name())) {
                found.set(Started.STALLED);
                return true;
              }
              boolean answers = life.running() && status(node).reachable();
              boolean alone = !answers && !answersAlone && !majority.holds();
              if (!life.running()) {
                return true;
              }
              if (answers) {
                served(node, life);
              }
              found.set(answers ? Started.ANSWERS : alone ? Started.ALONE : Started.NOT);
              return answers || alone;
            });
    return found.get();
  }

  /** The last messages in a node's log, which may be large and need not be text. */
  public static String logEnd(FaultyNode node) {
    if (!Files.isReadable(node.log())) {
      return "(there is no log)";
    }
    List<String> lines =
        LogMessages.last(
            Secrets.masked(logTail(node)).lines().map(NodeHealth::cut).toList(), LOG_LINES);
    return lines.isEmpty() ? "(the log is empty)" : String.join(" | ", lines);
  }

  /** The last bytes of a node's log; empty if there is none. */
  static String logTail(FaultyNode node) {
    return logTail(node, 0);
  }

  /** The same, without the bytes before an offset. */
  static String logTail(FaultyNode node, long from) {
    Path log = node.log();
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(Math.max(from, Files.size(log) - LOG_BYTES));
      return new String(in.readNBytes(LOG_BYTES), StandardCharsets.UTF_8);
    } catch (IOException _) {
      return "";
    }
  }

  /** Keeps both ends: a message may begin with the error, or end with its cause. */
  private static String cut(String line) {
    int half = LINE_CHARACTERS / 2;
    return line.length() <= LINE_CHARACTERS
        ? line
        : line.substring(0, half) + "…" + line.substring(line.length() - half);
  }
}
