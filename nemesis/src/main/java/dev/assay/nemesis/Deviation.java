package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.ACTOR;
import static dev.assay.core.plan.Role.OTHER;
import static dev.assay.core.plan.Role.PEER;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * What can go wrong at one event: a message from the <em>actor</em> to its <em>peer</em>, or a disk
 * call of the actor. None depends on the protocol.
 */
public enum Deviation {
  /** The message and all later ones on its link are late. */
  LATE_MESSAGE(Span.LONG),

  /** The message arrives, and the answers are late. */
  LATE_ANSWER(Span.LONG),

  /** Only the message's connection is late. Datagrams are also reordered and repeated. */
  OVERTAKEN(Span.LONG),

  /** The message is lost, with its connection if it has one. */
  LOST_MESSAGE(Span.NONE),

  /** The message arrives, and the answer is lost. */
  LOST_ANSWER(Span.NONE),

  /** The message is lost, and its connection delivers no more data. Neither node gets an error. */
  DEAD_CONNECTION(Span.LONG),
  ACTOR_CUT_OFF(Span.LONG),
  ACTOR_STALLS(Span.LONG),
  ACTOR_RESTARTS(Span.SHORT),
  PEER_RESTARTS(Span.SHORT),

  /** The actor is killed and restarts. Later it loses what it had not synced at the kill. */
  ACTOR_RESTARTS_TWICE(Span.SHORT),

  /** Both lose what they have not synced. */
  BOTH_RESTART(Span.SHORT),

  /** A maintenance action begins on the actor or its peer, which may then crash. */
  ACTION(Span.SHORT),
  /** The actor's wall clock is a minute ahead, and goes back later. */
  CLOCK_AHEAD(Span.LONG),
  /** One thread of the actor or the peer is held at one of its next system calls. */
  THREAD_HELD(Span.LONG),
  /** Such a thread is still held when its node crashes. */
  THREAD_HELD_UNTIL_CRASH(Span.SHORT);

  private final Span span;

  /** How long a deviation usually lasts. */
  private enum Span {
    NONE,
    SHORT,
    LONG
  }

  Deviation(Span span) {
    this.span = span;
  }

  /** Whether it may stay in effect during further faults. */
  boolean lingers() {
    return span == Span.LONG;
  }

  /** Those that only delay or lose messages. */
  static List<Deviation> ofMessages() {
    return List.of(LATE_MESSAGE, LATE_ANSWER, OVERTAKEN, LOST_MESSAGE, LOST_ANSWER);
  }

  /** Those for which the run allows the faults; all if it allows none of them. */
  static List<Deviation> possible(StretchBuilder steps) {
    List<Deviation> some = Stream.of(values()).filter(each -> each.isPossible(steps)).toList();
    return some.isEmpty() ? List.of(values()) : some;
  }

  private boolean isPossible(StretchBuilder steps) {
    return switch (this) {
      case LATE_MESSAGE, LATE_ANSWER, OVERTAKEN, LOST_MESSAGE, LOST_ANSWER ->
          steps.can(FaultKind.PARTITION_ONEWAY);
      case ACTOR_CUT_OFF -> steps.canRemoveAny(Way.CUT);
      case ACTOR_STALLS -> steps.canRemoveAny(Way.PAUSE);
      case ACTOR_RESTARTS, ACTOR_RESTARTS_TWICE, PEER_RESTARTS, BOTH_RESTART ->
          steps.canRemoveAny(Way.KILL) || steps.can(Way.POWER);
      case ACTION -> steps.canAct();
      case CLOCK_AHEAD -> steps.can(FaultKind.CLOCK_JUMP);
      case DEAD_CONNECTION -> steps.can(FaultKind.DEAD_CONNECTION);
      case THREAD_HELD -> steps.can(FaultKind.HOLD_THREAD);
      case THREAD_HELD_UNTIL_CRASH ->
          THREAD_HELD.isPossible(steps) && ACTOR_RESTARTS.isPossible(steps);
    };
  }

  /** Writes its steps, and returns the faults that are still to be healed. */
  List<Integer> begin(StretchBuilder steps, boolean datagrams, RandomGenerator random) {
    Way crash = steps.crash(random.nextInt(4) > 0);
    return switch (this) {
      case LATE_MESSAGE ->
          random.nextBoolean() ? steps.holdIncoming(PEER, ACTOR) : steps.holdOutgoing(ACTOR);
      case LATE_ANSWER ->
          random.nextBoolean() ? steps.holdIncoming(ACTOR, PEER) : steps.holdIncoming(ACTOR);
      case OVERTAKEN ->
          datagrams && steps.can(FaultKind.DATAGRAMS) && random.nextBoolean()
              ? steps.weaken(FaultKind.DATAGRAMS, List.of(ACTOR), Map.of())
              : steps.holdConnection(PEER, ACTOR);
      case LOST_MESSAGE -> lose(steps, PEER, ACTOR, datagrams);
      case LOST_ANSWER -> lose(steps, ACTOR, PEER, datagrams);
      case DEAD_CONNECTION -> steps.sever(ACTOR, PEER);
      case ACTOR_CUT_OFF -> steps.remove(Way.CUT, ACTOR);
      case ACTOR_STALLS -> steps.remove(Way.PAUSE, ACTOR);
      case ACTOR_RESTARTS -> steps.remove(crash, ACTOR);
      case ACTOR_RESTARTS_TWICE -> {
        steps.heal(steps.remove(steps.crash(false), ACTOR));
        steps.await(percentOfElection(30), A_LEADER, writes(1));
        yield steps.remove(steps.crash(true), ACTOR);
      }
      case PEER_RESTARTS -> steps.remove(crash, PEER);
      case ACTION -> new ActionMoves(steps, random).atEvent();
      case THREAD_HELD -> new HeldThread(steps, random).hold();
      case THREAD_HELD_UNTIL_CRASH -> new HeldThread(steps, random).holdAndCrash(crash);
      case BOTH_RESTART ->
          steps.remove(
              crash, random.nextBoolean() ? List.of(ACTOR, PEER) : List.of(ACTOR, PEER, OTHER));
      case CLOCK_AHEAD ->
          steps.weaken(FaultKind.CLOCK_JUMP, List.of(ACTOR), Map.of("offsetMillis", 60_000L));
    };
  }

  private static List<Integer> lose(StretchBuilder steps, Role to, Role from, boolean datagrams) {
    List<Integer> link = datagrams ? steps.dropIncoming(to, from) : steps.holdIncoming(to, from);
    steps.await(percentOfElection(4));
    steps.heal(datagrams ? List.of() : steps.reset(to, List.of(from)));
    steps.heal(link);
    return List.of();
  }

  /** The cues after which it ends, if no other fault comes between. */
  List<Cue> end(RandomGenerator random) {
    List<List<Cue>> ends =
        switch (span) {
          case NONE -> List.of(List.of());
          case SHORT ->
              List.of(
                  List.of(),
                  List.of(),
                  List.of(percentOfElection(20)),
                  List.of(A_LEADER, writes(1)));
          case LONG ->
              List.of(
                  List.of(percentOfElection(30)),
                  List.of(percentOfElection(120)),
                  List.of(percentOfElection(50), A_LEADER),
                  List.of(percentOfElection(120), A_LEADER, writes(2)),
                  List.of(A_LEADER, writes(2)));
        };
    return ends.get(random.nextInt(ends.size()));
  }
}
