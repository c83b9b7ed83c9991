package dev.assay.nemesis;

import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The table from which every {@link Walk} is built. A row sets an operation of the cluster off, the
 * walk strikes at one of its events, and the row's check exposes the damage. A row without events
 * brings its own faults. {@link OccasionSteps} describes each row.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum Occasion {
  // weight in a random walk, events, set-up, check
  WRITE(22, 6, OccasionSteps::write, _ -> {}),
  ELECTION(22, 12, OccasionSteps::election, _ -> {}),
  OPEN_ELECTION(5, 12, OccasionSteps::openElection, _ -> {}),
  RESTART(5, 12, OccasionSteps::restart, _ -> {}),
  CATCH_UP(5, 12, OccasionSteps::catchUp, _ -> {}),
  MAINTENANCE(12, 12, OccasionSteps::maintenance, _ -> {}),
  REMOVAL(0, 9, OccasionSteps::removal, OccasionSteps::withoutMember),
  JOIN(0, 16, OccasionSteps::join, OccasionSteps::relyOnMember),
  SNAPSHOT(0, 24, OccasionSteps::snapshot, OccasionSteps::rereadSnapshot),

  // weight in a random walk, faults
  TURN(40, OccasionSteps::turn),
  BLACKOUT(10, OccasionSteps::blackout),
  LOST_DISK(5, OccasionSteps::lostDisk),
  NON_VOTERS(3, OccasionSteps::nonVoters),
  LOST_REPLY(3, OccasionSteps::lostReply),
  DEAD_CONNECTION(2, OccasionSteps::deadConnection),
  LATE_REQUEST(2, OccasionSteps::lateRequest),
  IDLE_TIME(1, OccasionSteps::idleTime),
  FIRST_ELECTION(0, OccasionSteps::firstElection),
  PLAIN_CHANGE(0, OccasionSteps::plainChange),
  EACH_FOLLOWER(0, OccasionSteps::relyOnEachFollower),
  TOUR(0, OccasionSteps::tour),
  LONE_WRITES(0, OccasionSteps::loneWrites),
  LONE_ACTION(0, OccasionSteps::loneAction),
  LONE_BACKLOG(0, OccasionSteps::loneBacklog);

  /** An election or a catch-up has about this many events. */
  static final int EVENTS = 12;

  final int weight;
  final int events;
  final Function<OccasionSteps, Operation> setUp;
  final Consumer<OccasionSteps> check;

  /**
   * An operation that has been set off.
   *
   * @param subject the node that it is about
   * @param end the cues that wait for its end
   * @param strikes how often it is struck; an interrupted operation is taken up again
   */
  record Operation(Role subject, List<Cue> end, int strikes) {}

  Occasion(
      int weight,
      int events,
      Function<OccasionSteps, Operation> setUp,
      Consumer<OccasionSteps> check) {
    this.weight = weight;
    this.events = events;
    this.setUp = setUp;
    this.check = check;
  }

  Occasion(int weight, Consumer<OccasionSteps> faults) {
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
