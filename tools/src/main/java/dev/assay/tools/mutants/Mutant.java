package dev.assay.tools.mutants;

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
import org.jspecify.annotations.Nullable;

/**
 * A library with one deliberate bug, or its unmodified form.
 *
 * @param deadline whether the bug explains a missed deadline
 * @param removed whether the bug has turned out unable to break a guarantee
 * @param canary null if it has none
 */
public record Mutant(
    Library library,
    String name,
    String kind,
    List<Edit> edits,
    boolean deadline,
    boolean removed,
    @Nullable Canary canary) {
  static final String FILE = "mutants.yaml";
  private static final String UNMODIFIED = "unmodified";
  private static final int MOST_LINES = 1_000_000;
  private static final List<String> KINDS =
      List.of(
          "election",
          "commit",
          "log",
          "read",
          "message",
          "snapshot",
          "sync",
          "membership",
          "lease");

  /**
   * A server with its mutants.
   *
   * @param checksums the SHA-256 of each pristine file that a mutant edits
   * @param setting the description's setting that switches a bug on by its name, if the server is
   *     already built; else empty
   * @param canarySupport the code that its canaries share
   */
  public record Library(
      Path folder,
      boolean heldOut,
      Map<String, String> checksums,
      String setting,
      List<Edit> canarySupport) {
    String name() {
      return String.valueOf(folder.getFileName());
    }
  }

  /** Replaces {@code lines} lines of the pristine file; the first line has the number 1. */
  public record Edit(String file, int line, int lines, String with) {}

  /**
   * A check in the correct server that notes when the bug would have been triggered.
   *
   * @param insertions empty if the server is already built
   * @param rare whether version 1.0 triggers it in fewer than one trial per CPU minute
   */
  public record Canary(List<Edit> insertions, boolean rare) {}

  /** Reads the libraries in a folder. Each one's mutants are followed by its unmodified form. */
  public static List<Mutant> readAll(Path libraries) throws IOException {
    List<Mutant> all = new ArrayList<>();
    try (Stream<Path> folders = Files.list(libraries)) {
      for (Path folder : folders.sorted().toList()) {
        if (Files.exists(folder.resolve(FILE))) {
          all.addAll(readLibrary(folder));
        }
      }
    }
    return all;
  }

  /** Reads the mutants of the library in a folder, followed by its unmodified form. */
  public static List<Mutant> readLibrary(Path folder) throws IOException {
    try {
      return parse(folder, YamlFile.read(folder.resolve(FILE)));
    } catch (IllegalArgumentException malformed) {
      throw NoInputException.of(malformed);
    }
  }

  private static List<Mutant> parse(Path folder, YamlValue file) {
    YamlValue top = file.withKeys("library held-out files setting canary-support mutants");
    Map<String, String> checksums =
        top.get("files").map("(?!/|.*\\.\\.).+", "a path inside ./source", YamlValue::scalar);
    YamlValue setting = top.get("setting");
    Library library =
        new Library(
            folder,
            top.get("held-out").bool(),
            checksums,
            setting.present() ? setting.text("[\\w-]+", "the name of a setting") : "",
            insertions(checksums, top.get("canary-support")));
    List<Mutant> all = new ArrayList<>(top.get("mutants").list(each -> read(library, each)));
    all.add(new Mutant(library, UNMODIFIED, "", List.of(), false, false, null));
    top.require(
        all.stream().map(Mutant::name).distinct().count() == all.size(),
        "the mutants' names must be unique, and none may be " + UNMODIFIED);
    return all;
  }

  private static Mutant read(Library library, YamlValue entry) {
    YamlValue value = entry.withKeys("name kind rule breaks edits deadline removed canary rare");
    for (String key : List.of("rule", "breaks")) {
      value.require(value.get(key).present(), "a mutant needs the key " + key);
    }
    value.require(
        value.get("edits").present() == library.setting().isEmpty(),
        "a mutant needs either the key edits, or a file with the key setting");
    return new Mutant(
        library,
        value.get("name").text("[\\w-]+", "a name of letters, digits and hyphens"),
        value.get("kind").oneOf("kind", KINDS),
        value.get("edits").list(each -> replacement(library, each)),
        value.get("deadline").present() && value.get("deadline").bool(),
        value.get("removed").present(),
        canary(library, value));
  }

  private static @Nullable Canary canary(Library library, YamlValue mutant) {
    YamlValue value = mutant.get("canary");
    boolean rare = mutant.get("rare").present() && mutant.get("rare").bool();
    boolean built = !library.setting().isEmpty();
    if (!value.present() || (built && !value.bool())) {
      mutant.require(!rare, "a rare mutant needs a canary");
      return null;
    }
    return new Canary(built ? List.of() : insertions(library.checksums(), value), rare);
  }

  /** A canary may only add lines, since the server must stay correct. */
  private static List<Edit> insertions(Map<String, String> files, YamlValue list) {
    return list.list(each -> edit(files, each.withKeys("file line with"), 0));
  }

  private static Edit replacement(Library library, YamlValue entry) {
    YamlValue value = entry.withKeys("file line lines with");
    return edit(library.checksums(), value, value.get("lines").integer(0, MOST_LINES));
  }

  private static Edit edit(Map<String, String> files, YamlValue value, int lines) {
    return new Edit(
        value.get("file").oneOf("file", files.keySet()),
        value.get("line").integer(1, MOST_LINES),
        lines,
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

  /** Whether it has no bug. */
  public boolean unmodified() {
    return name.equals(UNMODIFIED);
  }

  /** The options of Assay that switch the bug on, if a setting does that. */
  List<String> options() {
    return library.setting.isEmpty() || unmodified()
        ? List.of()
        : List.of("--set", library.setting + "=" + name);
  }

  /** This server, with the canaries of those among {@code all} that belong to its library. */
  Mutant withCanaries(List<Mutant> all) {
    List<Edit> more = new ArrayList<>(library.canarySupport);
    for (Mutant each : all) {
      if (each.library.equals(library) && each.canary != null) {
        more.addAll(each.canary.insertions);
      }
    }
    more.addAll(edits);
    return new Mutant(library, name, kind, more, deadline, removed, canary);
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
