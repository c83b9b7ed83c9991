package dev.assay.lab.shrink;

import dev.assay.core.run.RunFiles;
import dev.assay.engine.ProgramChecksums;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An archive's {@code programs.json}: the programs, libraries and scripts that the run used.
 *
 * @param description the name of the description file; empty for a built-in system
 */
record ProgramList(String description, List<Program> programs) {
  static final String FILE = "programs.json";

  /** The folders that are the same on any machine, and so reveal nothing. */
  private static final Pattern SYSTEM = Pattern.compile("/(usr|s?bin|lib\\w*)(/.*)?");

  ProgramList {
    Objects.requireNonNull(description);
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
      Objects.requireNonNull(name);
      Objects.requireNonNull(sha256);
      Objects.requireNonNull(copy);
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
                place, hidden ? "" + file.getFileName() : name, checksum(file), onPath, ""));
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

  static String checksum(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file);
        var in = new DigestInputStream(bytes, MessageDigest.getInstance("SHA-256"))) {
      in.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(in.getMessageDigest().digest());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
