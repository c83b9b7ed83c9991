package dev.assay.search;

import dev.assay.batch.Shard;
import dev.assay.batch.Waivers;
import dev.assay.batch.cover.Missing;
import dev.assay.cluster.disk.DiskLoss;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.Status;
import dev.assay.report.text.Wording;
import dev.assay.search.finding.Finding;
import dev.assay.search.finding.Findings;
import dev.assay.search.finding.WaiverCheck;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** All that a search has learned. It follows from the trials' outcomes, and so from the journal. */
final class SearchRecord {
  final WaiverCheck waivers;
  final Findings findings;
  final Generators generators;
  final TrialScheduler scheduler;
  final TrialErrors errors;

  private final Target target;
  private final ExploreFiles files;
  private final FindingTexts texts;
  private final List<SearchSummary.Trial> trials = new ArrayList<>();
  private final Map<String, SearchSummary.Source> sources = new LinkedHashMap<>();
  private final Map<Integer, SearchSummary.OnRealTime> onRealTime = new HashMap<>();
  private Activity activity = Activity.NONE;

  /** The reason of the first trial with a suspected violation; else empty. */
  private String suspicion = "";

  /** Reads the journal in {@code files}, if there is one. */
  SearchRecord(
      Hostings hostings,
      Shard shard,
      ExploreFiles files,
      Waivers waivers,
      Consumer<String> announce) {
    this.target = hostings.combined();
    this.files = files;
    this.waivers = new WaiverCheck(waivers, target.place().system());
    this.findings = new Findings(this.waivers);
    this.generators = new Generators(hostings, shard, findings);
    this.errors = new TrialErrors(hostings, files, announce);
    this.scheduler = new TrialScheduler(hostings, generators, errors);
    this.texts = new FindingTexts(hostings, files);
    files
        .journal()
        .read(
            hostings,
            outcome -> {
              scheduler.started(outcome.job());
              var _ = remember(outcome);
            });
  }

  int size() {
    return trials.size();
  }

  /** The search's time, over all its commands, when the last trial ended. */
  long endMillis() {
    return trials.isEmpty() ? 0 : trials.getLast().endMillis();
  }

  /**
   * Adds a finished trial to the journal, deletes the runs that are no evidence, and returns it. If
   * it {@code failed} without a verdict, the journal omits its steps, which may be unreadable.
   */
  Outcome add(Outcome finished, boolean failed) {
    Outcome outcome = vetted(finished);
    if (!files.hasRoom()) {
      outcome = outcome.with(outcome.feedback().with(List.of()));
    }
    Outcome news = remember(outcome);
    Job job = news.job();
    boolean bare = failed && news.status() == Status.UNKNOWN;
    files.journal().append(bare ? news.with(job.with(job.trial().first(0)), null) : news);
    Set<String> evidence = new HashSet<>(generators.states.recordings());
    evidence.addAll(generators.covering.linkedRuns());
    for (Finding each : findings.all()) {
      evidence.addAll(List.of(each.first().folder(), each.smallest().folder()));
    }
    files.prune(outcome.folder(), evidence, outcome.status());
    return outcome;
  }

  /**
   * A crash state's violation counts only if neither the method nor the load can have caused it.
   */
  private Outcome vetted(Outcome outcome) {
    Job job = outcome.job();
    if (job.state() == null || outcome.status() != Status.INVALID) {
      return outcome;
    }
    if (job.state().control()) {
      return outcome.doubted("the live restart had passed");
    }
    if (job.state().loss() == DiskLoss.FOLDERS && !target.scope().syncsFolders()) {
      return outcome.doubted("only a note, since file-system: posix is not claimed");
    }
    boolean mayBeLoad = outcome.missedDeadline() && !outcome.isExact() && !job.alone();
    return mayBeLoad && !findings.knows(outcome)
        ? outcome.doubted("this counts only if it also happens alone")
        : outcome;
  }

