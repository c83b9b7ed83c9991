package dev.assay.shrink;

import dev.assay.batch.ResultFiles;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.History;
import dev.assay.core.run.HistoryMask;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.SecretMask;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.engine.define.RecordedRun;
import dev.assay.plugin.description.DescribedValues;
import dev.assay.shrink.ProgramList.Place;
import dev.assay.shrink.ProgramList.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a run's {@code finding.zip}, without secrets, the paths of this machine, and the values
 * that a replay does not need. {@link ArchivedFinding} reads it.
 */
final class FindingArchive {
  static final String PATH = RunDescription.VARIABLE + "PATH";

  /** Marks a variable whose value was a path, and which a replay takes from its own environment. */
  static final String HIDDEN = "hidden.";

  /** Other files of a description may be binaries, keys or data, and get only a checksum. */
  private static final Pattern SCRIPT = Pattern.compile(".*\\.(py|sh|js|mjs|rb|pl|lua)");

  private static final int LONGEST_SCRIPT = 1 << 20;

  /** Lists the packed values of the settings and the environment. */
  static final String VALUES = "values.txt";

  private final RunFiles files;
  private final SecretMask secrets;
  private final PackedValues values;
  private final RunDescription run;
  private final Path description;
  private final Path here;
  private final List<String> path;
  private final Pattern folders;

