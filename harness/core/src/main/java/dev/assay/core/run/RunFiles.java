package dev.assay.core.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The files of a run, in {@code <workload>-<faults>-<system>/<UTC time>-<seed>} under the results
 * folder.
 */
public record RunFiles(Path folder) {
  /** The folder of a node for the keys that Assay generates. It is deleted when the run ends. */
  public static final String CREDENTIALS = "assay-credentials";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Longer words are truncated, since file names are limited in length. */
  private static final int LONGEST_WORD = 60;

  /** The maximum number of runs of one kind and seed that may start in the same second. */
  private static final int MOST_TWINS = 1_000;

  /** The link to the latest run in a results folder. */
  public static final String LATEST = "latest";

  /** More than the space that may remain on a full disk between the blocks of growing files. */
  private static final int PROBE_BYTES = 1 << 20;

  /**
   * Creates a unique folder for a new run under {@code results} (created if absent) and makes it
   * the latest. {@code faultWords} are the faults as the user named them.
   *
   * @throws OutputException if the folder cannot be created
   */
  public static RunFiles create(
      Path results, RunSpec spec, List<String> faultWords, Instant started) {
    RunFiles files = createUnlinked(results, spec, faultWords, started);
    files.becomeLatest(results);
    return files;
  }

  /** Like {@link #create}, for a run that may be deleted again, and so is not the latest. */
  public static RunFiles createUnlinked(
      Path results, RunSpec spec, List<String> faultWords, Instant started) {
    Path parent = results.resolve(kind(spec, faultWords));
    String name = TIME.format(started) + "-" + spec.seed();
    try {
      Path folder;
      try {
        folder = createUnique(Files.createDirectories(parent), name);
      } catch (NoSuchFileException _) {
        // Another command has just pruned the last run of this kind, and with it the parent.
        folder = createUnique(Files.createDirectories(parent), name);
      }
      RunFiles files = new RunFiles(folder);
      Files.createDirectory(files.nodes());
      return files;
    } catch (IOException e) {
      throw OutputException.cannotWrite(results, e);
    }
  }

  /** Moves the run to the folder for runs with these faults, unless it is there. */
  public RunFiles namedAfter(RunSpec spec, List<String> faultWords) throws IOException {
    Path own = folder.resolveSibling("");
    Path parent = own.resolveSibling(kind(spec, faultWords));
    if (parent.equals(own)) {
      return this;
    }
    Path moved = createUnique(Files.createDirectories(parent), "" + folder.getFileName());
    return new RunFiles(Files.move(folder, moved, StandardCopyOption.REPLACE_EXISTING));
  }

  private static String kind(RunSpec spec, List<String> faultWords) {
    // Default runs add the actions to their faults, and scripts rely on their folder's name.
    String faults =
        faultWords.isEmpty() ? "none" : String.join("+", faultWords).replaceFirst("\\+action$", "");
    return word(spec.workload()) + "-" + word(faults) + "-" + word(spec.system());
  }

  private static String word(String text) {
    String plain = text.replaceAll("[^A-Za-z0-9+,._-]", "_");
    String cut = plain.substring(0, Math.min(LONGEST_WORD, plain.length()));
    return cut.isEmpty() || cut.startsWith(".") ? "_" + cut : cut;
  }

  /** Deletes a folder recursively, without following symbolic links. */
  public static void delete(Path folder) throws IOException {
    empty(folder);
    Files.delete(folder);
  }

