package dev.assay.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.assay.batch.ResultFiles;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.FolderLock;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.StartDate;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.StateSupport;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The file {@code trials.jsonl}: a head, and then one line for each finished trial. */
public final class Journal {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final String FILE = "trials.jsonl";
  private static final int FORMAT = 1;

  private final Path folder;
  private final long seed;
  private final String command;

  /**
   * The first line: only the same command can resume a search.
   *
   * @param virtualTime true if the search has moved to virtual time by itself; else null
   * @param slowStart true if its nodes start slowly there; else null
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Head(
      int format,
      long seed,
      String command,
      @Nullable Boolean virtualTime,
      @Nullable Boolean slowStart) {
    /** The head of the search in a folder. */
    public static Head in(Path folder) {
      Path file = folder.resolve(FILE);
      try (BufferedReader lines = Files.newBufferedReader(file)) {
        return parse(file, Objects.requireNonNullElse(lines.readLine(), ""), Head.class);
      } catch (IOException unreadable) {
        throw NoInputException.of(file, unreadable);
      }
    }

    public boolean choseVirtualTime() {
      return Boolean.TRUE.equals(virtualTime);
    }

    public boolean usedNamespaces() {
      return command.contains("--cluster " + StateSupport.CLUSTER);
    }

    /** Older journals never name this hosting or this date, and may omit this size. */
    private String plainCommand() {
      return command
          .replaceAll(" --cluster process| --nodes 3(?!\\d)", "")
          .replace(" " + StartDate.OPTION + " " + StartDate.FIRST, "");
    }
  }

  /** {@code command} repeats the search, without its seed and budget. */
  Journal(Path folder, long seed, String command) {
    this.folder = folder;
    this.seed = seed;
    this.command = command.substring(PastedCommand.assay().length()).strip();
  }

  /** Reserves the folder of a search, or throws {@link EnvironmentException} if one runs there. */
  public static FolderLock lock(Path folder) throws EnvironmentException {
    Optional<FolderLock> lock;
    try {
      lock = FolderLock.tryLock(folder, FILE);
    } catch (IOException unwritable) {
      throw OutputException.cannotWrite(folder, unwritable);
    }
    return lock.orElseThrow(() ->
        new EnvironmentException(
            "a search is still running in %s: wait for its end, or stop it, before you resume it"
                .formatted(folder)));
  }

  /** The start date of the search in a folder, if it uses virtual time. */
  public static Instant startDate(Path folder) {
    Matcher date = Pattern.compile(StartDate.OPTION + " (\\S+)").matcher(Head.in(folder).command());
    return date.find()
        ? NoInputException.unlessRead(folder.resolve(FILE), () -> StartDate.parse(date.group(1)))
        : StartDate.FIRST;
  }

  private static <T> T parse(Path file, String line, Class<T> type) {
    String cannot = "cannot read " + file + ": the journal ";
    try {
      if (!(JSON.readTree(line) instanceof ObjectNode fields)) {
        throw new NoInputException(cannot + "has an empty line", null);
      }
      return JSON.treeToValue(upgraded(fields), type);
    } catch (JacksonException damaged) {
      throw new NoInputException(cannot + "is corrupt; start a new search", damaged);
    }
  }

  /**
   * Older journals have a shrunk trial among the feedback, with its seed beside it, and name most
   * doubts only in a trial's reason.
   */
  private static JsonNode upgraded(ObjectNode line) {
    if (line.at("/seen/trace/shrunk") instanceof ObjectNode shrunk
        && shrunk.get("script") instanceof ObjectNode script) {
      script.set("seed", shrunk.get("seed"));
      line.set("shrunk", shrunk);
    }
    if (line.path("status").asString().equals("UNKNOWN")
        && line.path("cause").asString().isEmpty()) {
      String reason = line.path("reason").asString();
      if (reason.contains("A gap of --cluster virtual could explain that: ")) {
        line.put("cause", Outcome.Doubt.GAP.mark());
      } else if (reason.contains("Link faults cannot be proven to take effect: ")) {
        line.put("cause", Outcome.Doubt.UNUSED_LINKS.mark());
      }
    }
    return line;
  }

  /** Replays the trials, or creates the journal. Removes a truncated last line. */
  void read(Hostings hostings, Consumer<Outcome> each) {
    Path file = folder.resolve(FILE);
    Head head =
        new Head(
            FORMAT,
            seed,
            command,
            hostings.areTwo() ? true : null,
            hostings.startSlowly() ? true : null);
    if (!Files.exists(file)) {
      ResultFiles.write(file, JSON.writeValueAsString(head) + "\n");
      return;
    }
    byte[] bytes = NoInputException.unlessRead(file, () -> Files.readAllBytes(file));
    String text = new String(bytes, StandardCharsets.UTF_8);
    List<String> lines = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    Head earlier = parse(file, lines.isEmpty() ? "" : lines.getFirst(), Head.class);
    UsageException.refuse(
        earlier.format != FORMAT
            || earlier.seed != seed
            || !earlier.plainCommand().equals(head.plainCommand()),
        "--resume needs the same options as the original search in %s, which was: %s --seed %d"
            .formatted(folder, earlier.command, earlier.seed));
    lines.stream().skip(1).forEach(line -> each.accept(parse(file, line, Outcome.class)));
    ResultFiles.write(file, String.join("\n", lines) + "\n");
  }

  void delete() {
    Path file = folder.resolve(FILE);
    OutputException.unlessWritten(file, () -> Files.delete(file));
  }

  void append(Outcome outcome) {
    Path file = folder.resolve(FILE);
    String line = JSON.writeValueAsString(outcome) + "\n";
    OutputException.unlessWritten(
        file, () -> Files.writeString(file, line, StandardOpenOption.APPEND));
  }
}
