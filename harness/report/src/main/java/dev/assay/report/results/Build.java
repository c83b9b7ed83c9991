package dev.assay.report.results;

import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.suite.Status;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One execution of a suite or of a search, as the index and {@code compare} show it.
 *
 * @param began an ISO 8601 instant
 * @param subject what it tested; builds of one subject have a common history
 * @param commit of the tested project, if a CI job has named it; else empty
 * @param about its size, in a few words
 * @param reason of its verdict; while it runs, its progress
 * @param results a suite's runs, or a search's findings
 */
public record Build(
    Kind kind,
    Path folder,
    Standing standing,
    String began,
    String subject,
    String commit,
    String about,
    String reason,
    List<Result> results) {
  /** The file in which a running suite or search keeps one line on its progress. */
  public static final String PROGRESS = "progress.txt";

  /** Each is the prefix of its folders, and the name of its JSON file and its page. */
  public enum Kind {
    SUITE,
    EXPLORE,
    HUNT;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A run of a suite, or a finding of a search.
   *
   * @param test a workload with its faults, or a finding's name; the same in every build
   * @param headline of its violation; else empty
   * @param cause the same for failures that one bug is likely to cause
   * @param page its link from the results folder; empty if it was not kept
   */
  public record Result(String test, Status status, String headline, String cause, String page) {}

  /** Its link from the results folder; empty until it has a page. */
  public String page() {
    return standing.checked() || !results.isEmpty() || !about.isEmpty()
        ? folder.getFileName() + "/" + kind.word() + ".html"
        : "";
  }

  /** The worst result of a test, which may have run with several seeds. */
  Optional<Result> result(String test) {
    return results.stream()
        .filter(each -> each.test.equals(test))
        .min(Comparator.comparing(Result::status));
  }

  /** Without a named commit, a build stands alone. */
  boolean isOfSameCommit(Build other) {
    return commit.isEmpty() ? folder.equals(other.folder) : commit.equals(other.commit);
  }

  /** Its time to the minute, and its commit. */
  String name() {
    String time = RunsSection.began(began).replaceFirst(":\\d\\d$", "");
    return commit.isEmpty()
        ? time
        : time + ", commit " + commit.substring(0, Math.min(8, commit.length()));
  }
}
