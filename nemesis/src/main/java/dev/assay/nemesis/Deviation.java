package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.ACTOR;
import static dev.assay.core.plan.Role.OTHER;
import static dev.assay.core.plan.Role.PEER;
import static dev.assay.history.fault.HeldCalls.ANY;
import static dev.assay.history.fault.HeldCalls.FILE;
import static dev.assay.history.fault.HeldCalls.LOG;
import static dev.assay.history.fault.HeldCalls.NAME;
import static dev.assay.history.fault.HeldCalls.SOCKET;
import static dev.assay.history.fault.HeldCalls.SYNC;
import static dev.assay.history.fault.HeldCalls.WAKE;

import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.HeldCalls;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

  /**
   * The calls at which a thread is held. Many races lie between a file's call and the next step.
   */
  private static final List<HeldCalls> HELD =
      List.of(SYNC, NAME, FILE, FILE, FILE, SOCKET, LOG, WAKE, WAKE, ANY, ANY);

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
      case ACTION -> act(steps, random);
      case THREAD_HELD -> holdThread(steps, null, random);
      case THREAD_HELD_UNTIL_CRASH -> holdThread(steps, crash, random);
      case BOTH_RESTART ->
          steps.remove(
              crash, random.nextBoolean() ? List.of(ACTOR, PEER) : List.of(ACTOR, PEER, OTHER));
      case CLOCK_AHEAD ->
          steps.weaken(FaultKind.CLOCK_JUMP, List.of(ACTOR), Map.of("offsetMillis", 60_000L));
    };
  }

  /** Begins an action or two. The node may crash inside them or afterwards. */
  private static List<Integer> act(StretchBuilder steps, RandomGenerator random) {
    Role role = any(random, List.of(ACTOR, ACTOR, PEER));
    Way crash = steps.crash(random.nextBoolean());
    steps.act(role);
    if (random.nextInt(3) == 0) {
      steps.await(percentOfElection(random.nextInt(4)));
      steps.act(any(random, List.of(role, ACTOR, PEER)));
    }
    if (random.nextInt(4) == 0) {
      steps.await(Cue.watch(1 + random.nextInt(Occasion.EVENTS)), Cue.ACTED, Cue.EVENT);
      return steps.remove(crash, ACTOR);
    }
    steps.await(Cue.ACTED);
    if (random.nextBoolean()) {
      return List.of();
    }
    steps.await(
        any(
            random,
            List.<List<Cue>>of(
                List.of(), List.of(percentOfElection(30)), List.of(writes(2), Cue.ALL_READ))));
    return steps.remove(crash, role);
  }

  /**
   * Holds a thread while clients may work, since a race needs a second party. A {@code crash}, when
   * the other threads have run ahead, leaves states on the disk that a crash alone rarely does.
   */
  private static List<Integer> holdThread(
      StretchBuilder steps, @Nullable Way crash, RandomGenerator random) {
    Role role = random.nextBoolean() ? ACTOR : PEER;
    Map<String, Object> parameters = any(random, HELD).draw(random);
    if (crash != null) {
      parameters.put(HeldCalls.HOLD_MILLIS, HeldCalls.LONGEST_MILLIS);
    }
    List<Integer> held = steps.weaken(FaultKind.HOLD_THREAD, List.of(role), parameters);
    if (crash == null && random.nextInt(4) == 0) {
      steps.act(role);
    }
    steps.await(
        any(
            random,
            List.<List<Cue>>of(
                List.of(),
                List.of(Cue.unansweredWrites(2)),
                List.of(Cue.unansweredWrites(2), percentOfElection(2), Cue.ONLY_READS),
                List.of(Cue.USUAL_MIX, percentOfElection(10), Cue.IDLE_CLIENTS))));
    if (crash == null) {
      return held;
    }
    steps.await(percentOfElection(any(random, List.of(2, 15, 40))));
    List<Integer> down = steps.remove(crash, role);
    steps.heal(held);
    return down;
  }

  private static <T> T any(RandomGenerator random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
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
    return any(random, ends);
  }
}
