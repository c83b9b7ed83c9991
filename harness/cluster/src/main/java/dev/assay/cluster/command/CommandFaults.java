package dev.assay.cluster.command;

import static dev.assay.cluster.command.FaultCommands.HEAL;
import static dev.assay.cluster.command.FaultCommands.ID;
import static dev.assay.cluster.command.FaultCommands.IN_EFFECT;
import static dev.assay.cluster.command.FaultCommands.NOT_IN_EFFECT;
import static dev.assay.cluster.command.FaultCommands.PROOF;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.StillBroken;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Injects and heals faults by {@link FaultCommands}. A fault is proven when its proof changes from
 * "not in effect" to "in effect", or when the server's id changes. The cluster outlives the run, so
 * {@link #healRemaining} must be called at the end.
 */
public final class CommandFaults implements FaultFamily {
  private static final Logger LOG = LoggerFactory.getLogger(CommandFaults.class);
  private static final Duration BETWEEN_PROOFS = Duration.ofMillis(200);

  /** After Ctrl-C the process lives for 30 s, of which the runner takes 5. */
  private static final Duration CLOSING_LIMIT = Duration.ofSeconds(15);

  private static final Duration LAST_PROOF_LIMIT = Duration.ofSeconds(5);
  private static final String NOT_HEALED = "the run ended before it was healed";

  private final FaultCommands commands;
  private final Map<String, String> names;
  private final Duration limit;
  private final UnaryOperator<String> unreachable;

  /** The faults that may be in effect, each with the reason why it is not healed. */
  private final Map<Broken, String> broken = new ConcurrentHashMap<>();

  /** Faults whose heal command succeeded. It is not rerun, since it may start a process. */
  private final Set<Broken> restarted = ConcurrentHashMap.newKeySet();

  private record Broken(ActionKind kind, String node, String name) {}

  /**
   * Creates the faults without running a command.
   *
   * @param names each node's name in the commands
   * @param limit the timeout for one command together with its proof
   * @param unreachable returns why clients cannot connect to a node, or the empty string
   */
  public CommandFaults(
      FaultCommands commands,
      Map<String, String> names,
      Duration limit,
      UnaryOperator<String> unreachable) {
    this.commands = commands;
    this.names = Map.copyOf(names);
    this.limit = limit;
    this.unreachable = unreachable;
  }

  @Override
  public Set<ActionKind> kinds() {
    return commands.capabilities().actions();
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    return atOnce(targets(action), this::injectOne);
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    return atOnce(targets(action), node -> healOne(node, Deadline.in(limit)));
  }

  private List<Broken> targets(FaultAction action) {
    return action.nodes().stream()
        .map(node -> new Broken(action.kind(), node, Objects.requireNonNull(names.get(node))))
        .toList();
  }

  private Evidence injectOne(Broken node) throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(limit);
    if (has(node, PROOF)) {
      ShellCommand before = run(node, PROOF, deadline);
      if (before.status() != NOT_IN_EFFECT) {
        return Evidence.skipped(
            "not injected: the proof command must first exit with 1 (no fault), but %s"
                .formatted(before.text()));
      }
    }
    String id = id(node, deadline);
    String wrong = CommandChecks.wrongTarget(commands, node.kind(), node.name(), deadline.left());
    if (!wrong.isEmpty()) {
      return Evidence.unproven("not injected: " + wrong);
    }
    broken.put(node, NOT_HEALED);
    ShellCommand done = run(node, "", deadline);
    if (done.status() != 0) {
      return Evidence.unproven(done.text());
    }
    Evidence seen = await(node, IN_EFFECT, id, deadline);
    return new Evidence(seen.proven(), done.text() + ", then " + seen.proof(), Map.of());
  }

  private Evidence healOne(Broken node, Deadline deadline) throws InterruptedException {
    if (!broken.containsKey(node)) {
      return new Evidence(true, node.name() + " needed no healing", Map.of());
    }
    try {
      String done = "";
      if (!restarted.contains(node)) {
        ShellCommand healed = run(node, HEAL, deadline);
        if (healed.status() != 0) {
          return failed(node, healed.text());
        }
        restarted.add(node);
        done = healed.text() + ", then ";
      }
      Evidence seen = await(node, NOT_IN_EFFECT, "", deadline);
      if (!seen.proven() && has(node, PROOF)) {
        String hint =
            ", but must exit with 1 (no fault); if healing is slow, raise --fault-timeout";
        return failed(node, done + seen.proof() + hint);
      }
      String refused = awaitEndpoint(node, deadline);
      if (!refused.isEmpty()) {
        return failed(node, refused);
      }
      forget(node);
      // Without a proof, the command rather than the server may be why a node stays down.
      Map<String, Object> blame = seen.proven() ? Map.of() : Map.of(Events.HARNESS_FAILED, true);
      return new Evidence(seen.proven(), done + seen.proof(), blame);
    } catch (IOException e) {
      return failed(node, "cannot run a command: " + e.getMessage());
    }
  }

  private String awaitEndpoint(Broken node, Deadline deadline)
      throws IOException, InterruptedException {
    String refused = unreachable.apply(node.node());
    while (!refused.isEmpty() && pause(deadline)) {
      refused = unreachable.apply(node.node());
    }
    return refused.isEmpty()
        ? ""
        : "the heal command succeeded, but %s; an endpoint must stay the same across a restart"
            .formatted(refused);
  }

  private Evidence failed(Broken node, String reason) {
    broken.put(node, reason);
    return new Evidence(
        false,
        "%s is not healed: %s".formatted(node.node(), reason),
        Map.of(Events.HARNESS_FAILED, true, Events.HEAL_FAILED, true));
  }

  private void forget(Broken node) {
    broken.remove(node);
    restarted.remove(node);
  }

  /**
   * Polls the proof until it exits with the expected status. A supervisor may restart a server
   * before the proof sees it down; a change of {@code idBefore}, unless empty, proves that too.
   */
  private Evidence await(Broken node, int expected, String idBefore, Deadline deadline)
      throws IOException, InterruptedException {
    if (!has(node, PROOF)) {
      return Evidence.unproven(
          "nothing was verified: give --fault-command %s.proof=COMMAND".formatted(node.kind()));
    }
    ShellCommand proof = run(node, PROOF, deadline);
    while (proof.status() != expected) {
      String id = idBefore.isEmpty() ? "" : id(node, deadline);
      if (!id.isEmpty() && !id.equals(idBefore)) {
        String text =
            "%s was restarted at once: the output of its %s.id command changed from %s to %s"
                .formatted(node.name(), node.kind(), idBefore, id);
        return new Evidence(true, text, Map.of());
      }
      if (!pause(deadline)) {
        break;
      }
      ShellCommand again = run(node, PROOF, deadline);
      proof = again.status() < 0 ? proof : again;
    }
    return new Evidence(proof.status() == expected, proof.text(), Map.of());
  }

  /** The server's id, or empty if unknown. Drops stderr, where ssh prints warnings. */
  private String id(Broken node, Deadline deadline) throws IOException, InterruptedException {
    if (!has(node, ID)) {
      return "";
    }
    ShellCommand id = ShellCommand.run("exec 2>/dev/null; " + line(node, ID), deadline.left());
    return id.status() == 0 ? id.output() : "";
  }

  /** Sleeps between two attempts; false if the deadline has passed. */
  private static boolean pause(Deadline deadline) throws IOException, InterruptedException {
    return !Deadline.in(BETWEEN_PROOFS).poll(deadline::passed);
  }

  private boolean has(Broken node, String part) {
    return !line(node, part).isEmpty();
  }

  private String line(Broken node, String part) {
    return commands.line(node.kind(), part, node.name());
  }

  private ShellCommand run(Broken node, String part, Deadline deadline)
      throws IOException, InterruptedException {
    return ShellCommand.run(line(node, part), deadline.left());
  }

  private static Evidence atOnce(List<Broken> nodes, Parallel.Query<Broken, Evidence> step)
      throws IOException, InterruptedException {
    List<Evidence> parts = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      // Unlike Parallel, invokeAll interrupts the commands if this thread is interrupted.
      for (Future<Evidence> each :
          threads.invokeAll(
              nodes.stream().<Callable<Evidence>>map(node -> () -> step.of(node)).toList())) {
        parts.add(each.get());
      }
    } catch (ExecutionException failed) {
      throw new IOException("cannot run a command: " + failed.getCause(), failed);
    }
    return Evidence.all(parts, "; ");
  }

  /** Retries healing every fault that may be in effect; returns those that remain. */
  public List<StillBroken> healRemaining() {
    try {
      var _ = atOnce(List.copyOf(broken.keySet()), this::healLast);
    } catch (IOException e) {
      LOG.warn("{}", e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    List<StillBroken> left = new ArrayList<>();
    broken.forEach((node, reason) ->
        left.add(
            new StillBroken(node.node(), node.name(), node.kind().word(), reason, cure(node))));
    left.sort(Comparator.comparing(StillBroken::node));
    return left;
  }

  private Evidence healLast(Broken node) throws IOException, InterruptedException {
    Evidence seen = healOne(node, Deadline.in(Collections.min(List.of(limit, CLOSING_LIMIT))));
    // The heal command fails, but the fault may have failed too, or a supervisor has undone it.
    if (broken.containsKey(node)
        && !restarted.contains(node)
        && has(node, PROOF)
        && run(node, PROOF, Deadline.in(LAST_PROOF_LIMIT)).status() == NOT_IN_EFFECT) {
      forget(node);
    }
    return seen;
  }

  /** The heal command {@code true} stands for a controller that restarts the node. */
  private String cure(Broken node) {
    if (!line(node, HEAL).equals("true")) {
      return line(node, HEAL);
    }
    return "# nothing to run: wait for " + node.name() + " to be restarted automatically";
  }
}
