import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Packs target/dist and the manual, with a Java runtime and without, and writes the checksums. In
 * the project's root: {@code Release.java VERSION FOLDER}.
 */
final class Release {
  /** All of Java SE, since plugins may use any of it, and the compiler that builds them. */
  private static final String MODULES =
      "java.se,jdk.compiler,jdk.httpserver,jdk.jartool,jdk.jfr,jdk.management,"
          + "jdk.naming.dns,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs";

  /** The manual, and everything that its links and commands name. */
  private static final List<String> MANUAL =
      List.of(":(glob)*.md", "LICENSE", "docs", "examples", "results", "reference-server/docs");

  /** A link to Assay's own sources, which are not packed. Only its text remains. */
  private static final String SOURCE_LINK =
      "\\[([^]]+)]\\((?:\\.\\./)*"
          + "(?:harness|nemesis|reference-server(?!/docs)|tools|workloads)/[^)]*\\)";

  private static final long MOST_BYTES = 150_000_000;
  private static final Path FLAGS =
      Path.of("harness/core/src/main/resources/dev/assay/core/run/jvm-flags.properties");

  void main(String[] arguments) throws IOException, InterruptedException {
    String name = "assay-" + arguments[0];
    Path out = Path.of(arguments[1]).toAbsolutePath();
    Path stage = Files.createTempDirectory(out, "release");
    try {
      Path home = stage.resolve(name);
      run("cp", "assay", Files.createDirectories(home.resolve("bin")));
      Files.createSymbolicLink(home.resolve("assay"), Path.of("bin", "assay"));
      copyManual(home, stage);
      run("cp", ".build/Dockerfile", FLAGS, "target/dist/COMMIT", home);
      Files.writeString(home.resolve("VERSION"), arguments[0] + "\n");
      copyJars(Path.of("target", "dist"), home);
      pack(stage, name, out.resolve(name + ".tar.gz"));
      run(
          Path.of(System.getProperty("java.home"), "bin", "jlink"),
          flags("quick").stream().map(flag -> "-J" + flag).toList(),
          "--add-modules=" + MODULES,
          "--output=" + home.resolve("runtime"),
          "--no-header-files",
          "--no-man-pages",
          // Windows and fonts, which a headless harness never loads.
          "--exclude-files=**/libawt_xawt.so,**/libsplashscreen.so,"
              + "**/libfontmanager.so,**/libfreetype.so",
          "--strip-java-debug-attributes");
      run(home.resolve("runtime", "bin", "java"), "-Xshare:dump", "-Xlog:disable");
      linkServer(home, stage);
      linkCheck(home, stage);
      String machine = System.getProperty("os.arch").replace("amd64", "x86_64");
      String withJava = name + "-linux-" + machine + ".tar.gz";
      pack(stage, name, out.resolve(withJava));
      run(
          command("sha256sum", name + ".tar.gz", withJava)
              .directory(out.toFile())
              .redirectOutput(out.resolve("SHA256SUMS").toFile()));
    } finally {
      run("rm", "-rf", stage);
    }
  }

  /** Copies only files that git tracks, and so nothing that an example has built or downloaded. */
  private static void copyManual(Path home, Path stage) throws IOException, InterruptedException {
    Path list = stage.resolve("tracked");
    run(command("git", "ls-files", "-z", "--", MANUAL).redirectOutput(list.toFile()));
    List<String> files = List.of(Files.readString(list).split("\0"));
    run("cp", "-P", "--parents", "--", files, home);
    for (String name : files) {
      Path file = home.resolve(name);
      if (name.matches("examples/.*\\.(xml|yaml)")) {
        // The folders of jars are at the top of a release, and under target/dist in a checkout.
        Files.writeString(file, Files.readString(file).replace("/target/dist/", "/"));
      } else if (name.endsWith(".md")) {
        Files.writeString(file, Files.readString(file).replaceAll(SOURCE_LINK, "$1"));
      }
    }
  }

