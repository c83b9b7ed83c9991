package dev.assay.report.results;

import dev.assay.report.results.Build.Result;
import dev.assay.report.suite.Status;
import java.util.List;

/** A list of suites or searches, newest first. A search is listed with its findings. */
record BuildList(List<Build> builds) {
  /** A finding is new unless one of this many earlier searches of the system had it. */
  private static final int REMEMBERED = 10;

  /** Whether the searches before the one at this index had its finding too. */
  String history(int index, Result finding) {
    List<Build> earlier =
        builds.stream()
            .skip(index + 1L)
            .filter(it -> it.subject().equals(builds.get(index).subject()))
            .limit(REMEMBERED)
            .toList();
    long seen = earlier.stream().filter(it -> it.result(finding.test()).isPresent()).count();
    String status = finding.status() == Status.INVALID ? "" : " " + finding.status().word() + ";";
    String history =
        seen == 0
            ? " new"
            : " also found by %d of the %s before"
                .formatted(seen, earlier.size() == 1 ? "1 search" : earlier.size() + " searches");
    return status + history;
  }
}
