package dev.assay.search;

import dev.assay.batch.ResultFiles;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.CrashState;
import dev.assay.engine.NoInputException;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.ScheduleComments;
import dev.assay.report.suite.ExplorePage;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.Status;
import dev.assay.report.text.TerminalText;
import dev.assay.search.crash.RecordedDisks;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.TrialSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The output folder of a search: journal, schedules, runs kept as evidence, and summaries. */
public final class ExploreFiles {

  /** No further recording is kept once the disks' journals have this size in total. */
  static final long MOST_RECORDED_BYTES = 4L << 30;

  /** At most this many runs with an unknown verdict are kept for diagnosis. */
  private static final int MOST_UNKNOWN = 5;

  private final Path folder;
  private final Journal journal;
  private final String again;
  private final String resume;
  private final List<String> remarks;
  private final Set<String> kept = new TreeSet<>();
  private int unknown;
  private long recordedBytes;

  /** {@code command} repeats the search, without its seed and budget. */
  public ExploreFiles(Path folder, long seed, String command) {
    this(
        folder,
        seed,
        command,
        command,
        command + " --resume " + PastedCommand.quoted("" + folder),
        List.of());
  }

  /**
   * @param again {@code command} with the options that may change when the search is resumed
   * @param resume the command that continues it, to which the user adds a budget
   * @param remarks sentences for the summaries
   */
  public ExploreFiles(
      Path folder, long seed, String command, String again, String resume, List<String> remarks) {
    this.again = again + " --seed " + seed;
    this.resume = resume + " --seed " + seed;
    this.remarks = new ArrayList<>(remarks);
    this.folder = folder;
    this.journal = new Journal(folder, seed, command);
  }

  Journal journal() {
    return journal;
  }

  /** The command that repeats the search. */
  String again() {
    return again;
  }

  /** The command that continues the search. */
  public String resume() {
    return resume;
  }

  /** What repeats a run on virtual time besides its trial and its seed. */
  ReplayOverrides variation(Outcome outcome) {
    Path file = new RunFiles(resolve(outcome.folder())).run();
    if (!outcome.isExact() || !Files.exists(file)) {
      return ReplayOverrides.NONE;
    }
    RunDescription run = NoInputException.unlessRead(file, () -> RunSpecJson.read(file));
    return ReplayOverrides.NONE.timeUpAt(ReplayOverrides.of(run.hosted()).timeUpNanos());
  }

  /** The seed with which a trial on virtual time repeats; empty on real time. */
  Optional<Long> exactSeed(Outcome outcome) {
    Path file = new RunFiles(resolve(outcome.folder())).run();
    Supplier<Optional<Long>> recorded =
        () ->
            Files.exists(file)
                ? Optional.of(
                    NoInputException.unlessRead(file, () -> RunSpecJson.read(file)).spec().seed())
                : Optional.empty();
    return outcome.isExact()
        ? Optional.ofNullable(outcome.job().trial().shape().seed()).or(recorded)
        : Optional.empty();
  }

  Path runs() {
    return folder.resolve("runs");
  }

  String link(Path run) {
    return folder.relativize(run).toString();
  }

  Path resolve(String link) {
    return folder.resolve(link);
  }

  /** Counts a run's journals against the bound. */
  void keepRecording(String run, List<String> nodes) {
    for (String node : nodes) {
      recordedBytes += RecordedDisks.journal(new RunFiles(resolve(run)), node).toFile().length();
    }
  }

  boolean hasRoom() {
    return recordedBytes < MOST_RECORDED_BYTES;
  }

  /** The folder of a finding's crash state, which is exported from its run at the first call. */
  CrashState state(int finding, String run, List<String> nodes) {
    Path to = findingFolder(finding);
    if (!Files.exists(to)) {
      OutputException.unlessWritten(
          to, () -> new CrashState(new RunFiles(resolve(run)).state()).export(to, nodes));
    }
    return new CrashState(to);
  }

  /** Holds its crash state, or its shrunk run. */
  Path findingFolder(int finding) {
    return folder.resolve("finding-" + finding);
  }

  public Path page() {
    return folder.resolve("explore.html");
  }

  /**
   * Deletes the run that has just ended, and earlier ones, unless they are evidence. The link to
   * the latest run points to one that remains, or is absent.
   */
  void prune(String run, Set<String> evidence, Status status) {
    if (!run.isEmpty() && (status != Status.UNKNOWN || ++unknown > MOST_UNKNOWN)) {
      kept.add(run);
    }
    List<String> doomed = kept.stream().filter(each -> !evidence.contains(each)).toList();
    if (resolve(run).startsWith(runs()) && !doomed.contains(run) && Files.exists(resolve(run))) {
      new RunFiles(resolve(run)).becomeLatest(runs());
    }
    OutputException.unlessWritten(runs(), () -> delete(doomed));
    doomed.forEach(kept::remove);
  }

  private void delete(List<String> doomed) throws IOException {
    Path latest = runs().resolve(RunFiles.LATEST);
    if (Files.isSymbolicLink(latest)
        && (Files.notExists(latest)
            || doomed.contains(link(runs().resolve(Files.readSymbolicLink(latest)))))) {
      Files.delete(latest);
    }
    for (String each : doomed) {
      if (Files.exists(resolve(each))) {
        RunFiles.delete(resolve(each));
      }
    }
  }

  /** The first name {@code PREFIX-N} that no file with this ending has. */
  String unusedName(String prefix, String ending) {
    int number = 1;
    while (Files.exists(folder.resolve(prefix + "-" + number + ending))) {
      number++;
    }
    return prefix + "-" + number;
  }

  /** Writes a trial to {@code NAME.schedule}, and returns the command that runs it. */
  String runOf(String name, TrialSchedule trial, long seed) {
    Path file = folder.resolve(name + ".schedule");
    ResultFiles.write(file, ScheduleComments.added(trial.text()));
    return runOf(trial.target(), file).option("--seed", seed).toString();
  }

  private static PastedCommand runOf(Target target, Path schedule) {
    return RepeatCommand.system("run", target.place())
        .option("--bug", target.place().bug())
        .settings(target.place().settings())
        .option("--schedule", schedule);
  }

  private Path schedule(int finding) {
    return folder.resolve("finding-" + finding + ".schedule");
  }

  /** The command that runs a finding's schedule. */
  String again(Target target, int finding) {
    return runOf(target, schedule(finding)).toString();
  }

  void remark(String sentence) {
    remarks.add(sentence);
  }

  /** Deletes the trials of a search without findings, so that another can begin here. */
  public void clear() {
    journal.delete();
    if (Files.exists(runs())) {
      OutputException.unlessWritten(runs(), () -> RunFiles.empty(runs()));
    }
  }

  /** Sentences for the summaries. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (!hasRoom()) {
      notes.add(
          "The recordings have reached %d GiB, so no further ones were kept."
              .formatted(MOST_RECORDED_BYTES >> 30));
    }

    notes.addAll(remarks);
    return notes;
  }

  /** Rewrites the schedules, {@code explore.json}, the page and {@code junit.xml}. */
  void write(SearchSummary table) {
    for (SearchSummary.Finding each : table.everyFinding()) {
      String comment =
          "# %s\n# %s\n".formatted(TerminalText.line(each.name()), TerminalText.line(each.again()));
      ResultFiles.write(schedule(each.number()), comment + each.schedule());
    }
    ResultFiles.writeJson(folder.resolve("explore.json"), table);
    OutputException.unlessWritten(page(), () -> ExplorePage.write(table, page()));
    OutputException.unlessWritten(
        folder, () -> table.list().writeJUnit(folder.resolve("junit.xml")));
  }
}
