package dev.assay.cluster.fault;

import dev.assay.checker.run.Joins;
import dev.assay.cluster.Deadline;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.history.fault.FaultFields;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Takes one node out of its cluster and brings it back, as an operator does: it repeats what fails,
 * and deletes data only when the others have confirmed the removal that it asked for. Other faults
 * may hit any node meanwhile.
 */
final class MemberChange {
  private static final Duration LEAVE_LIMIT = Duration.ofSeconds(8);
  private static final Duration LEAST_JOIN_LIMIT = Duration.ofSeconds(15);

  /** A change that was accepted is requested again if the lists do not show it after this time. */
  private static final Duration REPEAT_AFTER = Duration.ofSeconds(2);

  private final NodeFaults processes;
  private final FaultAction action;
  private final FaultyNode node;
  private final String name;
  private final MemberLists lists;
  private final Supplier<Duration> calm;

  /** The node that accepted the latest request; empty if none has. */
  private String acceptedBy = "";

  private Deadline repeat = Deadline.in(Duration.ZERO);

  /** After this time, the join tries the other order of request and start too. */
  private Deadline fallback = Deadline.in(Duration.ZERO);

  /** The join's latest start of the node. */
  private Evidence started = new Evidence(true, "", Map.of());

  private boolean removed;
  private boolean erased;
  private boolean joining;
  private volatile boolean leaving;

  /** The node's process before the join; its crash is no reason not to start another. */
  private Optional<? extends FaultyNode.Life> former = Optional.empty();

  /** The action has one node. */
  MemberChange(
      NodeFaults processes, FaultAction action, MemberLists lists, Supplier<Duration> calm) {
    this.processes = processes;
    this.action = action;
    this.name = action.nodes().getFirst();
    this.node = processes.node(name);
    this.lists = lists;
    this.calm = calm;
  }

  int fault() {
    return action.id();
  }

  /** An operator takes a node out of the monitoring first. One that is left running stays in it. */
  boolean isLeaving() {
    return leaving && !has(FaultAction.LINGER) && !has(MembershipFaults.KEEP);
  }

  private boolean has(String parameter) {
    return Boolean.TRUE.equals(action.parameters().get(parameter));
  }

  Evidence remove() throws IOException, InterruptedException {
    leaving = true;
    // Otherwise the other faults may be waiting for this step.
    Retries retries =
        new Retries(LEAVE_LIMIT, has(FaultAction.DURING_LEAVE) ? calm : () -> LEAVE_LIMIT);
    while (!lists.findMember()) {
      if (!retries.next()) {
        return Evidence.skipped("no node lists %s as a member: %s".formatted(name, lists.error()));
      }
    }
    node.excuses().add(fault(), Excuses.Scope.ORDERLY_EXIT);
    Optional<List<String>> left = leave(retries);
    if (left.isEmpty()) {
      leaving = false;
      return Evidence.unproven(
          "%s could not be removed from the cluster: %s".formatted(name, lists.error()));
    }
    String proof =
        "%sthe remaining members are %s"
            .formatted(
                acceptedBy.isEmpty()
                    ? ""
                    : "%s was asked to remove %s; ".formatted(acceptedBy, name),
                String.join(", ", left.get()));
    if (has(MembershipFaults.KEEP) || has(FaultAction.LINGER) || has(FaultAction.DURING_LEAVE)) {
      return new Evidence(true, proof, Map.of());
    }
    Evidence stopped = erase();
    return new Evidence(
        erased,
        "%s; %s%s".formatted(proof, stopped.proof(), erased ? ", and its data is deleted" : ""),
        stopped.details());
  }

  /**
   * Returns the remaining members. A request that fails may take effect all the same. Lists that
   * may be old count if a request has succeeded, or else at the time limit.
   */
  private Optional<List<String>> leave(Retries retries) throws IOException, InterruptedException {
    Optional<List<String>> left;
    boolean confirmed;
    do {
      if (isRequestDue(FaultAction.DURING_LEAVE)) {
        lists.leave(calm.get().isPositive()).ifPresent(this::accepted);
      }
      left = restsDuring(FaultAction.DURING_LEAVE) ? Optional.empty() : agreed(false);
      confirmed = left.isPresent() && (!acceptedBy.isEmpty() || !lists.mayBeOld());
    } while (!confirmed && retries.next());
    removed = confirmed || (left.isPresent() && retries.hadTheirTime());
    return removed ? left : Optional.empty();
  }

  /**
   * Whether the change was accepted, and one of the faults that its step expects is in effect. The
   * lists prove nothing then, and each poll starts several hooks.
   */
  private boolean restsDuring(String parameter) {
    return has(parameter) && !acceptedBy.isEmpty() && calm.get().isZero();
  }

  /** After a rest, the lists are polled before the request is repeated. */
  private boolean isRequestDue(String parameter) {
    repeat = restsDuring(parameter) ? Deadline.in(REPEAT_AFTER) : repeat;
    return repeat.passed();
  }

  private Optional<List<String>> agreed(boolean listed) throws IOException, InterruptedException {
    // A hook may fail because an earlier call, which timed out, has made the change.
    boolean likely = listed || joining || !acceptedBy.isEmpty();
    return lists.agreed(listed, likely && calm.get().isPositive());
  }

