package dev.assay.report.results;

import dev.assay.report.history.PlainWords;
import dev.assay.report.page.Page;
import dev.assay.report.results.Build.Kind;
import dev.assay.report.results.Build.Result;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.Symptom;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a {@link Build} from its folder. The records have the fields of each file that it needs.
 */
final class BuildFiles {
  private static final Pattern TIME =
      Pattern.compile("\\w+-(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)Z-.*");

  /** Ends the names of a test's further runs. */
  private static final Pattern REPETITION = Pattern.compile("( #\\d+|, failed with seed -?\\d+)$");

  private static final Pattern FAULTS = Pattern.compile(" --faults (\\S+)");
  private static final Pattern LAST_TWO_NAMES = Pattern.compile("[^/.][^/]*/[^/.][^/]*$");

  private static final int LONGEST_PROGRESS = 1_000;

  private BuildFiles() {}

  /** By the folder's files, or by its name if it has none yet. */
  static Optional<Kind> kind(Path folder) {
    String name = String.valueOf(folder.getFileName());
    return Stream.of(Kind.values())
        .filter(kind ->
            exists(json(folder, kind))
                || (name.startsWith(kind.word() + "-") && TIME.matcher(name).matches()))
        .findFirst();
  }

  private static Path json(Path folder, Kind kind) {
    return folder.resolve(kind.word() + ".json");
  }

  private static boolean exists(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }

  /** Throws if its file is malformed. */
  static Build read(Path folder, Kind kind, boolean running) throws IOException {
    if (!exists(json(folder, kind))) {
      return running
          ? empty(folder, kind, Standing.RUNNING, progress(folder))
          : empty(folder, kind, Standing.OPEN, "");
    }
    return switch (kind) {
      case SUITE -> suite(folder, RunSummary.parse(json(folder, kind), SuiteFile.class));
      case EXPLORE ->
          search(folder, RunSummary.parse(json(folder, kind), SearchFile.class), running);
      case HUNT -> hunt(folder, RunSummary.parse(json(folder, kind), HuntFile.class));
    };
  }

