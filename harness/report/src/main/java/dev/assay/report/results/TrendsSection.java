package dev.assay.report.results;

import dev.assay.report.results.RunSummary.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The trend of each workload on each system, oldest to newest: one mark per run, whose height is
 * the throughput and whose shape is the verdict.
 */
record TrendsSection(RunsSection all) {
  static final int SHOWN = 30;
  private static final int STEP = 11;
  static final int HEIGHT = 46;
  private static final int MARGIN = 7;

  /** By workload, system and cluster, the oldest first. */
  Map<List<String>, List<RunSummary>> groups() {
    Map<List<String>, List<RunSummary>> groups =
        new TreeMap<>((a, b) -> String.join("\n", a).compareTo(String.join("\n", b)));
    for (RunSummary run : all.runs().reversed()) {
      if (run.standing().checked()) {
        RunSummary.Setup setup = run.setup();
        List<String> name = List.of(setup.workload(), setup.system(), setup.cluster());
        groups.computeIfAbsent(name, _ -> new ArrayList<>()).add(run);
      }
    }
    return groups;
  }

  static double median(List<RunSummary> runs) {
    return runs.stream().mapToDouble(RunSummary::okPerSecond).sorted().toArray()[runs.size() / 2];
  }

  static int width(int marks) {
    return 2 * MARGIN + (marks - 1) * STEP;
  }

  /** {@code shape} is the data of an SVG path. */
  record Mark(RunSummary run, String shape) {
    String title() {
      return "%s, %s, seed %d: %d ok/s"
          .formatted(
              run.standing().word(),
              RunsSection.began(run.setup().started()),
              run.setup().seed(),
              Math.round(run.okPerSecond()));
    }
  }

  /** The marks of a group's latest runs. */
  static List<Mark> marks(List<RunSummary> group) {
    List<RunSummary> shown = group.subList(Math.max(0, group.size() - SHOWN), group.size());
    double most = shown.stream().mapToDouble(RunSummary::okPerSecond).max().orElse(0);
    List<Mark> marks = new ArrayList<>();
    for (RunSummary run : shown) {
      double height = most == 0 ? 0 : run.okPerSecond() / most * (HEIGHT - 2 * MARGIN);
      double x = MARGIN + (double) marks.size() * STEP;
      marks.add(new Mark(run, shape(run.standing(), x, HEIGHT - MARGIN - height)));
    }
    return marks;
  }

  private static String shape(Standing standing, double x, double y) {
    String figure =
        switch (standing) {
          case INVALID -> "m-4 -4 l8 8 m0 -8 l-8 8";
          case UNKNOWN -> "m0 -5 l5 5 l-5 5 l-5 -5 Z";
          default -> "m-3.5 0 a3.5 3.5 0 1 0 7 0 a3.5 3.5 0 1 0 -7 0";
        };
    return String.format(Locale.ROOT, "M%.1f %.1f %s", x, y, figure);
  }
}
