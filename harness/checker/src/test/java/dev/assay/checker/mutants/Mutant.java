package dev.assay.checker.mutants;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * A bug to plant in a checker.
 *
 * @param name what it does
 * @param file the source, below {@code dev/assay/checker}
 * @param test the test that must fail, below {@code dev.assay.checker}
 * @param line a line that stands in the source once, without the blanks around it
 * @param with what replaces it
 */
record Mutant(String name, String file, String test, String line, String with) {
  private static final Path SOURCES = Path.of("src", "main", "java", "dev", "assay", "checker");
  private static final String LIST = "mutants.txt";
  private static final int WORD = "name   ".length();
  private static final List<String> WORDS = List.of("name", "file", "test", "line", "with");

  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /** Shared, because indexing the JDK and the class path costs more than compiling one file. */
  private static final StandardJavaFileManager FILES =
      COMPILER.getStandardFileManager(null, null, StandardCharsets.UTF_8);

  /** All that are listed. */
  static List<Mutant> all() throws IOException {
    List<Mutant> all = new ArrayList<>();
    List<String> values = new ArrayList<>();
    for (String line : list()) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String word = WORDS.get(values.size());
      if (!line.startsWith(word)) {
        throw new IOException("%s: %s is missing before: %s".formatted(LIST, word, line));
      }
      values.add(line.substring(WORD).strip());
      if (values.size() == WORDS.size()) {
        all.add(
            new Mutant(values.get(0), values.get(1), values.get(2), values.get(3), values.get(4)));
        values.clear();
      }
    }
    if (!values.isEmpty()) {
      throw new IOException("%s: the last mutant is incomplete: %s".formatted(LIST, values));
    }
    return all;
  }

  private static List<String> list() throws IOException {
    try (InputStream in = Mutant.class.getResourceAsStream(LIST)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .toList();
    }
  }

  /** The source with the bug in it. */
  String planted() throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(SOURCES.resolve(file)));
    List<Integer> places = new ArrayList<>();
    for (int at = 0; at < lines.size(); at++) {
      if (lines.get(at).strip().equals(line)) {
        places.add(at);
      }
    }
    if (places.size() != 1) {
      throw new IOException(
          "%s: this line stands in %s %d times: %s".formatted(LIST, file, places.size(), line));
    }
    lines.set(places.getFirst(), with);
    return String.join("\n", lines);
  }

  /** Compiles the source with the bug in it, and returns the folder of its classes. */
  Path compiled(Path folder) throws IOException {
    Path source = Files.writeString(folder.resolve(Path.of(file).getFileName()), planted());
    Path classes = Files.createDirectories(folder.resolve("classes"));
    FILES.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
    StringWriter errors = new StringWriter();
    List<String> options = List.of("-proc:none", "-nowarn");
    if (!COMPILER
        .getTask(errors, FILES, null, options, null, FILES.getJavaFileObjects(source))
        .call()) {
      throw new IOException("'%s' does not compile: %s".formatted(name, errors));
    }
    return classes;
  }

  @Override
  public String toString() {
    return name;
  }
}
