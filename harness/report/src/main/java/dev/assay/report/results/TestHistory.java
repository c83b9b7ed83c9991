package dev.assay.report.results;

import dev.assay.report.results.Build.Result;
import dev.assay.report.suite.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The results of one test in successive suites of one subject.
 *
 * @param checked oldest first; only the builds in which it passed or failed. An unknown verdict
 *     says nothing. A waived violation is a failure, but has no state while it is the latest result
 */
record TestHistory(String test, List<Point> checked) {
  /** Whether a test is flaky is decided by this many results. */
  static final int RECENT = 10;

  /** So many failures in a row are no longer flaky, and so many passes end the label too. */
  static final int STREAK = 4;

  record Point(Build build, Result result) {
    boolean failed() {
      return result.status() != Status.VALID;
    }
  }

  /** The most urgent comes first. */
  enum State {
    NEW("new", "invalid"),
    STILL_FAILING("still failing", "invalid"),
    FLAKY("flaky", "unknown"),
    FIXED("fixed", "valid"),
    PASSING("", "");

    private final String word;
    private final String tone;

    State(String word, String tone) {
      this.word = word;
      this.tone = tone;
    }

    String word() {
      return word;
    }

    /** The CSS class for its colours. */
    String tone() {
      return tone;
    }
  }

  /** The tests of the last {@code shown} of these builds, which are given oldest first. */
  static List<TestHistory> of(List<Build> builds, int shown) {
    Map<String, TestHistory> tests = new LinkedHashMap<>();
    for (Build build : builds.subList(Math.max(0, builds.size() - shown), builds.size())) {
      build
          .results()
          .forEach(
              it -> tests.putIfAbsent(it.test(), new TestHistory(it.test(), new ArrayList<>())));
    }
    for (Build build : builds) {
      tests.forEach((test, history) ->
          build
              .result(test)
              .filter(
                  it -> List.of(Status.INVALID, Status.VALID, Status.WAIVED).contains(it.status()))
              .ifPresent(it -> history.checked.add(new Point(build, it))));
    }
    return tests.values().stream()
        .sorted(Comparator.comparing(TestHistory::state).thenComparing(TestHistory::test))
        .toList();
  }

  State state() {
    List<Point> recent = recent();
    if (recent.stream().noneMatch(Point::failed)
        || recent.getLast().result.status() == Status.WAIVED) {
      return State.PASSING;
    }
    int streak = streak();
    int episodes = 0;
    for (int at = 0; at < recent.size(); at++) {
      episodes += recent.get(at).failed() && (at == 0 || !recent.get(at - 1).failed()) ? 1 : 0;
    }
    // No fix lies between a failure and a pass of one commit.
    boolean unfixed =
        !fails() && lastFailure().orElseThrow().build.isOfSameCommit(recent.getLast().build);
    if ((unfixed || episodes > 1) && streak < STREAK) {
      return State.FLAKY;
    }
    if (fails()) {
      return streak == 1 ? State.NEW : State.STILL_FAILING;
    }
    return streak == (episodes > 1 ? STREAK : 1) ? State.FIXED : State.PASSING;
  }

  /** The latest results. Once a streak of passes has settled a failure, the next one is new. */
  private List<Point> recent() {
    int from = Math.max(0, checked.size() - RECENT);
    int passes = 0;
    for (int at = from; at < checked.size(); at++) {
      boolean failed = checked.get(at).failed();
      from = failed && passes >= STREAK ? at - passes : from;
      passes = failed ? 0 : passes + 1;
    }
    return checked.subList(from, checked.size());
  }

  /** Whether its latest result comes from one of these builds. */
  boolean isCheckedIn(List<Build> builds) {
    return !checked.isEmpty() && builds.contains(checked.getLast().build);
  }

  /** Whether its latest result is a failure. */
  boolean fails() {
    return !checked.isEmpty() && checked.getLast().failed();
  }

  /** The number of equal results at the end. */
  private int streak() {
    return (int) checked.reversed().stream().takeWhile(it -> it.failed() == fails()).count();
  }

  Optional<Point> lastFailure() {
    return checked.reversed().stream().filter(Point::failed).findFirst();
  }

  /** The build that began the present state; for a flaky test, its first recent failure. */
  Build since() {
    return state() == State.FLAKY
        ? recent().stream().filter(Point::failed).findFirst().orElseThrow().build
        : checked.get(checked.size() - streak()).build;
  }

  /** As in "3 of its last 10 builds". */
  String failures() {
    return recent().stream().filter(Point::failed).count()
        + " of its last "
        + recent().size()
        + " builds";
  }
}
