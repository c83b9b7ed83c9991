package dev.assay.cluster.fault;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;

/**
 * Sends the requests of one membership change to the nodes, and believes only plausible member
 * lists: an error that is taken for a list would look like a removal.
 */
final class MemberLists {
  private final NodeFaults processes;
  private final FaultyNode member;
  private final Membership membership;
  private final List<String> preferred;
  private final Predicate<String> changing;

  /** The list before the change; empty until a node has given one. */
  private List<String> before = List.of();

  /** The other nodes' processes before the change. */
  private final List<?> lives;

  private String error = "no other node runs";

  /** The nodes whose request has failed, in that order. They are asked last. */
  private final SequencedSet<FaultyNode> failed = new LinkedHashSet<>();

  /** {@code changing} tests whether a node is being removed or added, so that lists may lack it. */
  MemberLists(NodeFaults processes, String name, FaultAction action, Predicate<String> changing) {
    this.processes = processes;
    this.member = processes.node(name);
    this.membership = member.server().ability(Membership.class).orElseThrow();
    this.preferred =
        action.parameters().get(FaultAction.ASKED) instanceof List<?> names
            ? names.stream().map(String::valueOf).toList()
            : List.of();
    this.changing = changing;
    this.lives = lives();
  }

  private List<?> lives() {
    return member.groupAmong(processes.nodes()).stream()
        .filter(node -> !node.equals(member))
        .map(FaultyNode::latest)
        .toList();
  }

  /**
   * Whether another node has restarted since the change began. Raft need not store which entries
   * are committed, so until there is a leader, that node may list the members from before the
   * latest change.
   */
  boolean mayBeOld() {
    return !lives().equals(lives);
  }

  /** Why the latest request failed. */
  String error() {
    return error;
  }

  /** The other members that can be asked now, beginning with those that the fault prefers. */
  private List<FaultyNode> others() throws IOException, InterruptedException {
    List<FaultyNode> others = new ArrayList<>();
    for (FaultyNode node : member.groupAmong(processes.nodes())) {
      String name = node.name();
      if (!changing.test(name) && node.runs() && processes.betweenPauses(name, paused -> !paused)) {
        others.add(preferred.contains(name) ? 0 : others.size(), node);
      }
    }
    for (FaultyNode node : failed) {
      if (others.remove(node)) {
        others.add(node);
      }
    }
    return others;
  }

  /** The members that every list must have. */
  private List<String> staying() {
    return before.stream().filter(changing.negate()).toList();
  }

  private Optional<List<String>> list(FaultyNode asked) throws InterruptedException {
    try {
      List<String> list = membership.members(asked.statusPlan());
      if (list.contains(asked.name()) && list.containsAll(staying())) {
        return Optional.of(list);
      }
      error =
          "%s lists only %s, although no other member was removed".formatted(asked.name(), list);
    } catch (IOException e) {
      error = ErrorText.message(e);
    }
    failed.addLast(asked);
    return Optional.empty();
  }

  boolean memberListsItself() throws InterruptedException {
    return list(member).isPresent();
  }

  /** Whether a node lists the member before the change. */
  boolean findMember() throws IOException, InterruptedException {
    for (FaultyNode node : others()) {
      Optional<List<String>> list = list(node);
      if (list.isPresent() && list.get().contains(member.name())) {
        before = list.get();
        return true;
      }
      list.ifPresent(it -> error = "%s lists only %s".formatted(node.name(), it));
    }
    return false;
  }

  /**
   * A list with the member, or one without it, if a majority of the other members have one. A
   * single list may be old, or show a change that the next leader discards.
   *
   * @param acknowledged whether the change has succeeded in a cluster without faults; it then
   *     suffices that no node disagrees, since only the leader may know the members
   */
  Optional<List<String>> agreed(boolean listed, boolean acknowledged)
      throws IOException, InterruptedException {
    List<List<String>> agreeing = new ArrayList<>();
    boolean disputed = false;
    for (FaultyNode node : others()) {
      Optional<List<String>> list = list(node);
      if (list.isPresent() && list.get().contains(member.name()) != listed) {
        disputed = true;
        error = "%s lists %s".formatted(node.name(), list.get());
      } else {
        list.ifPresent(agreeing::add);
      }
      if (2 * agreeing.size() > staying().size()) {
        return agreeing.stream().findFirst();
      }
    }
    return acknowledged && !disputed ? agreeing.stream().findFirst() : Optional.empty();
  }

  /**
   * Asks one node to remove the member; returns its name if it succeeds.
   *
   * @param inTurn whether the member is asked too once all others have failed. It may be the
   *     leader, to which they do not forward the request.
   */
  Optional<String> leave(boolean inTurn) throws IOException, InterruptedException {
    List<FaultyNode> nodes = others();
    boolean chosen = !failed.contains(member) && preferred.contains(member.name());
    if ((chosen || (inTurn && allFailedSinceTheMember(nodes))) && member.runs()) {
      nodes.addFirst(member);
    }
    return change(nodes, membership::leave);
  }

  private boolean allFailedSinceTheMember(List<FaultyNode> nodes) {
    return !nodes.isEmpty()
        && failed.reversed().stream()
            .takeWhile(node -> !node.equals(member))
            .toList()
            .containsAll(nodes);
  }

  boolean joinsAfterStart() {
    return membership.joinsAfterStart();
  }

  void prepareJoin() {
    membership.prepareJoin(member.statusPlan());
  }

  /** Asks one node to add the member; returns its name if it succeeds. */
  Optional<String> join() throws IOException, InterruptedException {
    return change(others(), membership::join);
  }

  private interface Change {
    void request(NodePlan member, NodePlan asked) throws IOException, InterruptedException;
  }

  private Optional<String> change(List<FaultyNode> nodes, Change change)
      throws InterruptedException {
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    FaultyNode asked = nodes.getFirst();
    try {
      change.request(member.statusPlan(), asked.statusPlan());
      return Optional.of(asked.name());
    } catch (IOException e) {
      failed.addLast(asked);
      error = ErrorText.message(e);
      return Optional.empty();
    }
  }
}
