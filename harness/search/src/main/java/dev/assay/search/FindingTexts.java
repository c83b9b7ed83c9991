package dev.assay.search;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.run.CircumstanceFinder;
import dev.assay.checker.verdict.Remark;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.CrashState;
import dev.assay.engine.ScheduleComments;
import dev.assay.engine.ScheduleNeeds;
import dev.assay.report.suite.FindingSteps;
import dev.assay.report.suite.SearchSummary;
import dev.assay.search.finding.Finding;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes findings for the summaries: what broke, and the schedule and command that repeat it.
 */
final class FindingTexts {
  private final Hostings hostings;
  private final ExploreFiles files;

  /** The summaries are rewritten often, so what is read from a run's folder is kept. */
  private final Map<Integer, List<Entry>> crashes = new HashMap<>();

  private final Map<Integer, Steps> steps = new HashMap<>();
  private final Map<Map.Entry<Path, Long>, OptionalSteps> optional = new HashMap<>();

  private record Steps(long endMillis, FindingSteps found) {}

  FindingTexts(Hostings hostings, ExploreFiles files) {
    this.hostings = hostings;
    this.files = files;
  }

  SearchSummary.Finding of(Finding finding, SearchSummary.@Nullable OnRealTime onRealTime) {
    Outcome smallest = finding.smallest();
    CrashState state =
        finding.ofState()
            ? files.state(finding.number(), smallest.folder(), hostings.usual().place().nodeNames())
            : null;
    List<Entry> events =
        state == null
            ? List.of()
            : crashes.computeIfAbsent(finding.number(), _ -> outline(state.history()));
    FindingSteps found = steps(finding);
    return new SearchSummary.Finding(
        finding.number(),
        finding.name(),
        finding.status(),
        smallest.reason(),
        finding.foundByTitle(),
        finding.first().endMillis(),
        finding.hits(),
        finding.progress(),
        state == null ? schedule(smallest) : "state=" + state.folder().getFileName() + "\n",
        state == null ? again(finding) : replay(state.folder()),
        // Older versions deleted the runs of a finding that duplicated another.
        Files.exists(files.resolve(smallest.folder())) ? smallest.folder() + "/report.html" : "",
        CircumstanceFinder.crashes(events).stream().map(Remark::sentence).toList(),
        events.isEmpty() ? List.of() : Events.texts(Events.fields(events.getLast()), "calls"),
        finding.waivers().stream()
            .map(each -> each.reason() + " (until " + each.until() + ")")
            .collect(Collectors.joining("; ")),
        finding.symptom(),
        List.of(),
        onRealTime,
        finding.first().job().purpose().source(),
        finding.confirmedMillis(),
        found.sentences(),
        found.notes(),
        found.lead(),
        finding.exitLines());
  }

  private FindingSteps steps(Finding finding) {
    Outcome smallest = finding.smallest();
    Steps known = steps.get(finding.number());
    if (known == null
        || known.endMillis != smallest.endMillis()
        || known.found.sentences().isEmpty()) {
      RunFiles run = new RunFiles(files.resolve(smallest.folder()));
      known = new Steps(smallest.endMillis(), FindingSteps.of(run, smallest.reason()));
      steps.put(finding.number(), known);
    }
    return known.found;
  }

  /** The run's first event, which names its hosting, and then its crashes. */
  private static List<Entry> outline(List<Entry> history) {
    return Stream.concat(Events.of(history, Events.RUN).limit(1), Events.crashes(history).stream())
        .toList();
  }

  private String schedule(Outcome smallest) {
    Trial trial = smallest.job().trial();
    return files.exactSeed(smallest).map(ScheduleNeeds::line).orElse("")
        + ScheduleComments.added(optional(smallest).markedIn(hostings.schedule(trial).text()));
  }

  /** Without the run's history, every step is required. */
  private OptionalSteps optional(Outcome smallest) {
    Path file = new RunFiles(files.resolve(smallest.folder())).history();
    Map.Entry<Path, Long> run = Map.entry(file, smallest.endMillis());
    try {
      if (!optional.containsKey(run)) {
        optional.put(run, OptionalSteps.of(History.read(file).entries()));
      }
      return optional.getOrDefault(run, OptionalSteps.NONE);
    } catch (IOException | HistoryException _) {
      return OptionalSteps.NONE;
    }
  }

  /** Only a replay restores the nodes' environment, on which a run on virtual time depends. */
  private String again(Finding finding) {
    Outcome smallest = finding.smallest();
    Path run = files.resolve(smallest.folder());
    return smallest.isExact() && Files.exists(new RunFiles(run).run())
        ? replay(run)
        : files.again(hostings.of(smallest.job().trial()), finding.number());
  }

  private static String replay(Path folder) {
    return PastedCommand.of("run", "--replay", folder.toString());
  }
}
