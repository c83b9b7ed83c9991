package dev.assay.shrink;

import dev.assay.batch.ResultFiles;
import dev.assay.batch.Trials;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.TracedEvent;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.Run;
import dev.assay.engine.RunResult;
import dev.assay.report.cause.DecidingMoment;
import dev.assay.report.cause.DecidingMoment.Share;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the {@link DecidingMoment} of a run by bisection: first among the history's lines, and then
 * among the messages between two of those.
 */
final class MomentSearch {
  private static final int BRANCHES = 4;
  private static final int MOST_INSTANTS = 10;
  private static final int OTHER_SEEDS = 4;

  private final Failure run;
  private final Wanted wanted;
  private final ExactRuns runs;
  private final Trials trials;
  private final List<Share> shares = new ArrayList<>();

  /** The branches without any violation, by their times. */
  private final NavigableMap<Long, RunResult> harmless = new TreeMap<>();

  /** The violation mostly follows from the later instant on, and not from the earlier. */
  private long earlier;

  private long later;

  MomentSearch(Failure run, Wanted wanted, ExactRuns runs, Trials trials) {
    this.wanted = wanted;
    this.run = run;
    this.runs = runs;
    this.trials = trials;
    this.earlier =
        Events.of(run.history(), Events.PHASE)
            .filter(it -> "main".equals(it.value()))
            .mapToLong(Entry::time)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    this.later = run.evidence().stream().mapToLong(Entry::time).max().orElse(0);
  }

  /** Writes the moment and the nearest valid run to the run's folder. */
  void writeTo(RunFiles files) throws IOException, InterruptedException {
    bisect(run.history().stream().mapToLong(Entry::time));
    bisect(
        TracedEvent.read(files.events()).stream()
            .filter(it -> it.kind() == TracedEvent.Kind.MESSAGE)
            .flatMap(it -> Stream.concat(Stream.of(it.time()), it.delivered().stream()))
            .mapToLong(Long::longValue));
    shares.sort(Comparator.comparingLong(Share::nanos));
    ShrinkAttempt whole = new ShrinkAttempt(run.candidate());
    List<Run.Checked> others = all(OTHER_SEEDS, at -> whole.reseeded(1 + at));
    Map.Entry<Long, RunResult> valid = harmless.lowerEntry(later);
    ResultFiles.writeJson(
        files.moment(),
        new DecidingMoment(later, shares, share(0, others), valid == null ? -1 : valid.getKey()));
    if (Files.exists(files.nearestValid().folder())) {
      RunFiles.delete(files.nearestValid().folder());
    }
    if (valid != null) {
      var _ = ExactRuns.keep(valid.getValue(), files.nearestValid().folder());
    }
  }

  private void bisect(LongStream times) throws IOException, InterruptedException {
    long[] all = times.sorted().distinct().toArray();
    while (shares.size() < MOST_INSTANTS && !trials.over()) {
      long[] open = LongStream.of(all).filter(time -> earlier < time && time < later).toArray();
      if (open.length == 0) {
        return;
      }
      Share share = branch(open[open.length / 2]);
      if (share.runs() < BRANCHES / 2) {
        return;
      }
      shares.add(share);
      later = share.mostly() ? share.nanos() : later;
      earlier = share.mostly() ? earlier : share.nanos();
    }
  }

  /** Two branches that agree suffice. */
  private Share branch(long nanos) throws IOException, InterruptedException {
    List<Run.Checked> done = new ArrayList<>();
    ReplayOverrides own = run.variant().variation();
    for (int seed = 0;
        seed < BRANCHES && done.stream().map(this::fails).distinct().count() != 1;
        seed += 2) {
      long first = seed;
      done.addAll(
          all(
              2,
              at ->
                  new ShrinkAttempt(
                      run.candidate(),
                      own.branching(new ReplayOverrides.Branch(nanos, first + at)))));
    }
    done.stream()
        .map(Run.Checked::result)
        .filter(it -> it.judgement().verdict() != Verdict.INVALID)
        .forEach(it -> harmless.putIfAbsent(nanos, it));
    return share(nanos, done);
  }

  private List<Run.Checked> all(int count, IntFunction<ShrinkAttempt> variants)
      throws IOException, InterruptedException {
    List<Run.Checked> done = new ArrayList<>();
    var _ =
        trials.<Optional<Run.Checked>>first(
            count,
            at -> runs.run(variants.apply(at.intValue())),
            _ -> false,
            each -> each.ifPresent(done::add));
    return done;
  }

  private Share share(long nanos, List<Run.Checked> done) {
    return new Share(nanos, (int) done.stream().filter(this::fails).count(), done.size());
  }

  private boolean fails(Run.Checked other) {
    return wanted.in(other.result().judgement()).isPresent();
  }
}