  FindingArchive(RunFiles files, List<String> secrets, PackedValues values) throws IOException {
    this.files = files;
    this.values = values;
    this.run = RunSpecJson.read(files.run());
    this.description = Path.of(run.spec().own().file());
    this.here = description.toAbsolutePath().normalize().resolveSibling("");
    this.path = List.of(run.hosted().getOrDefault(PATH, "").split(":", -1));
    // A word that is in the name of the system or of a program cannot be kept secret.
    String names =
        Files.readAllLines(files.programs()).stream()
            .map(it -> it.startsWith("/") ? it.substring(it.lastIndexOf('/') + 1) : it)
            .collect(Collectors.joining("\n", run.spec().system() + "\n" + fileName() + "\n", ""));
    this.secrets =
        SecretMask.of(
            Stream.concat(secrets.stream(), Secrets.outputs(files).stream())
                .filter(it -> SecretMask.of(List.of(it)).masked(names).equals(names))
                .toList());
    Stream<String> properties =
        Stream.of("user.home", "user.dir", "assay.home", "java.home").map(System::getProperty);
    Stream<String> used =
        Files.readAllLines(files.programs()).stream().map(it -> "" + Path.of(it).getParent());
    this.folders =
        Pattern.compile(
            Stream.of(
                    Stream.of("" + here, "" + files.folder().toAbsolutePath().normalize()),
                    properties,
                    used,
                    path.stream())
                .flatMap(it -> it)
                .filter(it ->
                    it != null
                        && it.matches("/.+")
                        && !it.equals("/tmp")
                        && !ProgramList.isSystem(it))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w./-])(?:", ")(?![\\w.@+-])")));
  }

  private String hidden(String text) {
    return withoutFolders(secrets.masked(text));
  }

  /** A folder becomes dashes of its length, so that traced bytes keep their offsets. */
  private String withoutFolders(String text) {
    return folders.matcher(text).replaceAll(found -> dashes(found.group()));
  }

  static String dashes(String folder) {
    return "/" + "-".repeat(Math.max(0, folder.length() - 1));
  }

  /** Returns the keys of the values that it has packed. */
  List<String> write() throws IOException {
    RunFiles copy = new RunFiles(Files.createDirectory(files.folder().resolve(".archive")));
    try {
      if (Files.exists(files.nearestValid().run())) {
        Files.createDirectory(copy.nearestValid().folder());
        copyRun(files.nearestValid(), copy.nearestValid(), "finding/nearest-valid");
      }
      List<Program> programs = new ArrayList<>();
      for (Program each : ProgramList.of(files, here, path)) {
        programs.add(withCopy(each, programs.size(), copy));
      }
      Map<String, String> settings = portable(run).spec().settings();
      List<String> added =
          settings.keySet().stream()
              .filter(key -> !run.spec().settings().containsKey(key))
              .toList();
      ResultFiles.writeJson(
          copy.folder().resolve(ProgramList.FILE),
          new ProgramList(fileName(), programs, added, !writeDescription(copy)));
      Map<String, String> packed = new TreeMap<>(values.packed());
      packed.keySet().removeIf(key -> Secrets.MASK.equals(settings.get(key)));
      Files.write(
          copy.folder().resolve(VALUES),
          packed.entrySet().stream().map(it -> it.getKey() + "=" + hidden(it.getValue())).toList());
      copyRun(files, copy, "" + files.archive().getFileName());
      zip(copy.folder());
      return List.copyOf(packed.keySet());
    } finally {
      RunFiles.delete(copy.folder());
    }
  }

  /** Returns false if the copy lacks something that a replay needs. */
  private boolean writeDescription(RunFiles to) throws IOException {
    if (values.described().isEmpty()) {
      return true;
    }
    DescribedValues.Copy copy =
        values.described().get().without(portable(run).spec().settings().keySet(), this::hidden);
    Files.writeString(to.description(), copy.text());
    return copy.complete();
  }

  private String fileName() {
    return Objects.toString(description.getFileName(), "");
  }

  /** A script is packed unless it would have to be changed for that. */
  private Program withCopy(Program program, int number, RunFiles copy) throws IOException {
    Path file = here.resolve(program.name());
    if (program.place() != Place.DESCRIPTION || Files.size(file) > LONGEST_SCRIPT) {
      return program;
    }
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    if (!(SCRIPT.matcher(program.name()).matches() || text.startsWith("#!"))
        || !hidden(text).equals(text)) {
      return program;
    }
    String name = "scripts/" + number + "-" + file.getFileName();
    Files.createDirectories(copy.folder().resolve("scripts"));
    Files.writeString(copy.folder().resolve(name), text, StandardCharsets.ISO_8859_1);
    return new Program(program.place(), program.name(), program.sha256(), -1, name);
  }

  /** The report is written anew, since it holds some of the files in compressed form. */
  private void copyRun(RunFiles from, RunFiles to, String replayed) throws IOException {
    HistoryMask mask = new HistoryMask(secrets);
    Files.write(
        to.history(),
        History.read(from.history()).entries().stream()
            .map(entry -> EntryJson.toLine(mask.masked(entry)))
            .map(line -> JsonTexts.changed(line, this::withoutFolders))
            .toList());
    for (Path file : List.of(from.events(), from.states())) {
      if (Files.exists(file)) {
        Files.write(
            to.folder().resolve(file.getFileName()),
            Files.readAllLines(file).stream()
                .map(line -> JsonTexts.changed(line, this::hidden))
                .toList());
      }
    }
    if (Files.exists(from.moment())) {
      Files.writeString(to.moment(), withoutFolders(Files.readString(from.moment())));
    }
    Files.copy(from.trail(), to.trail());
    Files.writeString(
        to.run(), withoutFolders(RunSpecJson.toText(portable(RunSpecJson.read(from.run())))));
    var _ =
        RecordedRun.rewrite(
            to.folder(), run.spec().own().plugin(), _ -> "assay run --replay " + replayed);
  }

  /** A setting with a path or a secret in it becomes a secret, which the replay then asks for. */
  private RunDescription portable(RunDescription own) {
    Map<String, String> hosted = new TreeMap<>(own.hosted());
    own.hosted()
        .forEach((key, value) -> {
          if (key.startsWith(RunDescription.VARIABLE)
              && !key.equals(PATH)
              && value.matches("(.*:)?/.+")
              && !value.equals("/tmp")
              && !Stream.of(value.split(":")).allMatch(ProgramList::isSystem)) {
            hosted.remove(key);
            hosted.put(key.replace(RunDescription.VARIABLE, HIDDEN), "");
          }
        });
    hosted.put(
        PATH,
        path.stream()
            .map(it -> it.isEmpty() || ProgramList.isSystem(it) ? it : dashes(it))
            .collect(Collectors.joining(":")));
    Map<String, String> settings = new TreeMap<>(own.spec().settings());
    settings.replaceAll((_, value) ->
        (value.matches("/.+") && !ProgramList.isSystem(value)) || !hidden(value).equals(value)
            ? Secrets.MASK
            : value);
    settings.putAll(values.replaced());
    Map<String, String> versions = new TreeMap<>(own.versions());
    versions.replaceAll((_, version) -> hidden(version));
    String plugin = Objects.toString(Path.of(own.spec().own().plugin()).getFileName(), "");
    RunSpec spec =
        own.spec()
            .withSettings(settings)
            .withOwn(withoutFolders(own.spec().own()).withFile(fileName()).withPlugin(plugin));
    return new RunDescription(
        spec, own.faultWords(), own.started(), versions, own.plan(), own.unavailable(), hosted);
  }

  /** A Compose file and credentials may hold secrets, so a replay finds them in its own folder. */
  private RunSpec.Own withoutFolders(RunSpec.Own own) {
    Path base = own.compose().isEmpty() ? here : Path.of(own.compose()).resolveSibling("");
    UnaryOperator<String> relative =
        text -> {
          Path file = Path.of(text);
          return Objects.toString(
              file.startsWith(base) ? base.relativize(file) : file.getFileName(), "");
        };
    Map<String, String> connect = new TreeMap<>(own.connect());
    connect.replaceAll(
        (key, value) -> ClientSecurity.FILES.contains(key) ? relative.apply(value) : value);
    return own.withDeployment(relative.apply(own.compose()), connect);
  }

  private void zip(Path folder) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(files.archive()));
        Stream<Path> tree = Files.walk(folder)) {
      for (Path file : tree.filter(Files::isRegularFile).sorted().toList()) {
        zip.putNextEntry(new ZipEntry(ArchivedFinding.TOP + folder.relativize(file)));
        Files.copy(file, zip);
      }
    }
  }
}
