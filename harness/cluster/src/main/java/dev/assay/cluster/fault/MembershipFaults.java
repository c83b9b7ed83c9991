package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code membership}: removes a member from the cluster, stops it and deletes its data; healing
 * adds it back as a new, empty member. Another node's member list proves both.
 */
public record MembershipFaults(NodeFaults processes) implements FaultFamily {

  /** A membership change needs a majority, which another fault may prevent for a while. */
  private static final Duration LEAVE_LIMIT = Duration.ofSeconds(8);

  private static final Duration JOIN_LIMIT = Duration.ofSeconds(15);
  private static final Duration LIST_LIMIT = Duration.ofSeconds(8);

  /** With this parameter, a removed member keeps running, and keeps its data. */
  public static final String KEEP = "keep";

  @Override
  public Set<ActionKind> kinds() {
    return Set.of(ActionKind.MEMBERSHIP);
  }

  private Membership membership(String node) {
    return processes.node(node).server().ability(Membership.class).orElseThrow();
  }

  /** A request that any running node of the group can serve. */
  private interface Request<T> {
    T ask(NodePlan node) throws IOException, InterruptedException;
  }

  /** The reply of the first other node that responds; null if none does in time. */
  private <T> @Nullable T askOthers(String except, Duration limit, Request<T> request)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(limit);
    List<T> said = new ArrayList<>();
    boolean answered =
        deadline.poll(() -> {
          for (FaultyNode other : processes.node(except).groupAmong(processes.nodes())) {
            if (!other.name().equals(except) && other.running().isPresent()) {
              try {
                said.add(request.ask(other.statusPlan()));
                return true;
              } catch (IOException _) {
                // Try the next node.
              }
            }
          }
          return false;
        });
    return answered ? said.getFirst() : null;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<Evidence> parts = new ArrayList<>();
    for (String name : action.nodes()) {
      parts.add(remove(action.on(List.of(name))));
    }
    return Evidence.all(parts, "; ");
  }

  private static boolean keeps(FaultAction action) {
    return Boolean.TRUE.equals(action.parameters().get(KEEP));
  }

  private Evidence remove(FaultAction action) throws IOException, InterruptedException {
    String name = action.nodes().getFirst();
    processes.node(name).excuses().add(action.id());
    List<String> left =
        askOthers(
            name,
            LEAVE_LIMIT,
            other -> {
              membership(name).leave(processes.node(name).statusPlan(), other);
              return membership(name).members(other);
            });
    if (left == null || left.contains(name)) {
      return Evidence.unproven(name + " could not be removed from the cluster");
    }
    if (keeps(action)) {
      return new Evidence(true, "the remaining members are " + String.join(", ", left), Map.of());
    }
    Evidence stopped = processes.kill(action);
    processes.node(name).eraseData();
    return new Evidence(
        stopped.proven() || processes.node(name).running().isEmpty(),
        "the remaining members are %s; %s, and its data is deleted"
            .formatted(String.join(", ", left), stopped.proof()),
        stopped.details());
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    List<Evidence> parts = new ArrayList<>();
    for (String name : action.nodes()) {
      parts.add(add(action.on(List.of(name))));
    }
    return Evidence.all(parts, "; ");
  }

  private Evidence add(FaultAction action) throws IOException, InterruptedException {
    String name = action.nodes().getFirst();
    List<String> members = askOthers(name, JOIN_LIMIT, membership(name)::members);
    if (members != null && !members.contains(name)) {
      if (!keeps(action)) {
        if (processes.node(name).running().isPresent()) {
          var _ = processes.kill(action);
        }
        // It may have exited by itself on learning late of its removal.
        processes.node(name).eraseData();
      }
      var _ =
          askOthers(
              name,
              JOIN_LIMIT,
              other -> {
                membership(name).join(processes.node(name).statusPlan(), other);
                return true;
              });
    }
    if (processes.node(name).running().isEmpty()) {
      var _ = processes.kill(action);
      processes.node(name).renew();
    }
    Evidence started = processes.restart(action);
    List<String> now = askOthers(name, LIST_LIMIT, other -> complete(other, name));
    processes.node(name).endExcuse(action.id());
    String list =
        now == null ? "no node lists it as a member" : "the members are " + String.join(", ", now);
    return new Evidence(
        now != null && started.proven() && processes.node(name).running().isPresent(),
        started.proof().isEmpty() ? list : started.proof() + "; " + list,
        started.details());
  }

  /** The member list; throws unless it contains {@code name}. */
  private List<String> complete(NodePlan other, String name)
      throws IOException, InterruptedException {
    List<String> members = membership(name).members(other);
    if (!members.contains(name)) {
      throw new IOException(name + " is not a member: " + members);
    }
    return members;
  }
}