  /** Deletes the contents of a folder, but not the folder itself. */
  public static void empty(Path folder) throws IOException {
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path each : tree.skip(1).sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Creates a folder of this name or, if that exists, of this name with a number. */
  public static Path createUnique(Path parent, String name) throws IOException {
    for (int twin = 1; twin <= MOST_TWINS; twin++) {
      Path folder = parent.resolve(twin == 1 ? name : name + "-" + twin);
      try {
        return Files.createDirectory(folder);
      } catch (FileAlreadyExistsException e) {
        // Another run has the same second and seed; try the next name.
      }
    }
    throw new FileAlreadyExistsException(parent.resolve(name).toString());
  }

  /**
   * Points the latest link in {@code results} to this run, or throws {@code OutputException}.
   * Pruning then spares the run until this command ends.
   */
  public void becomeLatest(Path results) {
    FolderLock.keep(this);
    OutputException.unlessWritten(results, () -> pointLatestTo(results, folder));
  }

  /** Replaces the link atomically, so that it always points to a run. */
  private static void pointLatestTo(Path results, Path folder) throws IOException {
    Path fresh =
        results.resolve(
            "." + LATEST + "-" + results.relativize(folder).toString().replace('/', '-'));
    Files.deleteIfExists(fresh);
    Files.createSymbolicLink(fresh, results.relativize(folder));
    try {
      Files.move(fresh, results.resolve(LATEST), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      Files.deleteIfExists(fresh);
      throw e;
    }
  }

  /**
   * Throws {@code OutputException} unless the folder exists and accepts files. If the run cannot
   * write there, neither can its nodes, and no verdict should blame them for that.
   */
  public void requireWritable() {
    Path probe = folder.resolve(".writable");
    byte[] bytes = new byte[PROBE_BYTES];
    Arrays.fill(bytes, (byte) '.');
    try {
      try {
        Files.write(probe, bytes);
      } finally {
        Files.deleteIfExists(probe);
      }
    } catch (IOException e) {
      throw OutputException.cannotWrite(probe, e);
    }
  }

  public Path history() {
    return folder.resolve("history.jsonl");
  }

  public Path run() {
    return folder.resolve("run.json");
  }

  public Path verdict() {
    return folder.resolve("verdict.json");
  }

  public Path report() {
    return folder.resolve("report.html");
  }

  public Path junit() {
    return folder.resolve("junit.xml");
  }

  /** The result, as Markdown. */
  public Path summary() {
    return folder.resolve("summary.md");
  }

  /** The messages that simulated nodes exchanged around a violation. */
  public Path messages() {
    return folder.resolve("messages.jsonl");
  }

  /** Exists only on virtual time, for a violation: the {@link TracedEvent}s. */
  public Path events() {
    return folder.resolve("events.jsonl");
  }

  /** Beside those: the programs and their files, one path per line. */
  public Path programs() {
    return folder.resolve("programs.txt");
  }

  /** On virtual time: the checksums with which a replay finds the programs that have changed. */
  public Path checksums() {
    return folder.resolve("checksums.txt");
  }

  /** The changes in the nodes' roles and named values, as {@link TracedEvent}s. */
  public Path states() {
    return folder.resolve("states.jsonl");
  }

  /** The report's diagram, as text. */
  public Path diagram() {
    return folder.resolve("diagram.txt");
  }

  /** Exists only for a violation: the diagram's rows around it, which a search's page embeds. */
  public Path diagramExcerpt() {
    return folder.resolve("diagram.json.gz");
  }

  /** Exists only if a run on virtual time was shrunk: its deciding moment. */
  public Path moment() {
    return folder.resolve("moment.json");
  }

  /** Beside that: the run that branches last before the moment, and has no violation. */
  public RunFiles nearestValid() {
    return new RunFiles(folder.resolve("nearest-valid"));
  }

  /** Beside that: the archive from which another user can replay the run. */
  public Path archive() {
    return folder.resolve("finding.zip");
  }

  /** Exists only if a replay was stopped: each node's data and core files. */
  public Path stopped() {
    return folder.resolve("stopped");
  }

  /** Exists only if the run left a fault in a running cluster: {@link StillBroken}. */
  public Path stillBroken() {
    return folder.resolve("still-broken.json");
  }

  public Path trace() {
    return folder.resolve("trace.json");
  }

  /** The failure as a graph; exists only if the run is invalid and the failure can be drawn. */
  public Path failure() {
    return folder.resolve("failure.dot");
  }

  /** A copy of the description file, if the system has one. */
  public Path description() {
    return folder.resolve("assay.yaml");
  }

  public Path log() {
    return folder.resolve("assay.log");
  }

  /** A node's output, with its secrets masked once the run has ended. */
  public Path nodeLog(String node) {
    return nodes().resolve(node).resolve("server.log");
  }

  /** Exists only if a client program wrote to its standard error: {@link ClientLog}. */
  public Path clientLog() {
    return folder.resolve("clients.log");
  }

  /** Exists only in a suite's run: the name of the suite's folder, for the report's link. */
  public Path suite() {
    return folder.resolve("suite.txt");
  }

  /** When the nodes' output arrived: {@link LogTimes}. */
  public Path logTimes() {
    return folder.resolve("log-times.tsv");
  }

  /** Exists only on virtual time: two bytes of the run's hash after each system call. */
  public Path trail() {
    return folder.resolve("hashes.bin");
  }

  /** Exists only if the run stalled: the stacks of Assay's threads. */
  public Path threads() {
    return folder.resolve("threads.txt");
  }

  /** Exists only if node data exceeded its limit: the size and path of the deleted files. */
  public Path droppedData() {
    return folder.resolve("dropped-data.txt");
  }

  /** Exists only if the run started on a computed crash state. */
  public Path state() {
    return folder.resolve("state");
  }

  /** Holds one folder for each node. */
  public Path nodes() {
    return folder.resolve("nodes");
  }

  /**
   * The file, in the folder of a run or a crash state, with what the hook {@code init} has printed
   * for the group of this node.
   */
  public static Path secret(Path folder, String node) {
    return folder.resolve(node + ".secret");
  }
}
