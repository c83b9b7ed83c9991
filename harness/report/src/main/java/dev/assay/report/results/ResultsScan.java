package dev.assay.report.results;

import dev.assay.report.results.RunSummary.Standing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Scans a results folder: runs are one or two levels deep, and suites and searches one. Follows no
 * symbolic links, and rereads a finished one only if its files changed. Used by one thread at a
 * time.
 */
public final class ResultsScan {
  private final Path results;
  private final Predicate<Path> lives;
  private Map<Path, Known> known = Map.of();
  private Map<Path, KnownBuild> knownBuilds = Map.of();

  /** A cached summary and the file state that it was read from. */
  private record Known(String stamp, RunSummary run) {}

  private record KnownBuild(String stamp, Build build) {}

  /**
   * {@code lives} tests, by its folder, whether a run, a suite or a search is still running. Any
   * thread may call it.
   */
  public ResultsScan(Path results, Predicate<Path> lives) {
    this.results = results;
    this.lives = lives;
  }

  /** Lists an unreadable run with the reason. Throws only if the results folder is unreadable. */
  public Results look() throws IOException {
    List<Path> folders = new ArrayList<>();
    Map<Path, Build.Kind> kinds = new HashMap<>();
    for (Path child : folders(results)) {
      Optional<Build.Kind> kind = BuildFiles.kind(child);
      if (kind.isPresent()) {
        kinds.put(child, kind.get());
      } else {
        folders.addAll(regular(child.resolve("run.json")) ? List.of(child) : subfolders(child));
      }
    }
    known =
        folders.parallelStream()
            .filter(folder -> regular(folder.resolve("run.json")))
            .collect(Collectors.toMap(folder -> folder, this::run));
    knownBuilds =
        kinds.entrySet().parallelStream()
            .collect(Collectors.toMap(Map.Entry::getKey, it -> build(it.getKey(), it.getValue())));
    Map<Path, RunSummary> runs = new HashMap<>();
    PrunedRuns.read(results).forEach(run -> runs.put(run.folder(), run));
    known.forEach((folder, each) -> {
      // Another command may have pruned it while it was read.
      if (each.run.standing() != Standing.UNREADABLE || regular(folder.resolve("run.json"))) {
        runs.put(folder, each.run);
      }
    });
    return new Results(
        runs.values().stream()
            .sorted(newestFirst((RunSummary run) -> run.setup().started(), RunSummary::folder))
            .toList(),
        knownBuilds.values().stream()
            .map(KnownBuild::build)
            .sorted(newestFirst(Build::began, Build::folder))
            .toList());
  }

  private static <T> Comparator<T> newestFirst(Function<T, String> time, Function<T, Path> folder) {
    return Comparator.comparing(time).thenComparing(folder).reversed();
  }

  private KnownBuild build(Path folder, Build.Kind kind) {
    boolean running = lives.test(folder);
    // Pruning runs changes the links of a suite, and also this file.
    String stamp =
        stamp(folder.resolve(kind.word() + ".json"))
            + running
            + stamp(folder.resolve(Build.PROGRESS))
            + stamp(results.resolve(PrunedRuns.FILE));
    KnownBuild before = knownBuilds.get(folder);
    try {
      return before != null && before.stamp.equals(stamp)
          ? before
          : new KnownBuild(stamp, BuildFiles.read(folder, kind, running));
    } catch (IOException | RuntimeException unreadable) {
      return new KnownBuild(
          stamp, BuildFiles.empty(folder, kind, Standing.UNREADABLE, unreadable.toString()));
    }
  }

  private Known run(Path folder) {
    String stamp = stamp(folder.resolve("run.json")) + " " + stamp(folder.resolve("verdict.json"));
    Known before = known.get(folder);
    if (before != null && before.stamp().equals(stamp)) {
      Standing standing = before.run().standing();
      if (standing != Standing.RUNNING && standing != Standing.OPEN) {
        return before;
      }
    }
    return new Known(stamp, read(folder, lives.test(folder) ? Standing.RUNNING : Standing.OPEN));
  }

  static RunSummary read(Path folder, Standing unchecked) {
    try {
      return RunSummary.read(folder, unchecked);
    } catch (IOException | RuntimeException unreadable) {
      return RunSummary.unreadable(folder, unreadable.toString());
    }
  }

  /** Whether the folder is a suite's or a search's. The runs inside it are its evidence. */
  public static boolean isBuild(Path folder) {
    return BuildFiles.kind(folder).isPresent();
  }

  private static String stamp(Path file) {
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      return now.lastModifiedTime() + "/" + now.size();
    } catch (IOException absent) {
      return "-";
    }
  }

  private static boolean regular(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }

  /** Empty if another command has just pruned the folder, or if it belongs to another user. */
  private static List<Path> subfolders(Path kind) throws IOException {
    try {
      return folders(kind);
    } catch (NoSuchFileException | AccessDeniedException _) {
      return List.of();
    }
  }

  private static List<Path> folders(Path parent) throws IOException {
    try (Stream<Path> children = Files.list(parent)) {
      return children.filter(child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** The runs, and the suites and searches, of a results folder, each newest first. */
  public record Results(List<RunSummary> runs, List<Build> builds) {
    public List<Build> of(Build.Kind kind) {
      return builds.stream().filter(each -> each.kind() == kind).toList();
    }
  }
}
