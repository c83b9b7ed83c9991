package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A local repository of Maven's as it is after {@code mvn install} of this build, which tests must
 * not do: it is the one that this build uses, by links, and the modules as they are packaged.
 */
record LocalRepository(Path folder) {
  private static final Pattern ARTIFACT =
      Pattern.compile("</parent>\\s*<artifactId>([^<]+)</artifactId>");
  private static final Pattern VERSION = Pattern.compile("<version>([^<]+)</version>");

  /** In this module's target folder, where an earlier one may lie. */
  static LocalRepository create() throws IOException {
    Path folder = SourceTree.ofProject().root().resolve("harness/cli/target/repository");
    // Surefire and failsafe tell their tests where it is.
    Path used = Path.of(System.getProperty("localRepository", home()));
    link(used, folder, "dev");
    link(used.resolve("dev"), folder.resolve("dev"), "assay");
    SourceTree tree = SourceTree.ofProject();
    String text = Files.readString(tree.root().resolve("pom.xml"));
    String version = found(VERSION, text);
    install(folder, "assay", version, tree.root().resolve("pom.xml"), null);
    install(folder, "assay-bom", version, tree.root().resolve("bom/pom.xml"), null);
    for (String module : tree.modules()) {
      Path pom = tree.root().resolve(module).resolve("pom.xml");
      String artifact = found(ARTIFACT, Files.readString(pom));
      if (Files.isDirectory(pom.resolveSibling("src/main/java"))) {
        install(folder, artifact, version, pom, artifact + "-" + version + ".jar");
      }
    }
    return new LocalRepository(folder);
  }

  private static String home() {
    return Path.of(System.getProperty("user.home"), ".m2", "repository").toString();
  }

  private static void link(Path from, Path to, String except) throws IOException {
    Files.createDirectories(to);
    assertThat(from).isDirectory();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(from)) {
      for (Path entry : entries) {
        Path name = Objects.requireNonNull(entry.getFileName());
        if (!name.toString().equals(except)) {
          replace(to.resolve(name), entry);
        }
      }
    }
  }

  private static void replace(Path link, Path target) throws IOException {
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, target);
  }

  private static String found(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    assertThat(matcher.find()).as("%s in a pom.xml", pattern).isTrue();
    return matcher.group(1);
  }

  private static void install(
      Path repository, String artifact, String version, Path pom, @Nullable String jar)
      throws IOException {
    Path folder = repository.resolve("dev/assay").resolve(artifact).resolve(version);
    Files.createDirectories(folder);
    replace(folder.resolve(artifact + "-" + version + ".pom"), pom);
    if (jar != null) {
      Path packaged = pom.resolveSibling("target").resolve(jar);
      assertThat(packaged).as("run by mvn verify").isRegularFile();
      replace(folder.resolve(jar), packaged);
    }
  }
}
