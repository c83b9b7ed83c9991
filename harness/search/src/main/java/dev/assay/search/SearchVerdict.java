package dev.assay.search;

import dev.assay.batch.CauseGroup;
import dev.assay.batch.cover.Missing;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.suite.SearchSummary.End;
import dev.assay.report.suite.SearchSummary.Failure;
import dev.assay.report.suite.SearchSummary.Finding;
import dev.assay.report.suite.SearchSummary.Point;
import dev.assay.report.suite.SearchSummary.Reached;
import dev.assay.report.suite.SearchSummary.Related;
import dev.assay.report.suite.SearchSummary.Stopped;
import dev.assay.report.suite.SearchSummary.Trial;
import dev.assay.report.suite.SearchSummary.Undone;
import dev.assay.report.suite.Status;
import dev.assay.report.text.Wording;
import dev.assay.search.trial.Purpose;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The verdict of a search, and the sentences that explain it. */
record SearchVerdict(Verdict verdict, String reason) {

  /** The purposes of trials that alone leave a node's recovery from a crash untested. */
  private static final List<String> OF_THE_PROTOCOL =
      Stream.of(Purpose.values()).filter(it -> !it.searchesCrashes()).map(Purpose::word).toList();

  /**
   * How the latest command has ended.
   *
   * @param obstacle a sentence on why it could not go on; else empty
   */
  record Ending(
      boolean interrupted,
      String obstacle,
      List<Failure> failures,
      List<Undone> undone,
      Stopped stopped,
      End end) {
    /** More time helps only a search that ran undisturbed. */
    boolean ranOutOfTime() {
      return !interrupted && obstacle.isEmpty() && end == End.TIME;
    }
  }

  /**
   * If none of the {@link #leads} remains after the waivers, the search is valid only if it hit a
   * crash point, if any, most trials had a verdict, and nothing is {@code missing}.
   */
  static SearchVerdict of(
      List<Finding> leads,
      List<Point> points,
      List<Trial> trials,
      Reached reached,
      Missing missing,
      boolean ranOutOfTime) {
    if (trials.isEmpty()) {
      String stopped = reached.stopped().trials() == 0 ? "" : ": " + reached.stopped().text();
      return new SearchVerdict(
          Verdict.UNKNOWN, "No trial finished, so the search has checked nothing" + stopped + ".");
    }
    List<Trial> passed = trials.stream().filter(Trial::passed).toList();
    String done = done(trials.size(), passed.size(), points);
    long waived = leads.stream().filter(each -> each.status() == Status.WAIVED).count();
    String besides = waived == 0 ? " in " : ", besides " + waived + " waived, in ";
    if (leads.size() > waived) {
      boolean sure = leads.stream().anyMatch(each -> each.status() == Status.INVALID);
      return new SearchVerdict(
          sure ? Verdict.INVALID : Verdict.UNKNOWN,
          Wording.count(leads.size() - waived, "finding") + besides + done);
    }
    String advice = ranOutOfTime ? "; a larger --time-budget may help" : "";
    String gap = gap(trials, passed, points, reached, advice);
    if (gap.isEmpty() && !missing.isEmpty()) {
      gap = missing.text("trial") + advice;
    }
    return gap.isEmpty()
        ? new SearchVerdict(Verdict.VALID, "No finding" + besides + done)
        : new SearchVerdict(Verdict.UNKNOWN, gap + ". The search ran " + done);
  }

  /** Trials that pass do not make up for one with a suspected violation, if there is one. */
  SearchVerdict despite(String suspicion) {
    return suspicion.isEmpty() || verdict == Verdict.INVALID
        ? this
        : new SearchVerdict(Verdict.UNKNOWN, suspicion + " " + reason);
  }

  /** A search that could not go on is not valid. */
  SearchVerdict after(Ending ending) {
    long internal =
        ending.failures.stream().filter(Failure::internal).mapToLong(Failure::trials).sum();
    boolean stopped = !ending.obstacle.isEmpty();
    List<String> sentences =
        List.of(
            ending.interrupted ? "The search was interrupted." : "",
            ending.obstacle,
            reason,
            ending.end == End.MAX_FINDINGS ? "It stopped at the limit of --max-findings." : "",
            internal == 0
                ? ""
                : "Assay itself failed in " + Wording.count(internal, "trial") + ".");
    return new SearchVerdict(
        stopped && verdict == Verdict.VALID ? Verdict.UNKNOWN : verdict,
        sentences.stream().filter(it -> !it.isEmpty()).collect(Collectors.joining(" ")));
  }

  /** One finding for each probable cause, which lists the others. */
  static List<Finding> leads(List<Finding> all) {
    return CauseGroup.of(all, Finding::status, Finding::symptom).stream()
        .map(group ->
            group
                .lead()
                .leading(
                    group.others().stream()
                        .map(each -> new Related(group.why(each), each))
                        .toList()))
        .toList();
  }

  /** Why a search without findings has tested too little; else empty. */
  private static String gap(
      List<Trial> trials, List<Trial> passed, List<Point> points, Reached reached, String advice) {
    if (passed.stream().allMatch(each -> each.purpose().equals("learn"))) {
      return "No trial passed, except learning trials, which only list crash points" + advice;
    }
    if (!reached.excludesCrashes()
        && passed.stream().allMatch(each -> OF_THE_PROTOCOL.contains(each.purpose()))) {
      return "The search tested the protocol, but no crash point" + advice;
    }
    if (!points.isEmpty() && points.stream().noneMatch(Point::hit)) {
      return "No node reached a crash point that a trial was waiting for" + advice;
    }
    return 2L * passed.size()
            < trials.stream().filter(each -> each.status() != Status.WAIVED).count()
        ? "Most trials were inconclusive, or had an unproven fault"
        : "";
  }

  private static String done(int trials, int passed, List<Point> points) {
    String ran =
        "%s; %s passed."
            .formatted(
                Wording.count(trials, "trial"), passed == 0 ? "none" : Wording.count(passed));
    long hit = points.stream().filter(Point::hit).count();
    return points.isEmpty()
        ? ran
        : "%s The search tested %s of %s."
            .formatted(
                ran,
                hit == 0 ? "none" : Wording.count(hit),
                Wording.count(points.size(), "crash point"));
  }
}
