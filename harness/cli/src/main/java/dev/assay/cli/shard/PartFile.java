package dev.assay.cli.shard;

import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.engine.NoInputException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.engine.system.Versions;
import dev.assay.report.suite.Part;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The {@code part.json} of a part at work. It is replaced whole, so that a killed part leaves what
 * it had found.
 */
public final class PartFile {
  private static final long MOST_BYTES = 64 << 20;
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  private final Stopwatch watch = new Stopwatch();
  private final Shard shard;
  private final Part.Whole whole;
  private final Path folder;

  /**
   * Says at once that the part has begun: the result of an earlier try no longer counts.
   *
   * @param command what repeats the whole work
   * @param plan what the command stands for on this machine
   */
  public PartFile(Path results, Shard shard, String command, String plan, long size, String unit) {
    if (shard.parts() > size) {
      throw new UsageException(
          "--shard: "
              + Wording.count(size, unit)
              + " cannot be split into "
              + shard.parts()
              + " parts: take fewer");
    }
    this.shard = shard;
    String sum =
        UUID.nameUUIDFromBytes((Versions.assay() + plan).getBytes(StandardCharsets.UTF_8))
            .toString();
    whole =
        new Part.Whole(
            command.substring(PastedCommand.assay().length()).strip(),
            sum,
            shard.parts(),
            size,
            unit);
    folder = results.resolve("part-" + shard.index() + "-of-" + shard.parts());
    write(0, List.of(), Part.UNFINISHED);
  }

  /** Where all files of the part go. */
  public Path folder() {
    return folder;
  }

  /** The path of a page from the part's folder. */
  public String link(Path page) {
    return folder
        .toAbsolutePath()
        .normalize()
        .relativize(page.toAbsolutePath().normalize())
        .toString();
  }

  public void write(long done, List<Part.Case> cases, int exitCode) {
    Part part =
        new Part(
            Part.FORMAT,
            whole,
            shard.index(),
            shard.share(whole.size()),
            done,
            exitCode,
            watch.began().truncatedTo(ChronoUnit.SECONDS).toString(),
            watch.millis(),
            cases);
    OutputException.unlessWritten(
        folder,
        () -> {
          Path next = Files.createDirectories(folder).resolve(Part.FILE + ".new");
          Files.writeString(
              next, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(part) + "\n");
          Files.move(next, folder.resolve(Part.FILE), StandardCopyOption.ATOMIC_MOVE);
        });
  }

  static Part read(Path file) {
    try {
      if (Files.size(file) > MOST_BYTES) {
        throw new IOException("it has more than 64 MiB");
      }
      JsonNode tree = JSON.readTree(Files.readAllBytes(file));
      if (tree.path("format").asInt(0) != Part.FORMAT) {
        throw new IOException("it is no part of the format " + Part.FORMAT);
      }
      return JSON.treeToValue(tree, Part.class);
    } catch (JacksonException damaged) {
      throw new NoInputException(
          "cannot read " + file + ": it is damaged; run that part again", damaged);
    } catch (IOException unreadable) {
      throw NoInputException.of(file, unreadable);
    }
  }
}