  /** Returns the outcome with only its new feedback. */
  private Outcome remember(Outcome outcome) {
    int known = findings.all().size();
    Feedback seen = scheduler.ended(outcome);
    Outcome news =
        outcome.with(seen.with(seen.trace(), seen.activity().withNewAssertions(activity)));
    if (!news.feedback().states().isEmpty()) {
      files.keepRecording(outcome.folder(), target.place().nodeNames());
    }
    suspicion =
        suspicion.isEmpty() && outcome.has(Outcome.Doubt.SUSPECTED) ? outcome.reason() : suspicion;
    activity = activity.plus(outcome.feedback().activity());
    String source = outcome.job().purpose().source();
    sources.merge(
        source,
        new SearchSummary.Source(source, 1, outcome.millis(), findings.all().size() - known),
        (sum, own) ->
            new SearchSummary.Source(
                source,
                sum.trials() + 1,
                sum.millis() + own.millis(),
                sum.findings() + own.findings()));
    trials.add(
        new SearchSummary.Trial(
            outcome.job().purpose().word(),
            status(outcome),
            outcome.proven(),
            outcome.endMillis(),
            generators.corpus.size(),
            outcome.ownMillis()));
    return news;
  }

  /** Whether some trial has been valid or invalid. */
  boolean hasVerdict() {
    return trials.stream()
        .anyMatch(it -> it.status() != Status.UNKNOWN && it.status() != Status.ERROR);
  }

  /** Its status, or that it is waived. */
  Status status(Outcome outcome) {
    boolean waived =
        outcome.status() == Status.INVALID
            && !waivers.covering(List.of(outcome.allViolations())).isEmpty();
    return waived ? Status.WAIVED : outcome.status();
  }

  void triedOnRealTime(Finding finding, SearchSummary.OnRealTime result) {
    onRealTime.put(finding.number(), result);
  }

  /** The counts for the line of progress, with those of the {@code running} trials. */
  String counts(TrialListener.Counts running) {
    long undecided =
        trials.stream()
            .filter(it -> it.status() == Status.UNKNOWN || it.status() == Status.ERROR)
            .count();
    return "%s%s, %s, %s; %s"
        .formatted(
            Wording.count(trials.size(), "trial"),
            undecided == 0 ? "" : " (" + undecided + " without a verdict)",
            Wording.count(activity.elections() + running.elections(), "election"),
            Wording.count(
                activity.provenFaults().values().stream().mapToLong(it -> it).sum()
                    + running.faults(),
                "fault"),
            findings.count() == 0 ? "no finding" : Wording.count(findings.count(), "finding"));
  }

  private SearchSummary.Reached reached(SearchVerdict.Ending ending) {
    return new SearchSummary.Reached(
            activity,
            target.kinds(),
            generators.unproven.givenUp(target.kinds()),
            target.scope().unavailable(),
            List.copyOf(sources.values()))
        .with(ending.stopped(), target.namesLeader())
        .ended(ending.end(), generators.covering.untested(), generators.covering.table());
  }

  /** Rewrites the summaries in the search's folder. */
  SearchSummary write(SearchVerdict.Ending ending) {
    SearchSummary.Reached reached = reached(ending);
    List<SearchSummary.Finding> leads =
        SearchVerdict.leads(
            findings.all().stream().map(it -> texts.of(it, onRealTime.get(it.number()))).toList());
    List<SearchSummary.Point> points = generators.crashes.table();
    Missing missing = generators.covering.missing();
    SearchVerdict verdict =
        SearchVerdict.of(leads, points, trials, reached, missing, ending.ranOutOfTime())
            .despite(suspicion)
            .after(ending);
    var table =
        new SearchSummary(
            target.place().system(),
            target.place().seed(),
            files.again(),
            verdict.verdict().word(),
            verdict.reason(),
            notes(),
            leads,
            points,
            generators.corpus.templates(),
            generators.corpus.roleSequences(),
            List.copyOf(trials),
            OwnCost.median(trials),
            reached,
            ending.interrupted(),
            ending.failures(),
            ending.undone());
    files.write(table);
    return table;
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>(generators.states.notes());
    generators.learning.note().ifPresent(notes::add);
    generators.gaps.note().ifPresent(notes::add);
    notes.addAll(scheduler.shares.notes());
    notes.addAll(errors.notes());
    notes.addAll(SearchLimits.of(target));
    notes.addAll(files.notes());
    return notes;
  }
}
