package dev.assay.suite;

import dev.assay.checker.situation.Outage;
import dev.assay.checker.situation.OutageMeter;
import dev.assay.checker.situation.OutageRow;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.SystemLabel;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.RunResult;
import dev.assay.report.suite.LossAge;
import dev.assay.report.suite.Scorecard;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.suite.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a system's column of the scorecard.
 *
 * @param runs those of the system that were checked
 * @param link turns the path of a report into a link
 */
record SystemScore(List<SuiteRun> runs, Function<Path, String> link) {
  private static final int MOST_LINKS = 3;

  static Scorecard.Column of(
      SuiteRequest.Tested system,
      String cluster,
      List<SuiteRun> all,
      List<SituationRow> situations,
      Function<Path, String> link) {
    List<SuiteRun> own =
        all.stream()
            .filter(
                it -> it.checked() != null && it.planned().spec().system().equals(system.name()))
            .toList();
    var score = new SystemScore(own, link);
    List<SituationRow> required = situations.stream().filter(SituationRow::required).toList();
    return new Scorecard.Column(
        system.name(),
        score.version(system.name()),
        OutageMeter.clock(cluster),
        timeouts(system),
        required.size(),
        (int) required.stream().filter(it -> it.count() > 0).count(),
        score.guarantees(),
        score.outages());
  }

  private static Map<String, String> timeouts(SuiteRequest.Tested system) {
    Map<String, String> all = new LinkedHashMap<>(system.timeouts());
    if (system.lease().isClaimed()) {
      all.put("lease", TimeRange.text(system.lease().millis()));
    }
    return all;
  }

  private static RunResult result(SuiteRun run) {
    return Objects.requireNonNull(run.checked());
  }

  private String version(String system) {
    return runs.stream()
        .map(it -> SystemLabel.of(system, result(it).description().versions()).version())
        .filter(it -> !it.isEmpty())
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private List<Scorecard.Checked> guarantees() {
    return runs.stream()
        .flatMap(it -> result(it).judgement().guarantees().stream())
        .map(Guarantee::name)
        .distinct()
        .sorted()
        .map(this::guarantee)
        .toList();
  }

  /** A run without a verdict may have tested too little, so it cannot show that anything held. */
  private Scorecard.Checked guarantee(String name) {
    Predicate<Guarantee> violated = it -> it.name().equals(name) && it.verdict() == Verdict.INVALID;
    List<SuiteRun> bad = with(violated).toList();
    if (!bad.isEmpty()) {
      return checked(name, Scorecard.Standing.VIOLATED, bad, note(bad, violated));
    }
    List<SuiteRun> good =
        with(it -> it.name().equals(name) && it.verdict() == Verdict.VALID && !it.untested())
            .filter(it -> result(it).judgement().verdict() != Verdict.UNKNOWN)
            .toList();
    return checked(
        name, good.isEmpty() ? Scorecard.Standing.UNTESTED : Scorecard.Standing.HELD, good, "");
  }

  private Stream<SuiteRun> with(Predicate<Guarantee> wanted) {
    return runs.stream()
        .filter(it -> result(it).judgement().guarantees().stream().anyMatch(wanted));
  }

  private Scorecard.Checked checked(
      String name, Scorecard.Standing standing, List<SuiteRun> some, String note) {
    return new Scorecard.Checked(name, standing, some.size(), note, links(some.stream()));
  }

  private static String note(List<SuiteRun> bad, Predicate<Guarantee> violated) {
    List<String> notes = new ArrayList<>();
    bad.stream()
        .flatMap(run ->
            result(run).judgement().guarantees().stream()
                .filter(violated)
                .flatMap(it -> LossAge.of(it, result(run).sample().powerLossNanos()).stream()))
        .max(Comparator.comparingLong(LossAge::clusterAgeNanos))
        .ifPresent(it -> notes.add(it.text()));
    if (bad.stream().allMatch(it -> it.status() == Status.WAIVED)) {
      notes.add("Waived.");
    }
    return String.join(" ", notes);
  }

  private List<Scorecard.Measured> outages() {
    List<Outage> all = runs.stream().flatMap(it -> result(it).sample().outages().stream()).toList();
    return OutageRow.of(all).stream().map(this::measured).toList();
  }

  private Scorecard.Measured measured(OutageRow row) {
    ToLongFunction<SuiteRun> worst =
        run ->
            result(run).outages().stream()
                .filter(it -> it.title().equals(row.title()) && it.probed() == row.probed())
                .mapToLong(OutageRow::worstMillis)
                .filter(row.millis()::contains)
                .max()
                .orElse(-1);
    return new Scorecard.Measured(
        row,
        links(
            runs.stream()
                .filter(it -> worst.applyAsLong(it) >= 0)
                .sorted(Comparator.comparingLong(worst).reversed())));
  }

  private List<String> links(Stream<SuiteRun> some) {
    return some.limit(MOST_LINKS).map(it -> link.apply(result(it).files().report())).toList();
  }
}
