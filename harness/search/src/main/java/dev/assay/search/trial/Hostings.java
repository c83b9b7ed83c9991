package dev.assay.search.trial;

import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.backend.Backends;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where the trials of a search run. This class alone makes that choice: each generator gets its
 * target from {@link #of(Purpose)}, and {@link #placed} marks the trials that run on real time.
 *
 * @param usual the hosting of every trial without that mark
 * @param real that of the marked trials; the same as {@code usual} unless the search has moved to
 *     virtual time by itself
 */
public record Hostings(Target usual, Target real) {
  /** If a snapshot takes more writes, real time is much cheaper. */
  private static final int MAX_VIRTUAL_WRITES = 300;

  /** All trials run on this target. */
  public static Hostings only(Target target) {
    return new Hostings(target, target);
  }

  /** Most trials run on virtual time, and some on real time. */
  public static Hostings sharing(Target virtual, Target real, boolean slowStart) {
    Scope own = virtual.scope();
    Map<String, String> inNeither = new TreeMap<>(own.unavailable());
    inNeither.keySet().retainAll(real.scope().unavailable().keySet());
    Scope.Sharing how = slowStart ? Scope.Sharing.SLOW_START : Scope.Sharing.USUAL;
    NonVoters others = real.scope().nonVoters();
    return new Hostings(
        virtual.with(virtual.kinds(), own.with(how, inNeither, others)),
        real.with(real.kinds(), real.scope().with(Scope.Sharing.USUAL, inNeither, others)));
  }

  public boolean areTwo() {
    return usual.scope().sharing() != Scope.Sharing.NONE;
  }

  public boolean startSlowly() {
    return usual.scope().sharing() == Scope.Sharing.SLOW_START;
  }

  /**
   * Whether the trials that are mostly starts run on real time. JVMs start no faster there, because
   * only virtual time has their class-data archive.
   */
  public boolean movesShortTrials() {
    return startSlowly() && !usual.runsJvms();
  }

  /**
   * The usual target, with the faults that only real time has. Those are aimed at disk calls, which
   * both hostings must then observe.
   */
  public Target combined() {
    Stream<String> more =
        real.watchesDisks() == usual.watchesDisks() ? real.kinds().stream() : Stream.empty();
    return usual.with(
        Stream.concat(usual.kinds().stream(), more).distinct().toList(), usual.scope());
  }

  /** The target from which a generator draws its trials. */
  public Target of(Purpose generator) {
    if (needsRealTime(generator)) {
      return real;
    }
    return generator.searchesCrashes() ? combined() : usual;
  }

  private boolean needsRealTime(Purpose generator) {
    return switch (generator) {
      // Threads race only there.
      case MIX -> true;
      case SNAPSHOTS -> usual.writesForSnapshot() > MAX_VIRTUAL_WRITES;
      case START -> movesShortTrials();
      default -> generator.searchesCrashes() && movesShortTrials();
    };
  }

  /**
   * The job, marked for real time if that is its generator's hosting or alone has one of its
   * faults. A finding runs where it was found, and a crash state where it was recorded.
   *
   * @param realRecordings the runs on real time from which states were computed
   */
  public Job placed(Job job, Set<String> realRecordings) {
    Trial trial = job.trial();
    StateCut state = job.state();
    if (!areTwo() || job.finding() > 0) {
      return job;
    }
    boolean marked =
        state != null
            ? realRecordings.contains(state.recording())
            : needsRealTime(job.purpose()) || trial.kinds().stream().anyMatch(this::isOnlyReal);
    return marked ? job.with(trial.onRealTime()) : job;
  }

  private boolean isOnlyReal(String kind) {
    return real.kinds().contains(kind) && !usual.kinds().contains(kind);
  }

  /** The target on which a placed trial runs. */
  public Target of(Trial trial) {
    return trial.realTime() ? real : usual;
  }

  public TrialSchedule schedule(Trial trial) {
    return new TrialSchedule(of(trial), trial);
  }

  public boolean isVirtual(Job job) {
    return of(job.trial()).isDeterministic();
  }

  /** The command that explores this system. */
  public PastedCommand command() {
    RunSpec place = usual.place();
    RunSpec named = areTwo() ? place.withCluster(Backends.PROCESS.name()) : place;
    boolean sized = !usual.scope().moreNodes() && place.own().compose().isEmpty();
    return RepeatCommand.system("explore", named)
        .option("--nodes", place.nodes(), sized ? "" : "" + place.nodes())
        .option("--bug", place.bug())
        .settings(place.settings());
  }
}
