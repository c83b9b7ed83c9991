package dev.assay.shrink;

import dev.assay.batch.ResultFiles;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.Secrets;
import dev.assay.engine.NoInputException;
import dev.assay.engine.ProgramChecksums;
import dev.assay.engine.Stopwatch;
import dev.assay.report.cause.DecidingMoment;
import dev.assay.shrink.ProgramList.Place;
import dev.assay.shrink.ProgramList.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A {@link FindingArchive} that is unpacked as a run of this machine.
 *
 * @param changed the programs whose checksums differ here
 */
public record ArchivedFinding(RunFiles files, List<String> changed) {
  static final String TOP = "finding/";

  private static final int LARGEST_FILE = 64 << 20;
  private static final int NAMED_PROGRAMS = 5;

  /** Leaves room for the description's neighbours, such as {@code ../client.py}. */
  private static final String HERE = "server/3/2/1/here";

  public static boolean isArchive(Path file) {
    return Files.isRegularFile(file) && file.toString().endsWith(".zip");
  }

  /**
   * Unpacks what a replay needs into a new folder below {@code out}. The description is {@code own}
   * if that is not empty, or else the archive's. Its programs and scripts come from the current
   * folder, or else from the archive.
   */
  public static ArchivedFinding unpack(Path archive, String own, Path out) throws IOException {
    Path folder =
        ResultFiles.folder(out, "finding", new Stopwatch().began(), ProcessHandle.current().pid());
    try (ZipFile zip = NoInputException.unlessRead(archive, () -> new ZipFile(archive.toFile()))) {
      RunDescription run =
          NoInputException.unlessRead(archive, () -> RunSpecJson.parse(text(zip, "run.json")));
      ProgramList list = NoInputException.unlessRead(archive, () -> programs(zip));
      RunFiles files = new RunFiles(Files.createDirectories(folder.resolve(".run")));
      Files.write(
          files.trail(), NoInputException.unlessRead(archive, () -> bytes(zip, "hashes.bin")));
      boolean packed =
          own.isEmpty() && !list.description().isEmpty() && !isInCurrentFolder(zip, list);
      String file =
          packed ? description(zip, list, folder) : own.isEmpty() ? list.description() : own;
      RunSpecJson.write(files.run(), local(run, file, list, packed ? List.of() : list.added()));
      List<String> changed =
          changed(list, Path.of(file).toAbsolutePath().resolveSibling(""), files);
      if (zip.getEntry(TOP + "moment.json") != null) {
        Files.write(
            files.moment(), NoInputException.unlessRead(archive, () -> bytes(zip, "moment.json")));
        var _ = NoInputException.unlessRead(archive, () -> DecidingMoment.read(files.moment()));
      }
      return new ArchivedFinding(files, changed);
    }
  }

  /** Also gives the run the checksums with which a replay that differs is compared. */
  private static List<String> changed(ProgramList list, Path here, RunFiles files)
      throws IOException {
    List<String> changed = new ArrayList<>();
    ProgramChecksums checksums = new ProgramChecksums();
    for (Program each : list.programs()) {
      Optional<Path> found =
          each.place() != Place.ELSEWHERE
              ? Optional.of(here.resolve(each.name()))
              : ProgramList.find(each.name());
      boolean same =
          found.isPresent()
              && Files.isRegularFile(found.get())
              && ProgramChecksums.sha256(found.get()).equals(each.sha256());
      if (!same && (each.place() != Place.ELSEWHERE || each.onPath() >= 0)) {
        changed.add(each.name());
      }
      checksums.add(Path.of(each.name()), each.sha256());
    }
    checksums.write(files.checksums());
    return changed;
  }

  /** A line on whether this machine has the finding's programs. */
  public String notice() {
    int named = Math.min(NAMED_PROGRAMS, changed.size());
    return changed.isEmpty()
        ? "all programs have the finding's checksums"
        : "different from the finding's programs: "
            + String.join(", ", changed.subList(0, named))
            + (named < changed.size() ? " and " + (changed.size() - named) + " more" : "");
  }

  private static ProgramList programs(ZipFile zip) throws IOException {
    try {
      return Optional.ofNullable(
              JsonMapper.shared().readValue(text(zip, ProgramList.FILE), ProgramList.class))
          .orElseThrow(() -> new IOException(ProgramList.FILE + " is empty"));
    } catch (JacksonException e) {
      throw new IOException("its " + ProgramList.FILE + " is malformed", e);
    }
  }

  private static byte[] bytes(ZipFile zip, String name) throws IOException {
    ZipEntry entry = zip.getEntry(TOP + name);
    if (entry == null) {
      throw new IOException("it is no finding of Assay, since it lacks " + TOP + name);
    }
    try (InputStream in = zip.getInputStream(entry)) {
      byte[] bytes = in.readNBytes(LARGEST_FILE);
      if (in.read() >= 0) {
        throw new IOException(name + " exceeds " + (LARGEST_FILE >> 20) + " MiB");
      }
      return bytes;
    }
  }

