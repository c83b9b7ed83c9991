package dev.assay.suite;

import dev.assay.batch.RunRemoval;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.Deadline;
import dev.assay.core.run.FolderLock;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.report.results.PrunedRuns;
import dev.assay.report.results.ResultsScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Deletes old runs: valid, then unknown, then invalid ones, each oldest first. It never deletes a
 * run of a command that is still running, a folder without a readable {@code run.json} or with a
 * {@code run.pid}, or a run without a verdict that is less than a day old. Symbolic links are not
 * followed. Suites and searches stay whole, and the index keeps an entry for each deleted run.
 */
public final class OldRunPruning {
  /** Invalid runs are kept this many times as long as others. */
  private static final int INVALID_LIVES_LONGER = 4;

  private static final Duration MAY_BE_UNDER_WAY = Duration.ofDays(1);
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  /** After this time, another command that prunes the same folder must be stuck. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private OldRunPruning() {}

  /** Limits on count and age (invalid runs: {@value #INVALID_LIVES_LONGER} × age), or null. */
  public record Keep(@Nullable Integer runs, @Nullable Duration age) {
    boolean hasLimit() {
      return runs != null || age != null;
    }
  }

  /** The order of deletion. */
  private static final List<Verdict> ORDER =
      List.of(Verdict.VALID, Verdict.UNKNOWN, Verdict.INVALID);

  private record Old(Path folder, Verdict verdict, Instant started) {}

  /**
   * Deletes the runs beyond the limits and returns their folders. Runs that must stay count toward
   * the limit. {@code now} is wall-clock time. Commands prune a folder one at a time.
   */
  public static List<Path> prune(Path results, Keep keep, Instant now)
      throws IOException, InterruptedException {
    List<Path> gone = new ArrayList<>();
    Deadline.Condition done =
        () -> {
          try (FolderLock turn = FolderLock.tryLock(results, "pruning").orElse(null)) {
            if (turn != null) {
              gone.addAll(pruneAlone(results.toRealPath(), keep, now));
            }
            return turn != null;
          }
        };
    return Files.isDirectory(results) && Deadline.in(PATIENCE).poll(done) ? gone : List.of();
  }

  private static List<Path> pruneAlone(Path results, Keep keep, Instant now) throws IOException {
    List<Old> found = new ArrayList<>();
    for (Path kind : folders(results)) {
      for (Path folder : ResultsScan.isBuild(kind) ? List.<Path>of() : folders(kind)) {
        run(folder, now).ifPresent(found::add);
      }
    }
    found.sort(
        Comparator.comparingInt((Old run) -> ORDER.indexOf(run.verdict()))
            .thenComparing(Old::started));
    Map<Path, FolderLock> gone = new LinkedHashMap<>();
    try {
      for (Old run : found) {
        boolean tooMany = keep.runs() != null && found.size() - gone.size() > keep.runs();
        if (tooMany || tooOld(run, keep.age(), now)) {
          FolderLock.toDelete(new RunFiles(run.folder()))
              .ifPresent(lock -> gone.put(run.folder(), lock));
        }
      }
      List<Path> folders = List.copyOf(gone.keySet());
      deleteAll(results, folders);
      return folders;
    } finally {
      gone.values().forEach(FolderLock::close);
    }
  }

  private static void deleteAll(Path results, List<Path> runs) throws IOException {
    if (runs.isEmpty()) {
      return;
    }
    PrunedRuns entries = PrunedRuns.with(results, runs);
    boolean written = false;
    try {
      entries.write();
      written = true;
    } catch (IOException _) {
      // The disk may be full, until the runs are gone.
    }
    for (Path folder : runs) {
      RunRemoval.delete(folder);
    }
    if (!written) {
      entries.write();
    }
    Path latest = results.resolve(RunFiles.LATEST);
    if (Files.isSymbolicLink(latest) && Files.notExists(latest)) {
      Files.deleteIfExists(latest);
    }
  }

  private static boolean tooOld(Old run, @Nullable Duration age, Instant now) {
    int times = run.verdict() == Verdict.INVALID ? INVALID_LIVES_LONGER : 1;
    return age != null && run.started().isBefore(now.minus(age.multipliedBy(times)));
  }

  /** The finished run in the folder; empty for anything else. */
  private static Optional<Old> run(Path folder, Instant now) throws IOException {
    RunFiles files = new RunFiles(folder);
    if (!regular(files.run()) || Files.exists(folder.resolve("run.pid"))) {
      return Optional.empty();
    }
    Instant started;
    try {
      started = Instant.parse(RunSpecJson.read(files.run()).started());
    } catch (IllegalArgumentException | DateTimeException | NoSuchFileException _) {
      return Optional.empty();
    }
    boolean judged = regular(files.verdict());
    if (!judged && started.isAfter(now.minus(MAY_BE_UNDER_WAY))) {
      return Optional.empty();
    }
    Verdict verdict = judged ? verdict(files.verdict()) : Verdict.UNKNOWN;
    return Optional.of(new Old(folder, verdict, started));
  }

  /** An unreadable verdict counts as invalid, which is kept longest. */
  private static Verdict verdict(Path file) throws IOException {
    try {
      String word = MAPPER.readTree(Files.readString(file)).path("verdict").asString("");
      var known = ORDER.stream().filter(each -> each.word().equals(word));
      return known.findAny().orElse(Verdict.INVALID);
    } catch (JacksonException broken) {
      return Verdict.INVALID;
    }
  }

  private static List<Path> folders(Path parent) throws IOException {
    return RunRemoval.entries(parent).stream()
        .filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
        .toList();
  }

  private static boolean regular(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }
}