  /** As the launcher does in a checkout: servers then start in half the time. */
  private static void linkServer(Path home, Path stage) throws IOException, InterruptedException {
    run(
        home.resolve("runtime", "bin", "java"),
        "-XX:AOTCacheOutput=" + home.resolve("server.aot"),
        flags("portable", "training", "collector", "unsafe"),
        "-Xlog:disable",
        "-cp",
        classPath(home.resolve("server")),
        "dev.assay.server.runtime.ImageTraining",
        stage.resolve("rehearsal"));
  }

  private static void linkCheck(Path home, Path stage) throws IOException, InterruptedException {
    Path java = home.resolve("runtime", "bin", "java");
    String jars = classPath(home.resolve("lib"));
    String training = "dev.assay.cli.CheckTraining";
    run(
        command(java, "-cp", jars, training, "write", stage.resolve("checks"))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
    run(
        command(
                java,
                "-XX:AOTCacheOutput=" + home.resolve("check.aot"),
                flags("portable", "collector"),
                "-Xmx256m",
                "-Xlog:disable",
                "-cp",
                jars,
                training,
                "check",
                stage.resolve("checks"))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
  }

  /** In the launcher's order, which a cache depends on. */
  private static String classPath(Path folder) throws IOException {
    try (Stream<Path> jars = Files.list(folder)) {
      return String.join(":", jars.sorted().map(Path::toString).toList());
    }
  }

  /** A jar that several class paths have is stored once. */
  private static void copyJars(Path dist, Path home) throws IOException {
    Map<Path, Path> copied = new HashMap<>();
    try (Stream<Path> files = Files.walk(dist)) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
        Path copy = home.resolve(dist.relativize(jar));
        Files.createDirectories(copy.getParent());
        Path twin = copied.putIfAbsent(jar.getFileName(), copy);
        if (twin != null && Files.mismatch(twin, jar) < 0) {
          Files.createLink(copy, twin);
        } else {
          Files.copy(jar, copy);
        }
      }
    }
  }

  private static void pack(Path stage, String name, Path archive)
      throws IOException, InterruptedException {
    run(
        "tar",
        "-czf",
        archive,
        "--sort=name",
        "--owner=0",
        "--group=0",
        "--mode=a+rX",
        "-C",
        stage,
        name);
    IO.println(archive + ": " + Files.size(archive) / 1_000_000 + " MB");
    if (Files.size(archive) >= MOST_BYTES) {
      throw new IOException(archive + " must stay below " + MOST_BYTES / 1_000_000 + " MB");
    }
  }

  private static List<String> flags(String... groups) throws IOException {
    Properties all = new Properties();
    all.load(new StringReader(Files.readString(FLAGS)));
    return Stream.of(groups)
        .flatMap(group -> Stream.of(all.getProperty(group).split(" +")))
        .toList();
  }

  /** Each part is one word of the command, or a list of words. */
  private static ProcessBuilder command(Object... parts) {
    List<String> words =
        Stream.of(parts)
            .flatMap(part -> part instanceof List<?> list ? list.stream() : Stream.of(part))
            .map(Object::toString)
            .toList();
    return new ProcessBuilder(words);
  }

  private static void run(Object... parts) throws IOException, InterruptedException {
    run(command(parts));
  }

  /** Shows the command's messages only if it fails, since the training runs print many. */
  private static void run(ProcessBuilder command) throws IOException, InterruptedException {
    Path log = Files.createTempFile("assay-release", ".log");
    try {
      if (command.redirectOutput() == ProcessBuilder.Redirect.PIPE) {
        command.redirectOutput(log.toFile()).redirectErrorStream(true);
      }
      Process process = command.redirectError(log.toFile()).start();
      if (!process.waitFor(10, TimeUnit.MINUTES) || process.exitValue() != 0) {
        process.destroyForcibly();
        Files.copy(log, System.err);
        throw new IOException("failed: " + String.join(" ", command.command()));
      }
    } finally {
      Files.delete(log);
    }
  }
}