  private static String text(ZipFile zip, String name) throws IOException {
    return new String(bytes(zip, name), StandardCharsets.UTF_8);
  }

  /** Whether the current folder has the archive's description, with any text for each mask. */
  private static boolean isInCurrentFolder(ZipFile zip, ProgramList list) throws IOException {
    String packed =
        NoInputException.unlessRead(Path.of(zip.getName()), () -> text(zip, "assay.yaml"));
    Path file = Path.of(list.description());
    if (!Files.isRegularFile(file) || Files.size(file) > LARGEST_FILE) {
      return false;
    }
    String current = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    List<String> parts = List.of(packed.split(Secrets.MASK, -1));
    int end = 0;
    for (String part : parts) {
      int start = current.indexOf(part, end);
      if (start < 0) {
        return false;
      }
      end = start + part.length();
    }
    return current.startsWith(parts.getFirst())
        && current.endsWith(parts.getLast())
        && (parts.size() > 1 || end == current.length());
  }

  /** Unpacks the description with its files. */
  private static String description(ZipFile zip, ProgramList list, Path folder) throws IOException {
    Path archive = Path.of(zip.getName());
    EnvironmentException.refuse(
        list.incomplete(),
        ("the finding needs a secret or a path that was removed from its description: run the"
                + " command in the folder that has %s, or pass that with --file")
            .formatted(list.description()));
    byte[] text = NoInputException.unlessRead(archive, () -> bytes(zip, "assay.yaml"));
    Path file = inside(archive, folder, list.description());
    Files.write(file, text);
    long room = LARGEST_FILE;
    for (Program each :
        list.programs().stream().filter(it -> it.place() == Place.DESCRIPTION).toList()) {
      Path target = inside(archive, folder, each.name());
      if (Files.isRegularFile(Path.of(each.name()))) {
        Files.copy(Path.of(each.name()), target, StandardCopyOption.REPLACE_EXISTING);
        continue;
      }
      EnvironmentException.refuse(
          each.copy().isEmpty(),
          ("the finding needs the file %s, of which the archive has only a checksum: run the"
                  + " command in the folder that has it, or pass your description with --file")
              .formatted(each.name()));
      byte[] script = NoInputException.unlessRead(archive, () -> bytes(zip, each.copy()));
      room -= script.length;
      if (room < 0) {
        throw NoInputException.of(
            archive, new IOException("its scripts exceed " + (LARGEST_FILE >> 20) + " MiB"));
      }
      var _ = Files.write(target, script).toFile().setExecutable(true);
    }
    return file.toString();
  }

  /** An archive must not write outside its folder. */
  private static Path inside(Path archive, Path folder, String name) throws IOException {
    Path place = folder.toAbsolutePath().normalize().resolve(HERE).resolve(name).normalize();
    if (!place
        .resolveSibling("")
        .startsWith(folder.toAbsolutePath().normalize().resolve("server"))) {
      throw NoInputException.of(archive, new IOException("it names a file outside its folder"));
    }
    try {
      Files.createDirectories(place.resolveSibling(""));
      if (Files.isDirectory(place) || place.endsWith(HERE)) {
        throw new FileAlreadyExistsException(name);
      }
    } catch (FileAlreadyExistsException _) {
      throw NoInputException.of(archive, new IOException("it gives a file the name of a folder"));
    }
    return place;
  }

  /**
   * Each hidden folder of the {@code PATH} that had a program becomes the one that has it here. Any
   * other, which may have had a wrapper script, becomes this machine's of the same place and
   * length.
   */
  private static RunDescription local(
      RunDescription run, String file, ProgramList list, List<String> unneeded) {
    Map<String, String> hosted = new TreeMap<>(run.hosted());
    List<String> path =
        new ArrayList<>(List.of(hosted.getOrDefault(FindingArchive.PATH, "").split(":", -1)));
    String[] own = Objects.toString(System.getenv("PATH"), "").split(":", -1);
    for (int at = 0; at < Math.min(own.length, path.size()); at++) {
      if (path.get(at).equals(FindingArchive.dashes(own[at]))) {
        path.set(at, own[at]);
      }
    }
    for (Program each : list.programs()) {
      if (each.onPath() >= 0 && each.onPath() < path.size()) {
        ProgramList.find(each.name())
            .ifPresent(found -> path.set(each.onPath(), "" + found.getParent()));
      }
    }
    hosted.put(FindingArchive.PATH, String.join(":", path));
    for (String name : RunDescription.INHERITED) {
      Optional.ofNullable(System.getenv(name))
          .filter(_ -> hosted.containsKey(FindingArchive.HIDDEN + name))
          .ifPresent(value -> hosted.put(RunDescription.VARIABLE + name, value));
    }
    Map<String, String> settings = new TreeMap<>(run.spec().settings());
    settings.keySet().removeAll(unneeded);
    RunSpec spec = run.spec().withSettings(settings).withOwn(run.spec().own().withFile(file));
    return new RunDescription(
        spec,
        run.faultWords(),
        run.started(),
        run.versions(),
        run.plan(),
        run.unavailable(),
        hosted);
  }
}
