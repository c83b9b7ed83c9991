package dev.assay.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Member;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java that users copy from the manual and the examples fits this build. */
final class ManualJavaTest {
  private static final SourceTree TREE = SourceTree.ofProject();
  private static final Path API_PAGE = Path.of("docs/reference/compatibility.md");

  @Test
  void theCodeBlocksAndTheExamplesCompile(@TempDir Path classes) throws IOException {
    List<JavaFileObject> sources = new ArrayList<>();
    String quoted = examples().stream().map(ManualJavaTest::text).collect(joining("\n"));
    for (Path page : manual()) {
      for (MatchResult block : find("(?sm)^ *```java\n(.*?)^ *```$", text(page))) {
        if (!quoted.contains(block.group(1).strip())) {
          sources.add(source(page + "/Block" + sources.size() + ".java", unit(block)));
        }
      }
    }
    assertThat(sources).hasSizeGreaterThanOrEqualTo(5);
    // The release tier builds the others, with the libraries that they test.
    List<Path> examples =
        examples().stream()
            .filter(file ->
                !file.startsWith("examples/recipes") && !file.startsWith("examples/application"))
            .toList();
    assertThat(examples).hasSizeGreaterThanOrEqualTo(4);
    examples.forEach(file -> sources.add(source(file.toString(), text(file))));

    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter messages = new StringWriter();
    String siblings =
        examples.stream()
            .map(file -> TREE.root().resolve(file).toString())
            .map(file -> file.replaceFirst("(/src/\\w+/java)/.*|/[^/]*$", "$1"))
            .collect(joining(":"));
    List<String> options = List.of("-proc:none", "-sourcepath", siblings, "-d", classes.toString());
    try (var files = compiler.getStandardFileManager(null, null, UTF_8)) {
      boolean compiled = compiler.getTask(messages, files, null, options, null, sources).call();
      assertThat(compiled).as("%s", messages).isTrue();
    }
  }

  @Test
  void theMembersThatTheTextNamesExist() throws ClassNotFoundException {
    String manual = manual().stream().map(ManualJavaTest::text).collect(joining("\n"));
    List<String> named = new ArrayList<>();
    for (String name : api()) {
      String binaryName = name.replaceFirst("(\\.[A-Z]\\w*)\\.", "$1\\$");
      Class<?> type = Class.forName(binaryName, false, getClass().getClassLoader());
      for (MatchResult use : find("`" + type.getSimpleName() + "\\.(?!java\\b)(\\w+)", manual)) {
        named.add(use.group(1));
        assertThat(members(type)).as(name).contains(use.group(1));
      }
    }
    assertThat(named).contains("NIL", "STRETCHES", "of");
  }

  @Test
  void theCompatibilityPageListsEveryImportedClass() {
    List<String> imported =
        Stream.concat(manual().stream(), examples().stream())
            .flatMap(file -> find("import (dev\\.assay\\.[\\w.]+);", text(file)).stream())
            .map(found -> found.group(1))
            .toList();
    assertThat(imported).isNotEmpty().isSubsetOf(api());
  }

  /** A block that has only methods becomes part of a workload, with the whole API imported. */
  private static String unit(MatchResult block) {
    String code = block.group(1);
    if (!find("(?m)^(\\w+ )*class ", code).isEmpty()) {
      return code;
    }
    String imports = api().stream().map(name -> "import " + name + ";").collect(joining());
    return "import java.util.*; %s abstract class Methods%d implements Workload { %s }"
        .formatted(imports, Integer.toUnsignedLong(code.hashCode()), code);
  }

  /** The qualified names of the classes in the compatibility page's table. */
  private static List<String> api() {
    List<String> names = new ArrayList<>();
    for (MatchResult row : find("\\| `(dev\\.assay[\\w.]*)` \\|(.*)", text(API_PAGE))) {
      find("`([\\w.]+)`", row.group(2)).forEach(it -> names.add(row.group(1) + "." + it.group(1)));
    }
    return names;
  }

  private static List<String> members(Class<?> type) {
    return Stream.concat(
            Stream.<Member[]>of(type.getMethods(), type.getFields())
                .flatMap(Stream::of)
                .map(Member::getName),
            Stream.of(type.getClasses()).map(Class::getSimpleName))
        .toList();
  }

  private static List<Path> manual() {
    return TREE.ending(".md").stream()
        .filter(page ->
            page.startsWith("docs") || page.startsWith("examples") || page.startsWith("README.md"))
        .toList();
  }

  private static List<Path> examples() {
    return TREE.ending(".java").stream()
        .filter(file -> file.startsWith("examples") && text(file).contains("import dev.assay."))
        .toList();
  }

  private static JavaFileObject source(String name, String code) {
    return new SimpleJavaFileObject(URI.create("string:///" + name), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return code;
      }
    };
  }

  private static String text(Path file) {
    return String.join("\n", TREE.lines(file));
  }

  private static List<MatchResult> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().toList();
  }
}
