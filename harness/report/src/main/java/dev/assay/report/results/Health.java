package dev.assay.report.results;

import dev.assay.checker.verdict.Verdict;
import dev.assay.report.results.Build.Result;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.results.TestHistory.State;
import dev.assay.report.suite.Status;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The headline of the index. It judges the latest suite together with the others of its commit.
 * Older suites do not decide, or an abandoned experiment would keep the page red.
 */
final class Health {
  /** The deciding suites, newest first. */
  final List<Build> current;

  /** The tests of their subjects, up to these suites. */
  private final List<TestHistory> tests = new ArrayList<>();

  /** {@code suites} are given newest first, and at least one has a verdict. */
  Health(List<Build> suites) {
    List<Build> checked = suites.stream().filter(it -> it.standing().checked()).toList();
    current = checked.stream().filter(checked.getFirst()::isOfSameCommit).toList();
    for (String subject : current.stream().map(Build::subject).distinct().toList()) {
      List<Build> builds =
          checked.stream()
              .filter(it -> it.subject().equals(subject))
              .dropWhile(it -> !current.contains(it))
              .toList();
      tests.addAll(TestHistory.of(builds.reversed(), SuitesSection.SHOWN));
    }
  }

  /** The newest suite with the worst verdict. */
  Build worst() {
    return current.stream()
        .filter(it -> it.standing() != Standing.UNKNOWN || !isRepeated(it))
        .min(Comparator.comparing(Build::standing))
        .orElseThrow();
  }

  /** A repetition settles an unknown verdict, but no violation: that may only be rare. */
  private boolean isRepeated(Build suite) {
    return current.subList(0, current.indexOf(suite)).stream()
        .filter(later -> later.subject().equals(suite.subject()))
        .anyMatch(
            later -> suite.results().stream().allMatch(it -> later.result(it.test()).isPresent()));
  }

  /** As in "1 new failure, 2 still failing, 1 fixed"; empty if all tests keep passing. */
  String changes() {
    List<String> parts = new ArrayList<>();
    for (State state : State.values()) {
      long count = count(it -> it.state() == state && it.isCheckedIn(current));
      if (state != State.PASSING && count > 0) {
        parts.add(
            state == State.NEW ? Wording.count(count, "new failure") : count + " " + state.word());
      }
    }
    long waived =
        current.stream()
            .flatMap(it -> it.results().stream())
            .map(Result::status)
            .filter(Status.WAIVED::equals)
            .count();
    if (waived > 0) {
      parts.add(Wording.count(waived, "waived violation"));
    }
    long unchecked =
        count(it -> it.fails() && it.state() != State.PASSING && !it.isCheckedIn(current));
    if (unchecked > 0) {
      parts.add(Wording.count(unchecked, "failing test") + " not checked again");
    }
    return String.join(", ", parts);
  }

  private long count(Predicate<TestHistory> which) {
    return tests.stream().filter(which).count();
  }

  Verdict verdict() {
    return Verdict.valueOf(worst().standing().name());
  }

  String headline() {
    if (!changes().isEmpty()) {
      return changes();
    }
    return switch (verdict()) {
      case VALID -> "no test fails";
      case INVALID -> "a test fails";
      case UNKNOWN ->
          (worst().equals(current.getFirst()) ? "the latest" : "a") + " suite is inconclusive";
    };
  }
}
