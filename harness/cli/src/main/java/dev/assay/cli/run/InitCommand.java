package dev.assay.cli.run;

import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies an example project, as a starting point for testing the user's server. */
@Command(name = "init")
public final class InitCommand extends Subcommand {
  private static final String SKELETON = "skeleton/";
  private static final String README = "README.md";

  /** The files of examples/own-server, which are part of the command line's jar. */
  private static final List<String> FILES =
      List.of(
          README,
          "build.sh",
          "pom.xml",
          "client.py",
          "src/main/java/own/HttpRegisters.java",
          "src/main/java/own/Server.java",
          "src/main/java/own/package-info.java",
          "src/main/resources/META-INF/services/dev.assay.plugin.OwnServer");

  /** The files of examples/store, by language. */
  private static final Map<String, List<String>> STORE =
      Map.of(
          "python",
          List.of("test.sh", "server.py", "client.py"),
          "go",
          List.of("test.sh", "server/main.go", "client/main.go"),
          "java",
          List.of(
              "test.sh",
              "src/main/java/store/StorePlugin.java",
              "src/main/java/store/StoreServer.java",
              "src/main/java/store/package-info.java",
              "src/main/resources/META-INF/services/dev.assay.plugin.OwnServer"));

  /** The files of examples/raft-java. */
  private static final List<String> RAFT =
      List.of(
          README,
          "pom.xml",
          "assay.yaml",
          "ask.sh",
          "client.py",
          "src/main/java/raft/FileStore.java",
          "src/main/java/raft/Member.java",
          "src/main/java/raft/Network.java",
          "src/main/java/raft/Replica.java",
          "src/main/java/raft/Server.java",
          "src/main/java/raft/SteadyClock.java",
          "src/main/java/raft/Values.java",
          "src/main/java/raft/package-info.java",
          "src/main/resources/simplelogger.properties",
          "src/test/java/raft/SearchIT.java");

  /** The files of examples/application. */
  private static final List<String> APPLICATION =
      List.of(
          README,
          "pom.xml",
          "src/main/java/app/Coordinator.java",
          "src/main/java/app/package-info.java",
          "src/main/resources/simplelogger.properties",
          "src/test/java/app/CoordinatorIT.java");

  private static final List<String> KINDS = List.of("registers", "kv", "queue", "lock");

  /** Lines between the comments {@code for KIND…} and {@code end}. */
  private static final Pattern PART =
      Pattern.compile("(?ms)^\\h*(?:#|//) for ([a-z ]+)\\n(.*?)^\\h*(?:#|//) end\\n");

  private static final Pattern LINK = Pattern.compile("]\\(\\.\\./\\.\\./([^)]*)\\)");

  @Parameters(paramLabel = "DIR", descriptionKey = "folder")
  private Path folder = Path.of("");

  @Option(names = "--kind", paramLabel = "KIND", split = ",")
  private List<String> kinds = List.of();

  @Option(names = "--language")
  private @Nullable String language;

  @Option(names = "--description")
  private boolean description;

  @Option(names = "--raft")
  private boolean raft;

  @Option(names = "--application")
  private boolean application;

