package dev.assay.batch;

import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.NewFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;

/** Writes the files that summarize many runs. Failures are {@link OutputException}s. */
public final class ResultFiles {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private ResultFiles() {}

  /** Creates the folder {@code <kind>-<UTC time>-<seed>}, with a number if that exists. */
  public static Path folder(Path results, String kind, Instant began, long seed) {
    String name = "%s-%s-%d".formatted(kind, TIME.format(began), seed);
    try {
      return RunFiles.createUnique(Files.createDirectories(results), name);
    } catch (IOException refused) {
      throw OutputException.cannotWrite(results, refused);
    }
  }

  public static void writeJson(Path file, Object value) {
    write(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n");
  }

  /** Replaces the file atomically, so that a killed command leaves the previous content. */
  public static void write(Path file, String text) {
    try (NewFile next = NewFile.begin(file)) {
      next.stream().write(text.getBytes(StandardCharsets.UTF_8));
      next.stream().close();
      next.keep();
    } catch (IOException full) {
      throw OutputException.cannotWrite(file, full);
    }
  }
}
