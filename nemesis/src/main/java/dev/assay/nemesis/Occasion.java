package dev.assay.nemesis;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The table from which every {@link Walk} is built. A row sets an operation of the cluster off, the
 * walk strikes at one of its events, and the row's check exposes the damage. A row without events
 * brings its own faults. {@link Operations} describes each row.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum Occasion {
  // weight in a random walk, events, set-up, check
  WRITE(22, 6, Operations::write, _ -> {}),
  ELECTION(22, 12, Operations::election, _ -> {}),
  OPEN_ELECTION(5, 12, Operations::openElection, _ -> {}),
  RESTART(5, 12, Operations::restart, _ -> {}),
  CATCH_UP(5, 12, Operations::catchUp, _ -> {}),
  MAINTENANCE(12, 12, Operations::maintenance, _ -> {}),
  REMOVAL(0, 9, Operations::removal, Operations::withoutMember),
  JOIN(0, 16, Operations::join, Operations::relyOnMember),
  SNAPSHOT(0, 24, Operations::snapshot, Operations::rereadSnapshot),

  // weight in a random walk, faults
  TURN(40, Operations::turn),
  BLACKOUT(10, Operations::blackout),
  LOST_DISK(5, Operations::lostDisk),
  NON_VOTERS(3, Operations::nonVoters),
  LOST_REPLY(3, Operations::lostReply),
  DEAD_CONNECTION(2, Operations::deadConnection),
  LATE_REQUEST(2, Operations::lateRequest),
  IDLE_TIME(1, Operations::idleTime),
  FIRST_ELECTION(0, Operations::firstElection),
  PLAIN_CHANGE(0, Operations::plainChange),
  EACH_FOLLOWER(0, Operations::relyOnEachFollower),
  TOUR(0, Operations::tour),
  LONE_WRITES(0, Operations::loneWrites),
  LONE_ACTION(0, Operations::loneAction),
  LONE_BACKLOG(0, Operations::loneBacklog);

  /** An election or a catch-up has about this many events. */
  static final int EVENTS = 12;

  final int weight;
  final int events;
  final Function<Operations, Operation> setUp;
  final Consumer<Operations> check;

  /**
   * An operation that has been set off.
   *
   * @param subject the node that it is about
   * @param end the cues that wait for its end
   * @param strikes how often it is struck; an interrupted operation is taken up again
   */
  record Operation(Role subject, List<Cue> end, int strikes) {}

  Occasion(
      int weight, int events, Function<Operations, Operation> setUp, Consumer<Operations> check) {
    this.weight = weight;
    this.events = events;
    this.setUp = setUp;
    this.check = check;
  }

  Occasion(int weight, Consumer<Operations> faults) {
    this(weight, 0, _ -> new Operation(Role.LEADER, List.of(), 0), faults);
  }

  /** Whether the run has the faults and the nodes that this row needs. */
  boolean isPossible(StretchBuilder steps, Walks.Server server) {
    return switch (this) {
      case MAINTENANCE -> steps.canAct();
      case BLACKOUT -> steps.can(FaultKind.PARTITION_BRIDGE) && server.nodes() < 5;
      case LOST_DISK -> steps.can(FaultKind.DISK_WIPE) || steps.can(FaultKind.DISK_ROLLBACK);
      // Only this kind keeps the nodes on the smaller side connected.
      case NON_VOTERS -> steps.can(FaultKind.PARTITION) && !server.nonVoters().isEmpty();
      case DEAD_CONNECTION -> steps.can(FaultKind.DEAD_CONNECTION);
      case LATE_REQUEST -> steps.can(FaultKind.LATE_REQUEST);
      case IDLE_TIME -> steps.canRemoveAny(Way.PAUSE);
      case SNAPSHOT, EACH_FOLLOWER -> steps.canRemoveAny();
      default -> true;
    };
  }
}
