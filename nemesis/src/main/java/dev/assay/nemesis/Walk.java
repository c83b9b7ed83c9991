package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.EVENT;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.LEADER_READ;
import static dev.assay.core.plan.Cue.ONLY_READS;
import static dev.assay.core.plan.Cue.SLOW_LINKS;
import static dev.assay.core.plan.Cue.USUAL_MIX;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.unansweredWrites;
import static dev.assay.core.plan.Cue.watch;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.ACTOR;
import static dev.assay.core.plan.Role.LEADER;
import static dev.assay.core.plan.Role.PEER;
import static dev.assay.core.plan.Role.VOTER;

import dev.assay.core.plan.Cue;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.Occasion.Operation;
import dev.assay.nemesis.Odds.Move;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The loop that writes a stretch from the rows of {@link Occasion}. At an event of each row's
 * operation it strikes with a {@linkplain Turns turn}, a {@link Deviation} or a {@link
 * Disturbance}.
 */
final class Walk extends Moves {
  private final Walks walks;
  private final Turns turns;
  private final OccasionSteps occasions;
  private final List<Deviation> deviations;

  /** The deviations that are still in effect. */
  private final List<List<Integer>> lingering = new ArrayList<>();

  /** How a stretch strikes. */
  private enum Style {
    TURNS,
    BRIEF,
    DISTURBANCES
  }

  Walk(StretchBuilder steps, Walks walks, RandomGenerator random) {
    super(steps, random);
    this.walks = walks;
    this.turns = new Turns(steps, walks, random);
    this.occasions = new OccasionSteps(steps, walks, turns, random);
    this.deviations = subset(Deviation.possible(steps));
  }

  /** Takes those of the rows that are possible, in order, and disturbs their operations. */
  void through(List<Occasion> rows) {
    for (Occasion row : rows) {
      if (row.isPossible(steps, walks.server())) {
        take(row, Style.DISTURBANCES);
      }
    }
  }

  /** Draws its rows and its style by the odds. It needs virtual time. */
  void random() {
    Style style =
        happens(Move.DISTURBANCE)
            ? Style.DISTURBANCES
            : happens(Move.BRIEF) ? Style.BRIEF : Style.TURNS;
    steps.await(keysPerLeader(any(2, 3, 4)), writes(any(1, 2)), IDLE_CLIENTS, SLOW_LINKS);
    turns.leaveBareQuorums();
    steps.actBeforeWaits(style == Style.DISTURBANCES ? 0 : walks.odds().of(Move.ACTION));
    if (style == Style.TURNS) {
      background();
    }
    List<Occasion> rows = style == Style.BRIEF ? List.of(Occasion.WRITE) : weighted(style);
    for (int left = style == Style.DISTURBANCES ? 4 : any(5, 7, 9); left > 0; left--) {
      // Without an acknowledged write, there is nothing to lose.
      steps.await(left % 4 == 0 ? List.of(A_LEADER, writes(any(1, 1, 2, 4))) : List.of());
      take(any(rows), style);
      if (!lingering.isEmpty() && random.nextInt(3) < lingering.size()) {
        steps.heal(lingering.removeFirst());
      }
    }
    if (style != Style.TURNS || !turns.isAnyOut()) {
      turns.turn(LEADER);
    }
    steps.await(A_LEADER, LEADER_READ, writes(1));
    lingering.forEach(steps::heal);
    steps.await(
        lingering.isEmpty() ? List.of() : List.of(percentOfElection(10), writes(1), ALL_READ));
  }

  /** Each row as often as its weight. A stretch omits a third of them. */
  private List<Occasion> weighted(Style style) {
    List<Occasion> rows = new ArrayList<>(List.of(Occasion.ELECTION));
    for (Occasion row : Occasion.values()) {
      boolean suits = style == Style.TURNS || row.events > 0;
      if (suits && row.isPossible(steps, walks.server()) && random.nextInt(3) > 0) {
        rows.addAll(Collections.nCopies(walks.odds().of(row), row));
      }
    }
    return rows;
  }

