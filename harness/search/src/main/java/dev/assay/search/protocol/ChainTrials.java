package dev.assay.search.protocol;

import dev.assay.batch.Shard;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.Seed;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.Stretches;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.UnprovenFaults;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Proposes trials of the chains that were written for leader-based quorum protocols. On virtual
 * time, it mutates some of them with a deviation at an exact event.
 */
public final class ChainTrials extends StretchTrials {
  /** A chain exposes its bug only sometimes, so it is new until it was tried this often. */
  private static final int FIRST_ROUNDS = 4;

  /**
   * A chain with hundreds of writes costs as much as ten others, and the snapshot trials do similar
   * work. It runs in the first round, and then in one of this many.
   */
  private static final int LONG_ROUNDS = 4;

  private static final int CHEAP_CHAINS = 9;

  /** A deviation strikes at one of this many events of a step. */
  private static final int EVENTS = 8;

  /** On real time, a longer stretch mostly waits for election timeouts. */
  private static final long SLOW_MILLIS = 4_000;

  /** Whether the opening has shown a violation, which would end every further trial early. */
  private boolean openingFails;

  /** This many successive stretches have each chain. */
  private final long round;

  public ChainTrials(Target target, Shard shard, UnprovenFaults unproven) {
    super(Purpose.CHAINS, target, shard, unproven);
    List<String> kinds = target.stretchKinds();
    round = kinds.isEmpty() ? 1 : new Stretches(kinds, target.place().nodes(), seed).round();
  }

  @Override
  boolean isPossible(List<String> kinds) {
    return target.scope().chains();
  }

  /**
   * On virtual time, a trial's start and end cost as much as six chains. Shorter trials would leave
   * a search of a few minutes no time for the whole first round.
   */
  @Override
  int leastStretches() {
    boolean cheap = target.isDeterministic() && !startsSlowly();
    return cheap && drawn() > 0 ? CHEAP_CHAINS : super.leastStretches();
  }

  /** Whether the chains are still new, and so worth idle processors on real time. */
  public boolean areNew() {
    return drawn() > 0 && drawn() < FIRST_ROUNDS * round;
  }

  /** Whether these trials leave the processors mostly idle on real time. */
  public boolean areSlow() {
    return meanMillis() > SLOW_MILLIS;
  }

  /** On real time, each trial begins with its own variant of the chain that deposes a leader. */
  @Override
  Trial opening(Trial empty, Draw draw) {
    if (target.isDeterministic()) {
      return super.opening(empty, draw);
    }
    return openingFails ? empty : empty.plus(chains(draw, seed.fork(drawn())).draw(1, false));
  }

  @Override
  Stretch stretch(long index, long number, Draw draw) {
    Stretches chains = chains(draw, seed);
    if (!target.isDeterministic()) {
      return chains.draw(2 + index, false);
    }
    Stretch chain = chains.draw(1 + index, startsSlowly());
    if (isLong(chain) && index / round % LONG_ROUNDS > 0) {
      // No round has this chain, which opens the trials on real time.
      chain = chains(draw, seed.fork(index)).draw(1, startsSlowly());
    }
    RandomGenerator random = draw.random();
    if (draw.walks().server().datagrams() && index % 4 == 3) {
      chain = withDatagrams(chains, index, chain);
    }
    return index < round || chain.steps().isEmpty() || random.nextBoolean()
        ? chain
        : chain.deviating(
            random.nextInt(chain.steps().size()),
            1 + random.nextInt(EVENTS),
            draw.walks().deviation(random));
  }

  private static boolean isLong(Stretch chain) {
    return chain.steps().stream()
        .flatMap(step -> step.conditions().stream())
        .anyMatch(
            it -> it instanceof Cue cue && cue.kind() == Cue.Kind.WRITES && cue.number() > 100);
  }

  private static Stretches chains(Draw draw, Seed from) {
    return new Stretches(
        Stretches.usable(draw.walks().kinds()),
        draw.walks().server().nodes(),
        draw.walks().server().nonVoters(),
        from);
  }

  /** Few chains delay datagrams, so a server that uses them gets these chains more often. */
  private Stretch withDatagrams(Stretches chains, long index, Stretch otherwise) {
    return LongStream.range(0, 2L * round)
        .mapToObj(at -> chains.draw(2 + 2 * round * index + at, false))
        .filter(each -> Trial.of("").plus(each).kinds().contains(FaultKind.DATAGRAMS.word()))
        .findFirst()
        .orElse(otherwise);
  }

  @Override
  public void ended(Outcome outcome) {
    super.ended(outcome);
    openingFails |=
        outcome.job().purpose() == Purpose.CHAINS && outcome.feedback().suspects().contains(1L);
  }
}
