package dev.assay.cluster.fault;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.Secrets;
import dev.assay.core.run.TimeRange;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.spi.MaintenanceAction.Member;
import dev.assay.core.spi.MaintenanceAction.Request;
import dev.assay.history.fault.ActionNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Performs a system's maintenance actions. The node's confirmation proves one. An action excuses no
 * exit of a node, and leaves nothing to heal.
 */
public final class MaintenanceActions implements FaultFamily {
  /** Calls pile up at a paused node, and each may be a program. */
  static final int MOST_AT_ONCE = 6;

  private static final int LONGEST_PROOF = 400;

  private final List<MaintenanceAction> actions;
  private final Function<String, Member> members;
  private final Predicate<String> runs;
  private final Semaphore room = new Semaphore(MOST_AT_ONCE);

  /** {@code members} finds a node by name, and {@code runs} tests whether it may have a process. */
  public MaintenanceActions(
      List<MaintenanceAction> actions, Function<String, Member> members, Predicate<String> runs) {
    this.actions = List.copyOf(actions);
    this.members = members;
    this.runs = runs;
  }

  @Override
  public Set<ActionKind> kinds() {
    return actions.isEmpty() ? Set.of() : Set.of(ActionKind.ACTION);
  }

  public Optional<MaintenanceAction> named(String name) {
    return actions.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  @Override
  public Evidence inject(FaultAction step) throws InterruptedException {
    String name = step.texts(FaultAction.ACTION).getFirst();
    String node = step.nodes().getFirst();
    MaintenanceAction action = named(name).orElse(null);
    if (action == null) {
      return Evidence.skipped("the system has no action " + name);
    }
    if (!runs.test(node)) {
      return Evidence.skipped(node + " is down");
    }
    if (!room.tryAcquire()) {
      return Evidence.skipped(MOST_AT_ONCE + " other actions have not ended");
    }
    try {
      Member other = members.apply(step.texts(FaultAction.OTHER).getFirst());
      return perform(
          action, new Request(members.apply(node), other, step.figure(ActionNames.CHOICE, 0)));
    } finally {
      room.release();
    }
  }

  /** A failure is the node's answer or its silence, and so no failure of the harness. */
  private static Evidence perform(MaintenanceAction action, Request request)
      throws InterruptedException {
    Machine machine = Machine.current();
    CompletableFuture<String> answer = new CompletableFuture<>();
    Machine.Task call =
        machine.start(
            Thread.ofPlatform().name("action").daemon().factory(),
            () -> {
              try {
                answer.complete(action.call().perform(request));
              } catch (Exception | LinkageError | AssertionError e) {
                answer.completeExceptionally(e);
              }
            });
    String subject = action.name() + " on " + request.node().name();
    try {
      String done = machine.await(answer, action.timeout());
      return new Evidence(true, line(subject + " succeeded", done), Map.of());
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      return Evidence.unproven(line(subject + " failed", ErrorText.message(cause)));
    } catch (TimeoutException _) {
      return Evidence.unproven(
          "%s did not end within %s"
              .formatted(subject, TimeRange.text(action.timeout().toMillis())));
    } finally {
      if (!answer.isDone()) {
        call.interrupt();
      }
    }
  }

  private static String line(String outcome, @Nullable String detail) {
    String text =
        Secrets.masked(Objects.requireNonNullElse(detail, "")).strip().replaceAll("\\s+", " ");
    return text.isEmpty()
        ? outcome
        : outcome + ": " + text.substring(0, Math.min(text.length(), LONGEST_PROOF));
  }

  @Override
  public Evidence heal(FaultAction step) {
    return new Evidence(true, "an action leaves nothing to heal", Map.of());
  }
}
