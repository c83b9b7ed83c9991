package dev.assay.lab.mutants;

import dev.assay.engine.NoInputException;
import dev.assay.plugin.description.YamlFile;
import dev.assay.plugin.description.YamlValue;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A library with one deliberate bug, or with none if there are no edits.
 *
 * @param deadline whether the bug explains a missed deadline
 * @param removed whether the bug has turned out unable to break a guarantee
 */
public record Mutant(
    Library library,
    String name,
    String kind,
    List<Edit> edits,
    boolean deadline,
    boolean removed) {
  static final String FILE = "mutants.yaml";
  private static final String UNMODIFIED = "unmodified";
  private static final int MOST_LINES = 1_000_000;
  private static final List<String> KINDS =
      List.of("election", "commit", "log", "read", "message", "snapshot", "sync");

  /** {@code checksums} has the SHA-256 of each pristine file that a mutant edits. */
  public record Library(Path folder, boolean heldOut, Map<String, String> checksums) {
    String name() {
      return String.valueOf(folder.getFileName());
    }
  }

  /** Replaces {@code lines} lines of the pristine file; the first line has the number 1. */
  public record Edit(String file, int line, int lines, String with) {}

  /** Reads the libraries in a folder. Each one's mutants are followed by its unmodified form. */
  public static List<Mutant> readAll(Path libraries) throws IOException {
    List<Mutant> all = new ArrayList<>();
    try (Stream<Path> folders = Files.list(libraries)) {
      for (Path folder : folders.sorted().toList()) {
        if (Files.exists(folder.resolve(FILE))) {
          all.addAll(readLibrary(folder));
        }
      }
    } catch (IllegalArgumentException malformed) {
      throw NoInputException.of(malformed);
    }
    return all;
  }

  private static List<Mutant> readLibrary(Path folder) throws IOException {
    YamlValue top = YamlFile.read(folder.resolve(FILE)).withKeys("library held-out files mutants");
    Map<String, String> checksums =
        top.get("files").map("(?!/|.*\\.\\.).+", "a path inside ./source", YamlValue::scalar);
    Library library = new Library(folder, top.get("held-out").bool(), checksums);
    List<Mutant> all = new ArrayList<>(top.get("mutants").list(each -> read(library, each)));
    all.add(new Mutant(library, UNMODIFIED, "", List.of(), false, false));
    top.require(
        all.stream().map(Mutant::name).distinct().count() == all.size(),
        "the mutants' names must be unique, and none may be " + UNMODIFIED);
    return all;
  }

  private static Mutant read(Library library, YamlValue entry) {
    YamlValue value = entry.withKeys("name kind rule breaks edits deadline removed");
    for (String key : List.of("rule", "breaks", "edits")) {
      value.require(value.get(key).present(), "a mutant needs the key " + key);
    }
    return new Mutant(
        library,
        value.get("name").text("[\\w-]+", "a name of letters, digits and hyphens"),
        value.get("kind").oneOf("kind", KINDS),
        value.get("edits").list(each -> edit(library, each.withKeys("file line lines with"))),
        value.get("deadline").present() && value.get("deadline").bool(),
        value.get("removed").present());
  }

  private static Edit edit(Library library, YamlValue value) {
    return new Edit(
        value.get("file").oneOf("file", library.checksums().keySet()),
        value.get("line").integer(1, MOST_LINES),
        value.get("lines").integer(0, MOST_LINES),
        value.get("with").scalar());
  }

  /** {@code LIBRARY/MUTANT}. */
  public String id() {
    return library.name() + "/" + name;
  }

  /** Whether the glob matches the library's name, the mutant's name or {@link #id}. */
  public boolean matches(String glob) {
    PathMatcher matcher = FileSystems.getDefault().getPathMatcher("glob:" + glob);
    return Stream.of(id(), library.name(), name).map(Path::of).anyMatch(matcher::matches);
  }

  boolean unmodified() {
    return edits.isEmpty();
  }

  boolean sync() {
    return kind.equals("sync");
  }

  /** A short hash of the edits. It is stored in the results, so it must stay stable. */
  String hash() {
    return Checksums.brief(
        edits.stream()
            .map(edit -> edit.file() + ":" + edit.line() + ":" + edit.lines() + ":" + edit.with())
            .toList());
  }

  /** The text of a file after this mutant's edits. */
  String apply(String file, String pristine) {
    List<String> lines = List.of(pristine.split("\n", -1));
    List<String> edited = new ArrayList<>();
    Comparator<Edit> order = Comparator.comparingInt(Edit::line).thenComparingInt(Edit::lines);
    int next = 0;
    for (Edit edit : edits.stream().filter(e -> e.file().equals(file)).sorted(order).toList()) {
      int from = edit.line() - 1;
      if (from < next || from + edit.lines() > lines.size()) {
        throw new NoInputException(
            "%s: the edit of %s:%d overlaps another edit, or the end of the file"
                .formatted(id(), file, edit.line()),
            null);
      }
      edited.addAll(lines.subList(next, from));
      edited.addAll(edit.with().lines().toList());
      next = from + edit.lines();
    }
    edited.addAll(lines.subList(next, lines.size()));
    return String.join("\n", edited);
  }
}
