package dev.assay.batch.merge;

import dev.assay.batch.ResultFiles;
import dev.assay.batch.Shard;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.engine.NoInputException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.engine.Versions;
import dev.assay.report.suite.Case;
import dev.assay.report.suite.MergedParts;
import dev.assay.report.suite.Part;
import dev.assay.report.suite.Symptom;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * This process's share of a command's work, and its {@code part.json}. Without {@code --shard} the
 * share is everything and no file is written.
 */
public final class PartFile {
  private static final long MOST_BYTES = 64 << 20;
  private static final int DEPTH = 4;
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  private final Stopwatch watch = new Stopwatch();
  private final boolean sharded;
  private final Shard shard;
  private final Part.Whole whole;
  private final Path folder;

  /**
   * Marks the part as unfinished, which discards the result of a previous attempt. {@code command}
   * repeats the whole work; {@code plan} describes the work that it yields on this machine.
   */
  public PartFile(
      Path results, @Nullable Shard shard, String command, String plan, long size, String unit) {
    if (shard != null && shard.parts() > size) {
      throw new UsageException(
          "--shard: %s cannot be split into %d parts: use fewer parts"
              .formatted(Wording.count(size, unit), shard.parts()));
    }
    this.sharded = shard != null;
    this.shard = shard == null ? new Shard(1, 1) : shard;
    UUID sum = UUID.nameUUIDFromBytes((Versions.assay() + plan).getBytes(StandardCharsets.UTF_8));
    String words = command.substring(PastedCommand.assay().length()).strip();
    whole = new Part.Whole(words, sum.toString(), this.shard.parts(), size, unit);
    folder = folder(results, shard);
    write(0, List.of(), Part.UNFINISHED);
  }

  /** The {@link #folder()} of a command with this shard, if any. */
  public static Path folder(Path results, @Nullable Shard shard) {
    return shard == null
        ? results
        : results.resolve("part-" + shard.index() + "-of-" + shard.parts());
  }

  public boolean sharded() {
    return sharded;
  }

  public Shard shard() {
    return shard;
  }

  /** Where all files of the part go. */
  public Path folder() {
    return folder;
  }

  /** The path of a page, relative to the part's folder. */
  public String link(Path page) {
    Path from = folder.toAbsolutePath().normalize();
    return from.relativize(page.toAbsolutePath().normalize()).toString();
  }

  public void write(long done, List<Case> cases, int exitCode) {
    write(done, cases, Map.of(), exitCode);
  }

  /** {@code symptoms} are those of the cases that are findings, by their names. */
  public void write(long done, List<Case> cases, Map<String, Symptom> symptoms, int exitCode) {
    if (!sharded) {
      return;
    }
    OutputException.unlessWritten(folder, () -> Files.createDirectories(folder));
    ResultFiles.writeJson(
        folder.resolve(Part.FILE),
        new Part(
            Part.FORMAT,
            whole,
            shard.index(),
            shard.share(whole.size()),
            done,
            exitCode,
            watch.began().truncatedTo(ChronoUnit.SECONDS).toString(),
            watch.millis(),
            cases,
            symptoms));
  }

  /** Reads all parts below the folders, keyed by their own folder. Throws if there is none. */
  public static Map<Path, Part> find(List<Path> folders) {
    Map<Path, Part> found = new TreeMap<>();
    for (Path folder : folders) {
      try (Stream<Path> files =
          Files.find(folder.toRealPath(), DEPTH, (file, _) -> file.endsWith(Part.FILE))) {
        files.forEach(file -> found.put(file.resolveSibling(""), read(file)));
      } catch (IOException | UncheckedIOException unreadable) {
        throw NoInputException.of(folder, unreadable);
      }
    }
    if (found.isEmpty()) {
      throw new NoInputException(
          "no " + Part.FILE + " in " + folders + ": pass the --out folders of the --shard commands",
          null);
    }
    return found;
  }

  /** Merges parts for a page in the folder {@code from}; rejects duplicate or mismatched parts. */
  public static MergedParts merge(Map<Path, Part> found, Path from) {
    List<Map.Entry<Path, Part>> ordered = new ArrayList<>(found.entrySet());
    ordered.sort(Comparator.comparingInt(each -> each.getValue().index()));
    Map<Path, Part> parts = new LinkedHashMap<>();
    Map.Entry<Path, Part> previous = null;
    for (Map.Entry<Path, Part> each : ordered) {
      String wrong = previous == null ? "" : conflict(previous.getValue(), each.getValue());
      if (previous != null && !wrong.isEmpty()) {
        throw new NoInputException(previous.getKey() + " and " + each.getKey() + " " + wrong, null);
      }
      parts.put(from.relativize(each.getKey()), each.getValue());
      previous = each;
    }
    return PartMerge.of(ordered.getFirst().getValue().whole(), parts);
  }

  private static String conflict(Part one, Part other) {
    if (one.whole().equals(other.whole())) {
      return one.index() == other.index() ? "hold the same part: pass only one of them" : "";
    }
    return one.whole().command().equals(other.whole().command())
            && one.whole().parts() == other.whole().parts()
        ? "come from the same command but planned different runs: run all parts with the same Assay"
            + " version, on machines that support the same faults"
        : "hold parts of different commands: give each command its own --out";
  }

  private static Part read(Path file) {
    try {
      if (Files.size(file) > MOST_BYTES) {
        throw new IOException("the file is larger than 64 MiB");
      }
      JsonNode tree = JSON.readTree(Files.readAllBytes(file));
      if (tree.path("format").asInt(0) != Part.FORMAT) {
        throw new IOException("this Assay version reads only part files of format " + Part.FORMAT);
      }
      // Older versions wrote no symptoms, or did not say whether a loss is lasting.
      for (JsonNode each : tree.withObjectProperty("symptoms")) {
        if (each instanceof ObjectNode symptom && !symptom.has("lasting")) {
          symptom.putNull("lasting");
        }
      }
      return JSON.treeToValue(tree, Part.class);
    } catch (JacksonException damaged) {
      throw new NoInputException(
          "cannot read " + file + ": the file is corrupt; rerun the part that wrote it", damaged);
    } catch (IOException unreadable) {
      throw NoInputException.of(file, unreadable);
    }
  }
}
