package dev.assay.report.results;

import dev.assay.report.results.ResultsScan.Results.Batch;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.text.Wording;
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
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Scans a results folder: runs are two levels deep; suites, seeded-bug searches and the sample run
 * are one. Follows no symbolic links, and rereads a finished run only if its files changed. Used by
 * one thread at a time.
 */
public final class ResultsScan {
  private final Path results;
  private final Predicate<Path> lives;
  private Map<Path, Known> known = new HashMap<>();

  /** A cached summary and the file state that it was read from. */
  private record Known(String stamp, RunSummary run) {}

  /** {@code lives} tests, by its folder, whether a run without a verdict is still running. */
  public ResultsScan(Path results, Predicate<Path> lives) {
    this.results = results;
    this.lives = lives;
  }

  /** Lists an unreadable run with the reason. Throws only if the results folder is unreadable. */
  public Results look() throws IOException {
    Map<Path, Known> seen = new HashMap<>();
    List<Batch> suites = new ArrayList<>();
    List<Batch> hunts = new ArrayList<>();
    for (Path kind : folders(results)) {
      String name = kind.getFileName().toString();
      if (name.startsWith("suite-")) {
        batch(kind, "suite", suites);
      } else if (name.startsWith("hunt-")) {
        batch(kind, "hunt", hunts);
      } else if (regular(kind.resolve("run.json"))) {
        seen.put(kind, run(kind));
      } else {
        for (Path folder : subfolders(kind)) {
          if (regular(folder.resolve("run.json"))) {
            seen.put(folder, run(folder));
          }
        }
      }
    }
    known = seen;
    Comparator<RunSummary> byTime =
        Comparator.comparing((RunSummary run) -> run.setup().started())
            .thenComparing(RunSummary::folder);
    return new Results(
        seen.values().stream().map(Known::run).sorted(byTime.reversed()).toList(),
        newestFirst(suites),
        newestFirst(hunts));
  }

  private static List<Batch> newestFirst(List<Batch> batches) {
    return batches.stream().sorted(Comparator.comparing(Batch::began).reversed()).toList();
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
    try {
      Standing unchecked = lives.test(folder) ? Standing.RUNNING : Standing.OPEN;
      return new Known(stamp, RunSummary.read(folder, unchecked));
    } catch (IOException unreadable) {
      return new Known(stamp, RunSummary.unreadable(folder, unreadable.toString()));
    }
  }

  private static void batch(Path folder, String kind, List<Batch> batches) {
    Path json = folder.resolve(kind + ".json");
    if (!regular(json)) {
      return;
    }
    String page = folder.getFileName() + "/" + kind + ".html";
    try {
      batches.add(
          kind.equals("suite")
              ? suite(page, RunSummary.parse(json, SuiteFile.class))
              : hunt(page, RunSummary.parse(json, HuntFile.class)));
    } catch (IOException unreadable) {
      batches.add(new Batch(page, "unknown", "", "unreadable", unreadable.toString()));
    }
  }

  /** The fields of {@code suite.json} that the list shows. */
  record SuiteFile(
      String verdict,
      String reason,
      String began,
      String profile,
      String cluster,
      long seed,
      List<Named> systems) {}

  record Named(String name) {}

  /** The fields of {@code hunt.json} that the list shows. */
  record HuntFile(
      String verdict, String began, String cluster, long runs, long seed, List<Bug> entries) {}

  record Bug(String kind, boolean equivalent, boolean caught) {}

  private static Batch suite(String page, SuiteFile json) {
    List<String> systems = json.systems().stream().map(Named::name).toList();
    String where = String.join(", ", systems) + ", cluster " + json.cluster();
    String about = json.profile() + " profile, " + where + ", seed " + json.seed();
    return new Batch(page, json.verdict(), json.began(), about, json.reason());
  }

  private static Batch hunt(String page, HuntFile json) {
    List<Bug> entries = json.entries();
    List<Bug> bugs =
        entries.stream()
            .filter(entry -> entry.kind().equals("bug") && !entry.equivalent())
            .toList();
    List<Bug> controls = entries.stream().filter(entry -> entry.kind().equals("benign")).toList();
    String found =
        caught(bugs, "bug") + " caught, " + caught(controls, "negative control") + " flagged";
    String runs = Wording.count(json.runs(), "run");
    String about = "cluster " + json.cluster() + ", " + runs + ", seed " + json.seed();
    return new Batch(page, json.verdict(), json.began(), about, found);
  }

  private static String caught(List<Bug> entries, String thing) {
    long caught = entries.stream().filter(Bug::caught).count();
    return caught + " of " + Wording.count(entries.size(), thing);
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

  /** The runs, suites and seeded-bug searches in a results folder, each newest first. */
  public record Results(List<RunSummary> runs, List<Batch> suites, List<Batch> hunts) {
    /**
     * A suite or a seeded-bug search: many runs with one page.
     *
     * @param page its path relative to the results folder
     * @param verdict {@code valid}, {@code invalid} or {@code unknown}
     * @param began an ISO 8601 instant
     * @param about a short description
     * @param found the result, in a sentence
     */
    public record Batch(String page, String verdict, String began, String about, String found) {}
  }
}
