package dev.assay.lab.explore;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.StartDate;
import dev.assay.engine.CrashState;
import dev.assay.engine.NoInputException;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.UsageException;
import dev.assay.lab.ResultFiles;
import dev.assay.report.suite.ExplorePage;
import dev.assay.report.suite.ExploreTable;
import dev.assay.report.suite.SuiteTable.Status;
import dev.assay.report.text.TerminalText;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The output folder of a search: journal, schedules, runs kept as evidence, and summaries. */
public final class ExploreFiles {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String JOURNAL = "trials.jsonl";
  private static final int FORMAT = 1;

  /** No further recording is kept once the disks' journals have this size in total. */
  static final long MOST_RECORDED_BYTES = 4L << 30;

  /** At most this many runs with an unknown verdict are kept for diagnosis. */
  private static final int MOST_UNKNOWN = 5;

  private final Path folder;
  private final Head head;
  private final String again;
  private final List<String> remarks;
  private final Set<String> kept = new TreeSet<>();
  private int unknown;
  private long recordedBytes;

  /**
   * The first line of the journal: only the same command can resume a search.
   *
   * @param virtualTime true if the search has moved to virtual time by itself; else null
   */
  private record Head(
      int format,
      long seed,
      String command,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean virtualTime) {
    /** Older journals never name this hosting or this date, and may omit this size. */
    private Head plain() {
      String plain =
          command
              .replaceAll(" --cluster process| --nodes 3(?!\\d)", "")
              .replace(" " + StartDate.OPTION + " " + StartDate.FIRST, "");
      return new Head(format, seed, plain, null);
    }
  }

  /** {@code command} repeats the search, without its seed and budget. */
  public ExploreFiles(Path folder, long seed, String command) {
    this(folder, seed, command, command, List.of());
  }

  /**
   * @param again {@code command} with the options that may change when the search is resumed
   * @param remarks sentences for the summaries
   */
  public ExploreFiles(Path folder, long seed, String command, String again, List<String> remarks) {
    this.again = again;
    this.remarks = remarks;
    this.folder = folder;
    this.head =
        new Head(FORMAT, seed, command.substring(PastedCommand.assay().length()).strip(), null);
  }

  /** The seed of the search in a folder. */
  public static long seed(Path folder) {
    return head(folder).seed();
  }

  /** The start date of the search in a folder, if it uses virtual time. */
  public static Instant startDate(Path folder) {
    Matcher date = Pattern.compile(StartDate.OPTION + " (\\S+)").matcher(head(folder).command());
    return date.find()
        ? NoInputException.unlessRead(folder.resolve(JOURNAL), () -> StartDate.parse(date.group(1)))
        : StartDate.FIRST;
  }

  /** Whether the search in a folder ran in namespaces. */
  public static boolean usedNamespaces(Path folder) {
    return head(folder).command().contains("--cluster " + StateSupport.CLUSTER);
  }

  /** Whether the search in a folder has moved to virtual time by itself. */
  public static boolean choseVirtualTime(Path folder) {
    return Boolean.TRUE.equals(head(folder).virtualTime());
  }

