package dev.assay.cluster.command;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Breaks and heals nodes by {@link FaultCommands}. A fault is proven when its proof says no before
 * the command and yes after it: one that always says yes proves nothing. What is still broken at
 * the end is healed then, since the cluster outlives the run.
 */
public final class CommandFaults implements FaultFamily, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CommandFaults.class);
  private static final Duration BETWEEN_PROOFS = Duration.ofMillis(200);
  private static final int YES = 0;
  private static final int NO = 1;

  private final FaultCommands commands;
  private final Map<String, String> names;
  private final Duration limit;
  private final Set<Broken> broken = ConcurrentHashMap.newKeySet();

  private record Broken(ActionKind kind, String name) {}

  private interface Step {
    Evidence on(Broken node) throws IOException, InterruptedException;
  }

  /**
   * Runs nothing yet.
   *
   * @param names what the commands call each node
   * @param limit for one command together with its proof
   */
  public CommandFaults(FaultCommands commands, Map<String, String> names, Duration limit) {
    this.commands = commands;
    this.names = Map.copyOf(names);
    this.limit = limit;
  }

  @Override
  public Set<ActionKind> kinds() {
    return commands.capabilities().actions();
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    return atOnce(targets(action), this::strike);
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    return atOnce(targets(action), this::mend);
  }

  private List<Broken> targets(FaultAction action) {
    return action.nodes().stream()
        .map(node -> new Broken(action.kind(), Objects.requireNonNull(names.get(node))))
        .toList();
  }

  private Evidence strike(Broken node) throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(limit);
    String proof = commands.line(node.kind(), FaultCommands.PROOF, node.name());
    if (!proof.isEmpty()) {
      ShellCommand before = ShellCommand.run(proof, deadline.left());
      if (before.status() != NO) {
        return new Evidence(
            false,
            "nothing was done: %s before the fault, and must end with 1".formatted(before.told()),
            Map.of());
      }
    }
    broken.add(node);
    return proven(node, run(node, "", deadline), YES, deadline);
  }

  private Evidence mend(Broken node) throws IOException, InterruptedException {
    if (!broken.contains(node)) {
      return new Evidence(true, node.name() + " needed no healing", Map.of());
    }
    Deadline deadline = Deadline.in(limit);
    ShellCommand healed = run(node, FaultCommands.HEAL, deadline);
    if (healed.status() == 0) {
      broken.remove(node);
    }
    Evidence seen = proven(node, healed, NO, deadline);
    // If the node stays away, the command may be to blame, and not the server.
    return seen.proven()
        ? seen
        : new Evidence(
            false, seen.proof(), Map.of(Events.HARNESS_FAILED, true, Events.HEAL_FAILED, true));
  }

  private ShellCommand run(Broken node, String part, Deadline deadline)
      throws IOException, InterruptedException {
    return ShellCommand.run(commands.line(node.kind(), part, node.name()), deadline.left());
  }

  private Evidence proven(Broken node, ShellCommand done, int expected, Deadline deadline)
      throws IOException, InterruptedException {
    if (done.status() != 0) {
      return new Evidence(false, done.told(), Map.of());
    }
    if (commands.line(node.kind(), FaultCommands.PROOF, node.name()).isEmpty()) {
      return new Evidence(
          false, "%s; there is no command %s.proof".formatted(done.told(), node.kind()), Map.of());
    }
    ShellCommand proof = run(node, FaultCommands.PROOF, deadline);
    while (proof.status() != expected && !Deadline.in(BETWEEN_PROOFS).poll(deadline::passed)) {
      ShellCommand again = run(node, FaultCommands.PROOF, deadline);
      proof = again.status() < 0 ? proof : again;
    }
    return new Evidence(
        proof.status() == expected, done.told() + ", then " + proof.told(), Map.of());
  }

  private static Evidence atOnce(List<Broken> nodes, Step step)
      throws IOException, InterruptedException {
    boolean proven = !nodes.isEmpty();
    List<String> seen = new ArrayList<>();
    Map<String, Object> details = new TreeMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Evidence> each :
          threads.invokeAll(
              nodes.stream().<Callable<Evidence>>map(node -> () -> step.on(node)).toList())) {
        proven &= each.get().proven();
        seen.add(each.get().proof());
        details.putAll(each.get().details());
      }
    } catch (ExecutionException failed) {
      throw new IOException("a command cannot be run: " + failed.getCause(), failed);
    }
    return new Evidence(proven, String.join("; ", seen), details);
  }

  @Override
  public void close() {
    try {
      var _ = atOnce(List.copyOf(broken), this::mend);
    } catch (IOException e) {
      LOG.warn("{}", e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    broken.forEach(node ->
        LOG.warn(
            "{} may still be broken; heal it: {}",
            node.name(),
            commands.line(node.kind(), FaultCommands.HEAL, node.name())));
  }
}
