package dev.assay.lab.explore;

import dev.assay.lab.Shard;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Outcome.Seen;
import java.util.List;

/** The sources of a search's trials, and the table of their shares of its time. */
final class Sources {
  /** Beside virtual time, the mixes are most of what runs on real time, and get this much more. */
  private static final int REAL_TIME_SHARE = 15;

  /** Stretches need no waiting on virtual time, and get this much more after their first pass. */
  private static final int VIRTUAL_TIME_SHARE = 30;

  /** The first stage whose work is not done selects the table's column. */
  enum Stage {
    /** The first pass of chains and deviations, which finds most protocol bugs. */
    CHAINS,
    /** The first pass over the crash states. */
    STATES,
    /** The live crashes that resemble no tried one. */
    CRASHES,
    REST
  }

  /** A source's weight in each stage. With 0, it only gets lanes that no other source can use. */
  record Row(Purpose purpose, TrialSource source, int chains, int states, int crashes, int rest) {
    int share(Stage stage) {
      return switch (stage) {
        case CHAINS -> chains;
        case STATES -> states;
        case CRASHES -> crashes;
        case REST -> rest;
      };
    }
  }

  final StateTrials states;
  final StretchTrials stretches;
  final DeviationTrials deviations;
  final Coverage coverage;
  final GapTrials gaps = new GapTrials();
  final LearningTrials learning;
  final CrashTrials crashes;

  /** Of two sources that are equally far behind their shares, the earlier is next. */
  final List<Row> table;

  Sources(Target target, Shard shard, Findings findings) {
    states = new StateTrials(target, shard);
    stretches = new StretchTrials(target, shard);
    deviations = new DeviationTrials(target, shard);
    coverage = new Coverage(target, states);
    learning = new LearningTrials(target, states);
    crashes = new CrashTrials(target, shard, coverage, states, learning);
    MixedTrials mixes = new MixedTrials(target, coverage, learning, stretches);
    int real = target.hasTwoHostings() ? REAL_TIME_SHARE : 0;
    int cheap = target.isDeterministic() ? VIRTUAL_TIME_SHARE : 0;
    // Learning soon ends. Until then, it gets three times the share of the states that it records.
    table =
        List.of(
            new Row(Purpose.REPLAY, findings, 10, 10, 10, 10),
            new Row(Purpose.STRETCH, stretches, 80, 10 + cheap, 11 + cheap, 11 + cheap),
            new Row(Purpose.DEVIATE, deviations, 80, 200, 200, 200),
            new Row(Purpose.LEARN, learning, 9, 210, 150, 150),
            new Row(Purpose.STATE, states, 3, 70, 50, 50),
            new Row(Purpose.CRASH, crashes, 0, 10, 29, 13),
            new Row(Purpose.MIX, mixes, 0, 2 + real, 4 + real, 13 + real),
            new Row(Purpose.VARY, mixes::vary, 0, 0, 0, 7));
  }

  Stage stage() {
    if (stretches.inFirstPass() || deviations.inFirstPass()) {
      return Stage.CHAINS;
    }
    if (states.inFirstPass()) {
      return Stage.STATES;
    }
    return crashes.inFirstPass() ? Stage.CRASHES : Stage.REST;
  }

  /** Records a finished trial, and returns its new coverage. */
  Seen ended(Outcome outcome) {
    Seen news = learning.discards(outcome) ? Seen.NOTHING : coverage.add(outcome);
    gaps.add(outcome);
    table.forEach(row -> row.source().ended(outcome));
    return news.traced(deviations.add(outcome));
  }
}