  private void accepted(String by) {
    acceptedBy = by;
    repeat = Deadline.in(REPEAT_AFTER);
  }

  private Evidence erase() throws IOException, InterruptedException {
    Evidence stopped = processes.kill(action);
    if (node.running().isEmpty()) {
      node.eraseData();
      erased = true;
    }
    return stopped;
  }

  /**
   * Makes the node a member again. An unproven removal is completed first, or else it might take
   * effect after the heal.
   */
  Evidence undo() throws IOException, InterruptedException {
    leaving = true;
    if (removed && !erased && has(FaultAction.DURING_LEAVE)) {
      // The faults since then may have undone a removal that was not committed.
      removed = agreed(false).isPresent();
    }
    if (!removed) {
      var _ = leave(new Retries(LEAVE_LIMIT, () -> LEAVE_LIMIT));
    }
    eraseUnlessKept();
    leaving = false;
    joining = true;
    former = node.latest();
    acceptedBy = "";
    repeat = Deadline.in(Duration.ZERO);
    Evidence joined = join();
    if (joined.proven()) {
      node.endExcuse(fault());
    }
    return joined;
  }

  private void eraseUnlessKept() throws IOException, InterruptedException {
    if (removed && !erased && !has(MembershipFaults.KEEP)) {
      var _ = erase();
      former = node.latest();
    }
  }

  /** Lists that may be old count if the node's own agrees, or else at the time limit. */
  private Evidence join() throws IOException, InterruptedException {
    Duration recovery = Duration.ofMillis(node.server().claims().recoveryMillis());
    Retries retries = new Retries(Collections.max(List.of(recovery, LEAST_JOIN_LIMIT)), calm);
    fallback = Deadline.in(Joins.FALLBACK);
    started = new Evidence(true, "", Map.of());
    Optional<List<String>> members = Optional.empty();
    boolean answers;
    boolean confirmed;
    boolean settled = false;
    do {
      if (!removed && agreed(false).isPresent()) {
        // The removal has taken effect after all.
        removed = true;
        fallback = Deadline.in(Joins.FALLBACK);
        members = Optional.empty();
        settled = false;
        eraseUnlessKept();
      }
      boolean due = requestAndStart(settled);
      // Such a fault may yet undo an addition that is not committed.
      boolean early = has(FaultAction.DURING_JOIN) && calm.get().isZero();
      boolean rests = early && (members.isPresent() || restsDuring(FaultAction.DURING_JOIN));
      members = due && !rests ? agreed(true) : members;
      answers = !early && members.isPresent() && node.runs() && NodeHealth.status(node).reachable();
      settled = answers || (early && members.isPresent());
      confirmed = answers && (!removed || !lists.mayBeOld() || lists.memberListsItself());
    } while (!confirmed && !hasCrashed() && retries.next());
    if (answers && !confirmed && !retries.hadTheirTime()) {
      return Evidence.unproven(
          name + " does not list itself, and the others' lists may predate its removal");
    }
    return joined(members, answers, retries.hadTheirTime());
  }

  /**
   * Asks for the join and starts the node, in the order that the server needs. Returns whether the
   * lists may show the node by now. Lists may be old, so they alone do not end the requests.
   */
  private boolean requestAndStart(boolean settled) throws IOException, InterruptedException {
    boolean startsFirst = removed && lists.joinsAfterStart();
    if (startsFirst && !node.runs() && !hasCrashed()) {
      lists.prepareJoin();
      started = start();
    }
    boolean mayAsk = !startsFirst || node.runs() || fallback.passed();
    if (removed && mayAsk && !settled && isRequestDue(FaultAction.DURING_JOIN)) {
      lists.join().ifPresent(this::accepted);
    }
    boolean due = startsFirst || !removed || !acceptedBy.isEmpty() || fallback.passed();
    if (due && !startsFirst && !node.runs() && !hasCrashed()) {
      started = start();
    }
    return due;
  }

  private boolean hasCrashed() {
    return !node.latest().equals(former)
        && node.latest().filter(life -> !life.running() && !node.provoked(life)).isPresent();
  }

  /**
   * Starts the node, also after it has exited because it could not join yet. Does not wait long for
   * an answer, which may need a further request.
   */
  private Evidence start() throws IOException, InterruptedException {
    if (!processes.holders(name, fault()).isEmpty()) {
      // The other fault's heal then starts the node.
      return processes.restart(action);
    }
    var _ = processes.kill(action);
    node.renew();
    return processes.restart(NodeFaults.whileHeld(action), !lists.joinsAfterStart());
  }

  private Evidence joined(Optional<List<String>> members, boolean answers, boolean hadItsTime) {
    String process = answers ? name + " runs and responds" : started.proof();
    String list =
        members
            .map(all -> "the members are " + String.join(", ", all))
            .orElse("no node lists it as a member: " + lists.error());
    Map<String, Object> details = new TreeMap<>(started.details());
    details.remove(name);
    if (!answers && members.isPresent() && hadItsTime) {
      details.put(FaultFields.LISTED, true);
    } else if (!answers && removed && hadItsTime) {
      details.put(FaultFields.REFUSED, true);
    }
    return new Evidence(answers, process.isEmpty() ? list : process + "; " + list, details);
  }
}