  private static String progress(Path folder) {
    Path file = folder.resolve(Build.PROGRESS);
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      return new String(in.readNBytes(LONGEST_PROGRESS), StandardCharsets.UTF_8).strip();
    } catch (IOException notYet) {
      return "";
    }
  }

  static Build empty(Path folder, Kind kind, Standing standing, String reason) {
    return new Build(kind, folder, standing, began(folder), "", "", "", reason, List.of());
  }

  private static String began(Path folder) {
    Matcher time = TIME.matcher(String.valueOf(folder.getFileName()));
    return time.matches() ? time.replaceFirst("$1-$2-$3T$4:$5:$6Z") : "";
  }

  record SuiteFile(
      String verdict,
      String reason,
      String began,
      String profile,
      String cluster,
      String commit,
      List<Named> systems,
      List<SuiteRun> runs) {}

  record Named(String name) {}

  record SuiteRun(
      String name,
      String workload,
      String system,
      String status,
      String reason,
      String again,
      String run,
      List<Checked> guarantees) {}

  record Checked(String name, String verdict, String anomaly, String reason) {}

  private static Build suite(Path folder, SuiteFile json) {
    String systems = json.systems.stream().map(Named::name).collect(Collectors.joining(", "));
    List<Result> results = json.runs.stream().map(run -> result(folder, run)).toList();
    long done =
        results.stream()
            .filter(it -> it.status() != Status.NOT_RUN && it.status() != Status.LEFT_OUT)
            .count();
    return new Build(
        Kind.SUITE,
        folder,
        Standing.of(json.verdict),
        json.began,
        "%s, cluster %s, %s profile".formatted(systems, json.cluster, json.profile),
        json.commit,
        Wording.count(done, "run")
            + (done == results.size() ? "" : " of the " + results.size() + " planned"),
        json.reason,
        results);
  }

  private static Result result(Path suite, SuiteRun run) {
    Optional<Checked> violation =
        run.guarantees.stream()
            .filter(each -> each.verdict.equals("invalid"))
            .max((one, other) ->
                Boolean.compare(one.reason.equals(run.reason), other.reason.equals(run.reason)));
    // The file has the run's path as it was then, but the results may have moved since.
    Matcher folder = LAST_TWO_NAMES.matcher(run.run);
    return new Result(
        test(run),
        status(run.status),
        violation.map(it -> PlainWords.of(it.name, it.anomaly)).orElse(""),
        violation.map(it -> PlainWords.ofCause(it.name, it.anomaly)).orElse(""),
        folder.find() ? kept(suite, folder.group() + "/report.html") : "");
  }

  /** Suites up to release 1.1 did not name their runs. */
  private static String test(SuiteRun run) {
    if (!run.name.isEmpty()) {
      return REPETITION.matcher(run.name).replaceFirst("");
    }
    Matcher option = FAULTS.matcher(run.again);
    String faults = option.find() ? option.group(1).replace(",", ", ") : "mixed";
    return run.workload
        + " on "
        + run.system
        + ", "
        + (faults.equals("none") ? "no faults" : faults);
  }

  private static Status status(String word) {
    String name = word.toUpperCase(Locale.ROOT).replace('-', '_');
    return Stream.of(Status.values())
        .filter(it -> it.name().equals(name))
        .findAny()
        .orElse(Status.ERROR);
  }

  private static String kept(Path build, String page) {
    return !page.contains("\0") && exists(build.resolveSibling(page)) ? Page.link(page) : "";
  }

  record SearchFile(
      String system, String verdict, String reason, List<Finding> findings, List<Trial> trials) {}

  record Finding(
      int number, String name, String status, String foundBy, Optional<Symptom> symptom) {}

  record Trial(long endMillis) {}

  private static Build search(Path folder, SearchFile json, boolean running) {
    long millis = json.trials.isEmpty() ? 0 : json.trials.getLast().endMillis;
    return new Build(
        Kind.EXPLORE,
        folder,
        running ? Standing.RUNNING : Standing.of(json.verdict),
        began(folder),
        json.system,
        "",
        Wording.count(json.trials.size(), "trial")
            + (millis == 0 ? "" : " in " + Wording.lasting(millis * 1_000_000)),
        running ? progress(folder) : json.reason,
        json.findings.stream().map(each -> result(folder, each, json.findings)).toList());
  }

  private static Result result(Path search, Finding finding, List<Finding> all) {
    List<Symptom> others =
        all.stream()
            .filter(each -> each.name.equals(finding.name) && each.number != finding.number)
            .flatMap(each -> each.symptom.stream())
            .toList();
    String headline = PlainWords.ofFinding(finding.name);
    return new Result(
        finding.name,
        status(finding.status),
        headline + finding.symptom.map(it -> it.distinction(others, finding.foundBy)).orElse(""),
        headline,
        Page.link(search.getFileName() + "/explore.html") + "#finding-" + finding.number);
  }

  record HuntFile(String verdict, String began, String cluster, long runs, List<Bug> entries) {}

  record Bug(String kind, boolean equivalent, boolean caught) {}

  private static Build hunt(Path folder, HuntFile json) {
    List<Bug> bugs =
        json.entries.stream().filter(it -> it.kind.equals("bug") && !it.equivalent).toList();
    List<Bug> controls = json.entries.stream().filter(it -> it.kind.equals("benign")).toList();
    return new Build(
        Kind.HUNT,
        folder,
        Standing.of(json.verdict),
        json.began,
        "cluster " + json.cluster,
        "",
        Wording.count(json.runs, "run"),
        caught(bugs, "bug") + " caught, " + caught(controls, "negative control") + " flagged",
        List.of());
  }

  private static String caught(List<Bug> entries, String thing) {
    return entries.stream().filter(Bug::caught).count()
        + " of "
        + Wording.count(entries.size(), thing);
  }
}
