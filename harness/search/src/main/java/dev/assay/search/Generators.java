package dev.assay.search;

import dev.assay.batch.Shard;
import dev.assay.search.crash.Corpus;
import dev.assay.search.crash.CrashTrials;
import dev.assay.search.crash.LearningTrials;
import dev.assay.search.crash.StateTrials;
import dev.assay.search.finding.Findings;
import dev.assay.search.protocol.ChainTrials;
import dev.assay.search.protocol.CoveringTrials;
import dev.assay.search.protocol.LeaseTrials;
import dev.assay.search.protocol.MixedTrials;
import dev.assay.search.protocol.SnapshotTrials;
import dev.assay.search.protocol.StartTrials;
import dev.assay.search.protocol.WalkTrials;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.UnprovenFaults;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The generators of a search, and the feedback that they share. */
final class Generators {
  /** The benchmark sets this variable for its baseline, which has only uniformly random faults. */
  static final String UNIFORM = "ASSAY_UNIFORM_BASELINE";

  final UnprovenFaults unproven = new UnprovenFaults();
  final GapTrials gaps = new GapTrials();
  private final Hostings hostings;
  private final Set<String> realRecordings = new HashSet<>();
  final Findings findings;
  final ChainTrials chains;
  final StateTrials states;
  final Corpus corpus;
  final LearningTrials learning;
  final CrashTrials crashes;
  final CoveringTrials covering;

  /** Of two generators that are equally far behind, the earlier is next. */
  final SequencedMap<Purpose, Generator> all = new LinkedHashMap<>();

  Generators(Hostings hostings, Shard shard, Findings findings) {
    this.hostings = hostings;
    this.findings = findings;
    Target target = hostings.of(Purpose.CRASH);
    chains = new ChainTrials(hostings.of(Purpose.CHAINS), shard, unproven);
    states = new StateTrials(target, shard);
    corpus = new Corpus(target, states);
    learning = new LearningTrials(target, states, unproven);
    crashes = new CrashTrials(target, shard, corpus, states, learning);
    covering = new CoveringTrials(hostings.combined(), shard, unproven);
    if (Boolean.parseBoolean(System.getenv(UNIFORM))) {
      add(Purpose.UNIFORM, it -> new WalkTrials(Purpose.UNIFORM, it, shard, unproven));
      return;
    }
    boolean ofServer = !target.lease().ofClient();
    if (ofServer) {
      add(Purpose.WALKS, it -> new WalkTrials(Purpose.WALKS, it, shard, unproven));
      all.put(Purpose.CHAINS, chains);
      add(Purpose.MEMBERS, it -> new WalkTrials(Purpose.MEMBERS, it, shard, unproven));
    }
    all.put(Purpose.SHRINK, findings);
    add(Purpose.LEASE, it -> new LeaseTrials(it, unproven));
    if (target.hasOnlyLeases()) {
      all.putFirst(Purpose.LEASE, all.remove(Purpose.LEASE));
    }
    if (ofServer) {
      all.put(Purpose.LEARN, learning);
      all.put(Purpose.STATE, states);
      all.put(Purpose.CRASH, crashes);
      add(Purpose.SNAPSHOTS, it -> new SnapshotTrials(it, shard, unproven));
      add(Purpose.START, it -> new StartTrials(it, shard, unproven));
      add(Purpose.ALONE, it -> new WalkTrials(Purpose.ALONE, it, shard, unproven));
      add(Purpose.MIX, it -> new MixedTrials(it, unproven, learning::isDone));
    }
  }

  private void add(Purpose purpose, Function<Target, Generator> generator) {
    all.put(purpose, generator.apply(hostings.of(purpose)));
  }

  /**
   * A trial that decides whether a violation counts. These come before all others, except for the
   * replays that {@code mayWait}.
   */
  Optional<Job> nextCheck(Predicate<Job> mayWait) {
    return findings
        .dueReplays()
        .filter(mayWait.negate())
        .findFirst()
        .or(states::nextAlone)
        .map(this::placed);
  }

  /** A proposed trial with its hosting. */
  Job placed(Job job) {
    return hostings.placed(job, realRecordings);
  }

  void started(Job job) {
    covering.started(job);
    all.values().forEach(each -> each.started(job));
  }

  /** Records a finished trial, and returns as much of its feedback as a resumed search needs. */
  Feedback ended(Outcome outcome) {
    // The findings come first, so that an error in another generator loses no violation.
    findings.ended(outcome);
    hostings.usual().scope().nonVoters().add(outcome.feedback().nonVoters());
    if (outcome.job().trial().realTime()) {
      outcome.feedback().states().forEach(state -> realRecordings.add(state.recording()));
    }
    Feedback news =
        learning.discards(outcome)
            ? outcome.feedback().with(List.of(), List.of(), List.of())
            : corpus.add(outcome);
    gaps.add(outcome);
    covering.ended(outcome);
    unproven.ended(outcome);
    all.values().stream().filter(it -> !it.equals(findings)).forEach(it -> it.ended(outcome));
    states.dropRepeats(findings::knows);
    return news;
  }
}
