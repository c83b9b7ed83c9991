package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A local Maven repository with the modules of this build, since a test must not run {@code mvn
 * install}. It holds copies, because Maven rejects links.
 */
record LocalRepository(Path folder) {
  private static final Pattern ARTIFACT =
      Pattern.compile("</parent>\\s*<artifactId>([^<]+)</artifactId>");
  private static final Pattern VERSION = Pattern.compile("<version>([^<]+)</version>");

  static LocalRepository create(Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, "repository");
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

  /** Options for Maven's JVM. Other artifacts are read from the repository of this build. */
  String options() {
    Path usual = Path.of(System.getProperty("user.home"), ".m2", "repository");
    // Surefire and Failsafe set this property.
    String used = System.getProperty("localRepository", usual.toString());
    return "-Dmaven.repo.local=" + folder + " -Dmaven.repo.local.tail=" + used;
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
    Files.copy(pom, folder.resolve(artifact + "-" + version + ".pom"));
    if (jar != null) {
      Path packaged = pom.resolveSibling("target").resolve(jar);
      assertThat(packaged).as("run by mvn verify").isRegularFile();
      Files.copy(packaged, folder.resolve(jar));
    }
  }
}
