package dev.assay.shrink;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.ProgramChecksums;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An archive's {@code programs.json}: the programs, libraries and scripts that the run used.
 *
 * @param description the name of the description file; empty for a built-in system
 * @param added the run's settings that only replace the values which the packed description lacks
 * @param incomplete whether that description lacks more than those; older archives do not say
 */
record ProgramList(
    String description,
    List<Program> programs,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> added,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean incomplete) {
  static final String FILE = "programs.json";

  /** The folders that are the same on any machine, and so reveal nothing. */
  private static final Pattern SYSTEM = Pattern.compile("/(usr|s?bin|lib\\w*)(/.*)?");

  private static final int LONGEST_NAME = 255;

  ProgramList {
    requirePath(description);
    added = List.copyOf(added);
    programs = List.copyOf(programs);
  }

  /** Where a program is. */
  enum Place {
    /** Its name is relative to the description's folder. */
    DESCRIPTION,
    /** Its name is an absolute path. */
    SYSTEM,
    /** It is in another folder, which is not named. */
    ELSEWHERE
  }

  /**
   * One file.
   *
   * @param onPath the index of its folder in the run's {@code PATH}, or -1
   * @param copy its name in the archive; empty if only its checksum is there
   */
  record Program(Place place, String name, String sha256, int onPath, String copy) {
    Program {
      Objects.requireNonNull(place);
      requirePath(name);
      Objects.requireNonNull(sha256);
      Objects.requireNonNull(copy);
    }
  }

  private static void requirePath(String name) {
    for (Path part : Path.of(name)) {
      Arguments.refuse(
          part.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME,
          "a name is too long");
    }
  }

  static boolean isSystem(String path) {
    return SYSTEM.matcher(path).matches();
  }

  /** The files in a run's {@code programs.txt} that exist. */
  static List<Program> of(RunFiles run, Path here, List<String> path) throws IOException {
    List<Program> all = new ArrayList<>();
    for (String line : Files.readAllLines(run.programs())) {
      String name = ProgramChecksums.source(line);
      Path file = here.resolve(name);
      if (Files.isRegularFile(file) && Files.isReadable(file)) {
        Place place =
            !name.startsWith("/")
                ? Place.DESCRIPTION
                : isSystem(name) ? Place.SYSTEM : Place.ELSEWHERE;
        boolean hidden = place == Place.ELSEWHERE;
        int onPath = hidden ? path.indexOf("" + file.getParent()) : -1;
        all.add(
            new Program(
                place,
                hidden ? "" + file.getFileName() : name,
                ProgramChecksums.sha256(file),
                onPath,
                ""));
      }
    }
    return all.stream().distinct().toList();
  }

  /** The first program of this name on this process's {@code PATH}. */
  static Optional<Path> find(String name) {
    return List.of(Objects.toString(System.getenv("PATH"), "").split(File.pathSeparator)).stream()
        .map(folder -> Path.of(folder, name))
        .filter(Files::isRegularFile)
        .findFirst();
  }
}