  /** Some faults matter only if they last for several moves. */
  private void background() {
    int drawn = random.nextInt(6);
    if (drawn < 2 && walks.server().datagrams()) {
      lingering.add(steps.weaken(FaultKind.DATAGRAMS, List.of(LEADER), Map.of()));
      steps.await(keysPerLeader(any(1, 2)), writes(2), writes(2), writes(2));
    } else if (drawn == 2) {
      lingering.add(
          steps.weaken(FaultKind.CLOCK_JUMP, List.of(LEADER), Map.of("offsetMillis", 60_000L)));
    }
  }

  private void take(Occasion row, Style style) {
    Operation operation = row.setUp.apply(occasions);
    for (int left = operation.strikes(); left > 0; left--) {
      awaitEvent(row, operation.end());
      switch (style) {
        case TURNS -> turnOrDeviate();
        case BRIEF -> deviateBriefly();
        case DISTURBANCES ->
            new Disturbance(steps, walks, random).at(operation.subject(), turns.release());
      }
    }
    if (style != Style.TURNS && row.weight > 0 && row.events > 0) {
      steps.await(percentOfElection(10), A_LEADER, writes(1), any(ALL_READ, LEADER_READ));
      steps.await(IDLE_CLIENTS);
    }
    row.check.accept(occasions);
  }

  /**
   * Early events are the likelier ones. While clients are idle, the disk calls after a long absence
   * are mostly those of the installation, whose renames replace the old state.
   */
  private void awaitEvent(Occasion row, List<Cue> end) {
    Cue event = watch(1 + random.nextInt(any(row.events / 2, row.events, 2 * row.events)));
    if (row == Occasion.SNAPSHOT) {
      event =
          any(
              event,
              Cue.watchRenames(1 + random.nextInt(3)),
              Cue.watchDisks(1 + random.nextInt(16)));
    }
    if (walks.exact()) {
      steps.await(Stream.of(List.of(event), end, List.of(EVENT)).flatMap(List::stream).toList());
    } else {
      steps.await(Cue.messages(Math.ceilDiv(event.number(), 2)));
    }
  }

  private void turnOrDeviate() {
    steps.await(any(IDLE_CLIENTS, IDLE_CLIENTS, IDLE_CLIENTS, ONLY_READS, ONLY_READS, USUAL_MIX));
    if (!happens(Move.DEVIATION)) {
      turns.turn(turns.onlyLeaders ? any(LEADER, LEADER, ACTOR) : any(ACTOR, PEER, LEADER, VOTER));
      return;
    }
    Deviation deviation = someDeviation();
    List<Integer> faults = deviation.begin(steps, walks.server().datagrams(), random);
    if (deviation.lingers() && random.nextBoolean()) {
      lingering.add(faults);
      return;
    }
    // A restarted node may meet the one that was out, instead of its former peer.
    if (!deviation.lingers() && random.nextInt(3) == 0) {
      turns.turn(PEER);
    }
    steps.await(deviation.end(random));
    steps.heal(faults);
  }

  private void deviateBriefly() {
    List<Integer> faults = someDeviation().begin(steps, walks.server().datagrams(), random);
    steps.await(unansweredWrites(any(0, 0, 1)), percentOfElection(any(0, 0, 5, 25)));
    steps.heal(faults);
  }

  private Deviation someDeviation() {
    List<Deviation> holds = new ArrayList<>(Deviation.possible(steps));
    holds.retainAll(List.of(Deviation.THREAD_HELD, Deviation.THREAD_HELD_UNTIL_CRASH));
    return any(steps.can(FaultKind.HOLD_THREAD) && happens(Move.HELD_THREAD) ? holds : deviations);
  }

  private boolean happens(Move move) {
    return happens(walks.odds().of(move));
  }
}
