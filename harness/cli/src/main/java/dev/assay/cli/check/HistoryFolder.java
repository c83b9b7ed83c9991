package dev.assay.cli.check;

import dev.assay.checker.history.Events;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import dev.assay.history.formats.HistoryFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of one Jepsen test, Maelstrom test or Assay run, and the settings that it records.
 *
 * @param history the history file
 * @param start its first entries
 * @param workload the workload of an Assay run
 * @param model the workload of a Maelstrom test, which {@code --model} accepts
 * @param consistency the consistency models that the test was configured with
 * @param independent whether Jepsen checked the history key by key
 */
record HistoryFolder(
    Path history,
    HistoryStart start,
    Optional<String> workload,
    Optional<String> model,
    List<String> consistency,
    boolean independent) {
  /** In order of preference: {@code history.txt} has no times, and may abbreviate values. */
  private static final List<String> HISTORIES =
      List.of("history.jsonl", "history.edn", "history.txt");

  /** Jepsen and Assay both name a test's folder by its start time. */
  private static final Pattern STARTED = Pattern.compile("\\d{8}T\\d{6}.*");

  /** Jepsen's log begins with the test map, whose top-level keys are indented by one column. */
  private static final String TOP_LEVEL = "(?m)^[ {]:";

  private static final Pattern NAME = Pattern.compile(TOP_LEVEL + "name\\s+\"([\\w-]+)\"");
  private static final Pattern CONSISTENCY =
      Pattern.compile(
          TOP_LEVEL
              + "(?:consistency-models\\s+(?:[\\[(]|#\\{)([^\\])}]*)"
              + "|expected-consistency-model\\s+(:[\\w.+-]+))");
  private static final int LOG_BYTES = 1 << 20;

  /**
   * Opens a test's folder, or the latest test below a folder of tests.
   *
   * @throws NoInputException if there is no history
   */
  static HistoryFolder open(Path folder) {
    try {
      return ofTest(historyIn(folder).isPresent() ? folder : latest(folder));
    } catch (IOException | UncheckedIOException unreadable) {
      throw NoInputException.of(folder, unreadable);
    }
  }

  /** Empty if the folder names no model. Throws {@link UsageException} if it names several. */
  Optional<String> onlyConsistency() {
    UsageException.refuse(
        consistency.size() > 1,
        "the test that recorded %s lists several models (%s); choose one with --consistency"
            .formatted(history, String.join(", ", consistency)));
    return consistency.stream().findFirst();
  }

  private static Optional<Path> historyIn(Path folder) {
    return HISTORIES.stream()
        .flatMap(name -> Stream.of(name, name + ".gz"))
        .map(folder::resolve)
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /** Archives often lose the link {@code latest}; then the names of the folders decide. */
  private static Path latest(Path folder) throws IOException {
    Path link = folder.resolve("latest");
    if (Files.isDirectory(link)) {
      return link;
    }
    // The trailing dot makes the walk enter a folder that is itself a symbolic link.
    try (Stream<Path> below = Files.walk(folder.resolve("."), 2)) {
      return below
          .filter(path -> STARTED.matcher(name(path)).matches() && Files.isDirectory(path))
          .max(Comparator.comparing(HistoryFolder::name))
          .map(path -> folder.resolve(folder.resolve(".").relativize(path)))
          .orElse(folder);
    }
  }

  private static HistoryFolder ofTest(Path folder) throws IOException {
    Path history = historyIn(folder).orElseThrow(() -> noHistory(folder));
    HistoryStart start = HistoryStart.of(history, HistoryFormat.AUTO);
    String log = logStart(folder.resolve("jepsen.log"));
    Matcher named = NAME.matcher(log);
    String test =
        named.find() ? named.group(1) : name(folder.toRealPath().resolve("..").normalize());
    return new HistoryFolder(
        history,
        start,
        start.ofRun("workload"),
        Optional.of(test).filter(name -> isMaelstrom(name, log, start)),
        start.ofRun(Events.CONSISTENCY).map(List::of).orElseGet(() -> consistency(log)),
        Files.isDirectory(folder.resolve("independent")));
  }

  /** Any Jepsen test may have such a name, so the log or else the operations must agree. */
  private static boolean isMaelstrom(String test, String log, HistoryStart start) {
    String model = CheckOptions.ofMaelstrom(test);
    return model != null
        && (log.isEmpty() ? start.models().contains(model) : log.contains("#object[maelstrom."));
  }

  private static List<String> consistency(String log) {
    Matcher found = CONSISTENCY.matcher(log);
    if (!found.find()) {
      return List.of();
    }
    String keywords = found.group(found.group(1) == null ? 2 : 1);
    return Stream.of(keywords.split("[\\s,:]+")).filter(word -> !word.isEmpty()).toList();
  }

  /** Empty if there is no log. */
  private static String logStart(Path log) throws IOException {
    if (!Files.isRegularFile(log)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(log)) {
      return new String(in.readNBytes(LOG_BYTES), StandardCharsets.UTF_8);
    }
  }

  private static NoInputException noHistory(Path folder) {
    String why =
        Files.exists(folder.resolve("test.jepsen"))
            ? "the folder has no history file, only Jepsen's binary test.jepsen, which Assay cannot"
                + " read; the test may have crashed or may still be running. If test.jepsen holds"
                + " a history, export the history in the test's REPL with"
                + " (jepsen.store/write-history! (jepsen.store/test \"%s\"))".formatted(folder)
            : "the folder has no history.edn, history.txt or history.jsonl; give the path of a"
                + " history file, or the folder of a finished test";
    return NoInputException.of(folder, new IOException(why));
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }
}