  @Override
  public Integer call() throws IOException {
    Map<String, String> files = files();
    OutputException.unlessWritten(folder, this::requireEmpty);
    Path home = Path.of(System.getProperty("assay.home", "")).toAbsolutePath().normalize();
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey());
      String text = located(ofKinds(text(file.getValue())), home);
      OutputException.unlessWritten(path, () -> Files.createDirectories(path.resolveSibling("")));
      OutputException.unlessWritten(path, () -> Files.writeString(path, text));
    }
    System.out.printf("created %s; see its %s for the next steps%n", folder, README);
    return ExitCode.VALID;
  }

  /** Maps each file to write to the resource that it is copied from. */
  private Map<String, String> files() {
    Map<String, String> files = new TreeMap<>();
    if (application) {
      UsageException.refuse(
          raft || description || !kinds.isEmpty() || (language != null && !language.equals("java")),
          "--application writes a Java project, and takes no other template; for another language,"
              + " use --description --kind lock");
      APPLICATION.forEach(file -> files.put(file, "application/" + file));
      return files;
    }
    if (raft) {
      refuseOtherTemplates();
      RAFT.forEach(file -> files.put(file, "raft-java/" + file));
      return files;
    }
    if (description) {
      boolean lock = kinds.equals(List.of("lock"));
      UsageException.refuse(
          (!kinds.isEmpty() && !lock) || language != null,
          "--description cannot be combined with --kind or --language, except with --kind lock");
      List.of(README, "assay.yaml", lock ? "leases.py" : "server.py", "client.py")
          .forEach(file -> files.put(file, (lock ? "lock-library/" : "described/") + file));
      return files;
    }
    if (kinds.isEmpty() && language == null) {
      FILES.forEach(file -> files.put(file, SKELETON + file));
      return files;
    }
    return filesOfStore();
  }

  private Map<String, String> filesOfStore() {
    Map<String, String> files = new TreeMap<>();
    for (String kind : kinds) {
      if (!KINDS.contains(kind)) {
        throw UsageException.unknown("kind", kind, KINDS);
      }
    }
    String chosen = language == null ? "java" : language;
    List<String> names = STORE.get(chosen);
    if (names == null) {
      throw UsageException.unknown("language", chosen, STORE.keySet().stream().sorted().toList());
    }
    names.forEach(file -> files.put(file, "store/" + chosen + "/" + file));
    files.put(README, "store/" + README);
    if (chosen.equals("java")) {
      files.put("build.sh", SKELETON + "build.sh");
    }
    return files;
  }

  private void refuseOtherTemplates() {
    UsageException.refuse(
        description || !kinds.isEmpty(), "--raft cannot be combined with --description or --kind");
    UsageException.refuse(
        language != null && !language.equals("java"),
        "--raft writes only a Java project: omit --language, or see"
            + " docs/guides/raft-library.md for Go");
  }

  private String ofKinds(String text) {
    List<String> wanted = kinds.isEmpty() ? List.of(KINDS.getFirst()) : kinds;
    return PART.matcher(text)
        .replaceAll(part ->
            Collections.disjoint(wanted, List.of(part.group(1).split(" ")))
                ? ""
                : Matcher.quoteReplacement(part.group(2)));
  }

  private void requireEmpty() throws IOException {
    try (Stream<Path> inside = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
      if (inside.findAny().isPresent()) {
        throw new OutputException(
            folder + " is not empty; choose a new or empty folder", new IOException("not empty"));
      }
    }
  }

  private static String text(String file) throws IOException {
    try (InputStream in = InitCommand.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new IOException("the file " + file + " is missing from Assay's own jar");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /**
   * Makes the example's relative paths to Assay absolute, since the new folder may be anywhere.
   * Each path is quoted as its link, command, script or pom requires.
   */
  static String located(String text, Path home) {
    boolean release = Files.exists(home.resolve("VERSION"));
    String tool = PastedCommand.quoted(home.resolve(release ? "bin/assay" : "assay").toString());
    String jdk = PastedCommand.quoted(System.getProperty("java.home"));
    return LINK.matcher(text)
        .replaceAll(link -> Matcher.quoteReplacement("](<" + home + "/" + link.group(1) + ">)"))
        .replace(
            "${project.basedir}/../..", home.toString().replace("&", "&amp;").replace("<", "&lt;"))
        .replace("${ASSAY:-../..}", "${ASSAY:-" + PastedCommand.quoted(home.toString()) + "}")
        .replace("../../../assay", "../../assay")
        .replace("../../assay", tool)
        .replace(
            "${assay.home}/target/dist", release ? "${assay.home}" : "${assay.home}/target/dist")
        .replace("\njdk=\n", "\njdk=" + jdk + "\n");
  }
}
