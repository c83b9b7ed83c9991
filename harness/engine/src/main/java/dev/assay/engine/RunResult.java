package dev.assay.engine;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.JudgementJson;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.checker.run.LeftOutFaults;
import dev.assay.checker.run.StretchPace;
import dev.assay.checker.situation.OutageRow;
import dev.assay.checker.situation.RunSample;
import dev.assay.checker.verdict.FailureDot;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StillBroken;
import dev.assay.core.run.TimeRange;
import dev.assay.nemesis.FaultKinds;
import dev.assay.report.JUnitXml;
import dev.assay.report.ReportWriter;
import dev.assay.report.RunMarkdown;
import dev.assay.report.TraceWriter;
import dev.assay.report.history.NodeMessage;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.TimedLog;
import dev.assay.report.text.Untested;
import java.io.IOException;
import java.nio.file.Files;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A checked run, with its result and its files.
 *
 * @param seeded whether the fault plan is the one drawn from the seed
 * @param rerun as in {@link TestDefinition}
 */
public record RunResult(
    RunDescription description,
    Backend hosting,
    boolean seeded,
    String rerun,
    RunFiles files,
    Judgement judgement,
    long millis,
    Optional<StretchPace> pace,
    RunSample sample) {
  /** Starts the reason for a fault kind that did not fit into the run. Stored in run.json. */
  public static final String NO_TIME = "no time for it in ";

  /** The characters that are left after a label on a terminal's line. */
  private static final int LINE = 100;

  /** A run without stretches or situations. */
  public RunResult(
      RunDescription description,
      Backend hosting,
      boolean seeded,
      String rerun,
      RunFiles files,
      Judgement judgement,
      long millis) {
    this(
        description,
        hosting,
        seeded,
        rerun,
        files,
        judgement,
        millis,
        Optional.empty(),
        RunSample.NONE);
  }

  /** The same run, with the pace and the situations that its history shows. */
  public RunResult having(List<Entry> history) {
    var measured = StretchPace.of(history);
    RunSample reached = RunSample.of(history);
    return new RunResult(
        description, hosting, seeded, rerun, files, judgement, millis, measured, reached);
  }

  /** The same run, whose files have moved. */
  public RunResult in(RunFiles moved) {
    return new RunResult(
        description, hosting, seeded, rerun, moved, judgement, millis, pace, sample);
  }

  public RunSpec spec() {
    return description.spec();
  }

  public List<OutageRow> outages() {
    return OutageRow.of(sample.outages());
  }

  public Untested untested() {
    return Untested.of(judgement.verdict(), judgement.guarantees(), sample);
  }

  /** The fault kinds of the named groups that could not be used, with reasons. */
  public Map<String, String> unavailable() {
    Map<String, String> kinds = new TreeMap<>(description.unavailable());
    kinds.putAll(LeftOutFaults.in(judgement.guarantees()));
    for (String kind : spec().faultPolicy().swarm()) {
      if (judgement.faults().stream().noneMatch(tally -> tally.kind().equals(kind))) {
        kinds.put(kind, NO_TIME + "the stretches; another seed selects other fault kinds");
      }
    }
    return kinds;
  }

  /** The unavailable fault kinds, one line per reason. Kinds that did not fit are only counted. */
  public List<String> leftOut() {
    SortedMap<String, String> impossible = new TreeMap<>(unavailable());
    impossible.values().removeIf(why -> why.startsWith(NO_TIME));
    List<String> lines = new ArrayList<>(FaultKinds.lines(impossible));
    int late = unavailable().size() - impossible.size();
    if (late > 0) {
      lines.add(
          "%d fault %s that did not fit into %s (see the report); another seed selects others"
              .formatted(
                  late, late == 1 ? "kind" : "kinds", TimeRange.text(spec().timeLimitMillis())));
    }
    return lines;
  }

  /** Writes verdict.json, report.html, summary.md, junit.xml, trace.json and any failure.dot. */
  public void write(List<Entry> history) {
    write(history, faithfulCommand());
  }

  /** The same, with another command for repeating the run. */
  public void write(List<Entry> history, String command) {
    ReportInput input = input(history, command);
    try {
      Files.writeString(
          files.verdict(), JudgementJson.toLine(judgement, unavailable(), outages()) + "\n");
      Files.writeString(files.summary(), RunMarkdown.of(input));
      JUnitXml.write(input, description.started(), files.junit());
      TraceWriter.write(input, files.trace());
      // A run that is checked again may no longer fail.
      Files.deleteIfExists(files.failure());
      if (!judgement.graph().isEmpty()) {
        Files.writeString(files.failure(), FailureDot.of(judgement.graph()));
      }
      // Written last, since it links to the others.
      ReportWriter.write(input, files.report());
    } catch (IOException full) {
      throw OutputException.cannotWrite(files.folder(), full);
    }
  }

  /** Rewrites junit.xml, so that it fails no more than the command does. */
  public void writeWaived(List<Entry> history, List<String> reasons) {
    ReportInput input = input(history, repeatCommand());
    OutputException.unlessWritten(
        files.junit(), () -> JUnitXml.write(input, description.started(), reasons, files.junit()));
  }

  private ReportInput input(List<Entry> history, String command) {
    return new ReportInput(
        spec(),
        history,
        judgement.verdict(),
        judgement.reason(),
        judgement.guarantees(),
        command,
        versions(description.versions()),
        unavailable(),
        logs(),
        messages(),
        judgement.outageWarning(),
        stillBroken());
  }

  /** The evidence of the first violation that has any; empty if there is none. */
  public static List<Entry> evidence(Judgement judgement) {
    return ReportOrder.violations(judgement.guarantees()).stream()
        .map(Guarantee::evidence)
        .filter(lines -> !lines.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Whether a heal failed on a running cluster, so that no further run may inject faults there. */
  public boolean healFailed() {
    return !spec().own().endpoints().isEmpty()
        && (!stillBroken().isEmpty()
            || judgement.guarantees().stream()
                .anyMatch(each -> each.details().containsKey(Events.HEAL_FAILED)));
  }

  /** The faults that the run left in a running cluster. */
  public List<StillBroken> stillBroken() {
    return NoInputException.unlessRead(
        files.stillBroken(), () -> StillBroken.read(files.stillBroken()));
  }

  private List<NodeMessage> messages() {
    try {
      return NodeMessage.read(files.messages());
    } catch (IOException broken) {
      throw new NoInputException(
          broken.getMessage() + "; delete the file to get a report without messages", broken);
    }
  }

  /** The versions that the run recorded, plus the checking version of Assay if it differs. */
  public static Map<String, String> versions(Map<String, String> ran) {
    Map<String, String> versions = new TreeMap<>(ran);
    if (!Versions.assay().equals(ran.get("assay"))
        || !Versions.commit().equals(ran.get(Versions.COMMIT))) {
      versions.put(ReportInput.JUDGE, Versions.build());
    }
    return versions;
  }

  private List<TimedLog> logs() {
    try {
      return TimedLog.all(files, Instant.parse(description.started()));
    } catch (DateTimeException unreadable) {
      return List.of();
    }
  }

  /**
   * The command that replays the run, if {@link #repeatCommand} may not. A seed determines neither
   * the faults' timing in a failure on real time, nor the nodes' environment on virtual time.
   */
  public Optional<String> replayCommand() {
    boolean differs =
        hosting.supports(Backend.Feature.EXACT_REPLAY)
            ? hosting.supports(Backend.Feature.RECORDED_ENVIRONMENT)
            : judgement.verdict() == Verdict.INVALID;
    return differs && rerun.isEmpty() && seeded ? Optional.of(fromCommand()) : Optional.empty();
  }

  /** The command for the pages: on virtual time, the one that gives the same history. */
  public String faithfulCommand() {
    return replayCommand()
        .filter(_ -> hosting.supports(Backend.Feature.RECORDED_ENVIRONMENT))
        .orElseGet(this::repeatCommand);
  }

  /**
   * The command that repeats the run, or its replay if that command does not fit on a line. An
   * inexact replay has a fixed schedule, and so may pass where the run had no verdict.
   */
  public String shortCommand() {
    String usual = faithfulCommand();
    boolean replays =
        rerun.isEmpty()
            && (judgement.verdict() != Verdict.UNKNOWN
                || hosting.supports(Backend.Feature.EXACT_REPLAY));
    return replays && usual.length() > Math.max(LINE, fromCommand().length())
        ? fromCommand()
        : usual;
  }

  /** The command that repeats the run from its folder. */
  public String fromCommand() {
    return PastedCommand.of("run", "--replay", files.folder().toString());
  }

  /** The command that repeats the run. */
  public String repeatCommand() {
    if (!rerun.isEmpty()) {
      return rerun + spec().seed();
    }
    return !seeded ? fromCommand() : RepeatCommand.of(spec(), description.faultWords());
  }

  /** The run as {@code --json} prints it. Fields may be added, never renamed. */
  public Map<String, Object> json() {
    record Checked(String name, String verdict, String anomaly, String reason) {}
    record Faults(int asked, int proven, List<String> kinds) {}
    Map<String, Object> json = JudgementJson.toMap(judgement, unavailable());
    json.keySet().retainAll(Set.of("verdict", "reason", "operations", "leaders", "gaps"));
    List<Checked> checked =
        judgement.guarantees().stream()
            .map(it -> new Checked(it.name(), it.verdict().word(), it.anomaly(), it.reason()))
            .toList();
    json.put("guarantees", checked);
    json.put("untested", untested());
    json.put("outages", JudgementJson.outages(outages()));
    json.put("seed", spec().seed());
    json.put(
        "faults",
        new Faults(judgement.faultsBegun(), judgement.faultsProven(), judgement.kindsProven()));
    pace.ifPresent(measured -> json.put("pace", measured));
    json.put("run", files.folder().toString());
    json.put("millis", millis);
    return json;
  }
}