  private static Head head(Path folder) {
    Path file = folder.resolve(JOURNAL);
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      return parse(file, Objects.requireNonNullElse(lines.readLine(), ""), Head.class);
    } catch (IOException unreadable) {
      throw NoInputException.of(file, unreadable);
    }
  }

  private static <T> T parse(Path file, String line, Class<T> type) {
    String cannot = "cannot read " + file + ": the journal ";
    try {
      return Optional.ofNullable(JSON.readValue(line, type))
          .orElseThrow(() -> new NoInputException(cannot + "has an empty line", null));
    } catch (JacksonException damaged) {
      throw new NoInputException(cannot + "is corrupt; start a new search", damaged);
    }
  }

  /** Replays the journal's trials, or creates the journal. Removes a truncated last line. */
  void readJournal(boolean virtualTime, Consumer<Outcome> each) {
    Path file = folder.resolve(JOURNAL);
    if (!Files.exists(file)) {
      Head first = new Head(FORMAT, head.seed, head.command, virtualTime ? true : null);
      ResultFiles.write(file, JSON.writeValueAsString(first) + "\n");
      return;
    }
    byte[] bytes = NoInputException.unlessRead(file, () -> Files.readAllBytes(file));
    String text = new String(bytes, StandardCharsets.UTF_8);
    List<String> lines = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    Head earlier = parse(file, lines.isEmpty() ? "" : lines.getFirst(), Head.class);
    UsageException.refuse(
        !head.plain().equals(earlier.plain()),
        "--resume needs the same options as the original search in %s, which was: %s --seed %d"
            .formatted(folder, earlier.command(), earlier.seed()));
    lines.stream().skip(1).forEach(line -> each.accept(parse(file, line, Outcome.class)));
    ResultFiles.write(file, String.join("\n", lines) + "\n");
  }

  void append(Outcome outcome) {
    Path file = folder.resolve(JOURNAL);
    String line = JSON.writeValueAsString(outcome) + "\n";
    OutputException.unlessWritten(
        file, () -> Files.writeString(file, line, StandardOpenOption.APPEND));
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

  /** Holds its crash state, or the run of its diagnosis. */
  Path findingFolder(int finding) {
    return folder.resolve("finding-" + finding);
  }

  public Path page() {
    return folder.resolve("explore.html");
  }

  /** Deletes the run that has just ended, and earlier ones, unless they are evidence. */
  void prune(String run, Set<String> evidence, Status status) {
    if (!run.isEmpty() && (status != Status.UNKNOWN || ++unknown > MOST_UNKNOWN)) {
      kept.add(run);
    }
    for (String each : List.copyOf(kept)) {
      if (!evidence.contains(each) && kept.remove(each)) {
        OutputException.unlessWritten(
            folder.resolve(each), () -> RunFiles.delete(folder.resolve(each)));
      }
    }
  }

  private Path schedule(int finding) {
    return folder.resolve("finding-" + finding + ".schedule");
  }

  /** The command that runs a finding's schedule. */
  String again(Target target, int finding) {
    return RepeatCommand.system("run", target.place())
        .option("--bug", target.place().bug())
        .settings(target.place().settings())
        .option("--schedule", schedule(finding))
        .toString();
  }

  private List<String> notes(Target target, Sources sources) {
    List<String> notes = new ArrayList<>(sources.states.notes());
    sources.learning.note().ifPresent(notes::add);
    sources.deviations.note().ifPresent(notes::add);
    sources.gaps.note().ifPresent(notes::add);
    if (!hasRoom()) {
      notes.add(
          "The recordings have reached %d GiB, so no further ones were kept."
              .formatted(MOST_RECORDED_BYTES >> 30));
    }
    notes.addAll(target.limits());
    notes.addAll(remarks);
    return notes;
  }

  /** Rewrites the schedules, {@code explore.json}, the page and {@code junit.xml}. */
  ExploreTable write(
      Target target,
      List<ExploreTable.Finding> findings,
      Sources sources,
      List<ExploreTable.Trial> trials) {
    String command = again + " --seed " + head.seed();
    ExploreTable table =
        ExploreTable.of(
            target.place().system(),
            head.seed(),
            command,
            notes(target, sources),
            findings,
            sources.crashes.table(),
            sources.coverage.templates(),
            sources.coverage.roleSequences(),
            trials);
    for (ExploreTable.Finding each : findings) {
      String comment =
          "# %s\n# %s\n".formatted(TerminalText.line(each.name()), TerminalText.line(each.again()));
      ResultFiles.write(schedule(each.number()), comment + each.schedule());
    }
    ResultFiles.writeJson(folder.resolve("explore.json"), table);
    OutputException.unlessWritten(page(), () -> ExplorePage.write(table, page()));
    OutputException.unlessWritten(folder, () -> table.writeJUnit(folder.resolve("junit.xml")));
    return table;
  }
}
