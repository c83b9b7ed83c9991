package dev.assay.engine;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.cluster.disk.DiskImage;
import dev.assay.cluster.disk.DiskJournal;
import dev.assay.core.run.PrivateFiles;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A folder with the state of a cluster after a computed crash: the recording's {@code run.json},
 * the history up to the crash, and for each node an image of its disk, its last disk calls and its
 * log.
 */
public record CrashState(Path folder) {
  private static final String HISTORY = "before-crash.jsonl";

  /** The state in this folder, or the one on which this run started. */
  public static Optional<CrashState> in(Path path) {
    Path folder = Files.isDirectory(path) ? path : path.toAbsolutePath().resolveSibling("");
    return Stream.of(folder, new RunFiles(folder).state())
        .filter(each -> Files.isRegularFile(each.resolve(HISTORY)))
        .findFirst()
        .map(CrashState::new);
  }

  /** Ends with the crash. Throws {@link NoInputException} if it cannot be read. */
  public List<Entry> history() {
    Path file = folder.resolve(HISTORY);
    return NoInputException.unlessRead(
        file,
        () -> {
          List<Entry> entries = List.copyOf(History.read(file).entries());
          if (entries.isEmpty() || !Events.crashes(entries).contains(entries.getLast())) {
            throw new IOException("the history does not end with a crash");
          }
          return entries;
        });
  }

  private DiskImage disk(String node) {
    Path file = folder.resolve(node + ".disk");
    return NoInputException.unlessRead(file, () -> DiskImage.read(file));
  }

  /** The end of a node's log before the crash. */
  public Path log(String node) {
    return folder.resolve(node + ".log");
  }

  /** Lists the disks of these nodes as private, also as they are {@linkplain #export exported}. */
  public void withholdDisks(List<String> nodes) throws IOException {
    PrivateFiles.list(
        folder,
        nodes.stream()
            .flatMap(node -> Stream.of(node + ".disk", "data/" + node))
            .map(folder::resolve)
            .toList());
  }

  public void writeNode(String node, DiskImage disk, List<String> lastCalls) throws IOException {
    DiskJournal.create(folder.resolve(node + ".disk"), disk, 0);
    Files.write(folder.resolve(node + "-last-calls.txt"), lastCalls);
  }

  public void writeRun(RunDescription recording, List<Entry> history) throws IOException {
    RunSpec spec = recording.spec().withFaults(List.of());
    RunSpecJson.write(
        new RunFiles(folder).run(),
        new RunDescription(
            spec, List.of("none"), recording.started(), recording.versions(), List.of(), Map.of()));
    Files.write(folder.resolve(HISTORY), history.stream().map(EntryJson::toLine).toList());
  }

  /** The parameters of the run that recovers from this state. */
  public RunSpec spec() {
    Path file = new RunFiles(folder).run();
    return NoInputException.unlessRead(file, () -> RunSpecJson.read(file)).spec();
  }

  /** Throws {@link UsageException} unless the run fits the data and the history. */
  void requireFits(RunSpec spec) {
    RunSpec own = spec();
    UsageException.refuse(
        !spec.faults().isEmpty()
            || spec.nodes() != own.nodes()
            || !spec.cluster().equals(own.cluster())
            || !spec.workload().equals(own.workload()),
        "the crash state in %s needs --cluster %s --nodes %d --workload %s, and no --faults"
            .formatted(folder, own.cluster(), own.nodes(), own.workload()));
  }

  /** Copies the state with the nodes' data as ordinary files, in {@code data/NODE}. */
  public void export(Path to, List<String> nodes) throws IOException {
    copy(to);
    for (String node : nodes) {
      disk(node).writeTo(to.resolve("data").resolve(node));
    }
  }

  private void copy(Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }

  /** Makes a new run record its disks, which start empty or with the state. */
  static void prepareDisks(
      @Nullable CrashState state, RunFiles run, List<String> nodes, Stopwatch clock)
      throws IOException {
    for (String node : nodes) {
      Path journal = Files.createDirectories(run.nodes().resolve(node)).resolve(DiskJournal.FILE);
      DiskJournal.create(
          journal, state == null ? DiskImage.EMPTY : state.disk(node), clock.beganNanos());
    }
    if (state != null) {
      state.copy(run.state());
    }
  }
}
