import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * Applies the compiler options of the profile {@code lint} to a built project, in one JVM. Maven
 * starts a compiler for each module, and spends most of its time warming up Error Prone.
 *
 * <p>Run it in the project's folder, with Error Prone on the class path. Each module needs its test
 * class path in {@code target/classpath}. An argument names a file that lists the sources to check;
 * without one, all are checked.
 */
final class Lint {
  private Lint() {}

  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    String pom = Files.readString(Path.of("pom.xml"));
    List<String> options = new ArrayList<>(elements(pom, "arg"));
    options.removeIf(option -> option.startsWith("-J"));
    if (options.stream().noneMatch(option -> option.startsWith("-Xplugin:ErrorProne"))) {
      throw new IllegalStateException("pom.xml has no options for Error Prone");
    }
    options.addAll(List.of("-Werror", "-Xlint:-path", "-implicit:none", "-d", "target/lint"));
    options.addAll(List.of("-processorpath", System.getProperty("java.class.path")));
    Predicate<Path> chosen = _ -> true;
    if (arguments.length > 0) {
      List<String> listed = Files.readAllLines(Path.of(arguments[0]));
      chosen = source -> listed.stream().anyMatch(source::endsWith);
    }
    Predicate<Path> wanted = chosen;
    List<Callable<Boolean>> checks = new ArrayList<>();
    for (String module : elements(pom, "module")) {
      checks.add(() -> check(Path.of(module), "main", "compile", options, wanted));
      checks.add(() -> check(Path.of(module), "test", "testCompile", options, wanted));
    }
    boolean clean = true;
    try (var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      for (Future<Boolean> each : threads.invokeAll(checks)) {
        clean &= each.get();
      }
    }
    System.exit(clean ? 0 : 1);
  }

  /** Checks the files that Maven compiled in this goal. */
  private static boolean check(
      Path module, String folder, String goal, List<String> options, Predicate<Path> wanted)
      throws IOException {
    if (!Files.isDirectory(module.resolve("src", folder, "java"))) {
      return true;
    }
    Path target = module.resolve("target");
    Path status = target.resolve("maven-status/maven-compiler-plugin", goal, "default-" + goal);
    List<String> sources =
        Files.readAllLines(status.resolve("inputFiles.lst")).stream()
            .filter(each -> wanted.test(Path.of(each)))
            .toList();
    if (sources.isEmpty()) {
      return true;
    }
    String tests = folder.equals("test") ? target.resolve("test-classes") + ":" : "";
    List<String> words = new ArrayList<>(options);
    words.add("-cp");
    words.add(
        tests + target.resolve("classes") + ":" + Files.readString(target.resolve("classpath")));
    words.addAll(sources);
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    String[] all = words.toArray(String[]::new);
    int code = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, all);
    String text = messages.toString(Charset.defaultCharset());
    System.out.print("lint: %s (%s): %d files%n%s".formatted(module, folder, sources.size(), text));
    return code == 0;
  }

  private static List<String> elements(String xml, String name) {
    Pattern element = Pattern.compile("<%1$s>(.*)</%1$s>".formatted(name));
    return element.matcher(xml).results().map(found -> found.group(1)).toList();
  }
}
