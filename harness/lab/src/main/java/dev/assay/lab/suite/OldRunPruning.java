package dev.assay.lab.suite;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.report.results.PrunedRuns;
import dev.assay.report.results.ResultsScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Deletes old runs: valid, then unknown, then invalid ones, each oldest first. Only finished runs
 * are deleted: never a folder without a readable {@code run.json}, with a {@code run.pid}, or
 * without a verdict and less than a day old. Symbolic links are not followed. Suites and searches
 * stay whole, and the index keeps an entry for each deleted run.
 */
public final class OldRunPruning {
  /** Invalid runs are kept this many times as long as others. */
  private static final int INVALID_LIVES_LONGER = 4;

  private static final Duration MAY_BE_UNDER_WAY = Duration.ofDays(1);
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  private OldRunPruning() {}

  /** Limits on count and age (invalid runs: {@value #INVALID_LIVES_LONGER} × age), or null. */
  public record Keep(@Nullable Integer runs, @Nullable Duration age) {}

  /** The order of deletion. */
  private static final List<Verdict> ORDER =
      List.of(Verdict.VALID, Verdict.UNKNOWN, Verdict.INVALID);

  private record Old(Path folder, Verdict verdict, Instant started) {}

  /**
   * Deletes the runs beyond the limits and returns their folders. Runs in {@code spared} always
   * stay but count toward the limit. {@code now} is wall-clock time.
   */
  public static List<Path> prune(Path results, Keep keep, Set<Path> spared, Instant now)
      throws IOException {
    Set<Path> stay = new HashSet<>();
    for (Path each : spared) {
      stay.add(each.toRealPath());
    }
    List<Old> found = new ArrayList<>();
    for (Path kind : folders(results.toRealPath())) {
      for (Path folder : ResultsScan.isBuild(kind) ? List.<Path>of() : folders(kind)) {
        run(folder, now).ifPresent(found::add);
      }
    }
    found.sort(
        Comparator.comparingInt((Old run) -> ORDER.indexOf(run.verdict()))
            .thenComparing(Old::started));
    List<Path> gone = new ArrayList<>();
    for (Old run : found) {
      boolean tooMany = keep.runs() != null && found.size() - gone.size() > keep.runs();
      if (!stay.contains(run.folder()) && (tooMany || tooOld(run, keep.age(), now))) {
        gone.add(run.folder());
      }
    }
    try {
      PrunedRuns.remember(results.toRealPath(), gone);
    } finally {
      // On a full disk, the space matters more than the entries.
      for (Path folder : gone) {
        delete(folder);
      }
    }
    return List.copyOf(gone);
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
    } catch (IllegalArgumentException | DateTimeException strange) {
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

  private static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    }
  }

  private static List<Path> folders(Path parent) throws IOException {
    return entries(parent).stream()
        .filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
        .toList();
  }

  private static boolean regular(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }

  /** Deletes a run, and its parent folder if that becomes empty. */
  public static void delete(Path folder) throws IOException {
    // run.json goes last, so that an interrupted deletion is still recognized as a run.
    for (Path each : entries(folder)) {
      if (Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)) {
        RunFiles.delete(each);
      } else if (!each.equals(new RunFiles(folder).run())) {
        Files.delete(each);
      }
    }
    RunFiles.delete(folder);
    Path kind = folder.getParent();
    if (kind != null && entries(kind).isEmpty()) {
      Files.delete(kind);
    }
  }
}
