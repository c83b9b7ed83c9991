package dev.assay.tools.published;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.linux.Program;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.NoInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * ZooKeeper releases, each a folder of jars named after its version. Missing ones are fetched by
 * the user's Maven (the program {@code maven}), with its settings and repository.
 */
public record Releases(Path folder, String maven) {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy";

  public Releases {
    folder = folder.toAbsolutePath().normalize();
  }

  Path jars(String release) {
    return folder.resolve(release);
  }

  List<String> missing(Collection<String> releases) {
    return releases.stream().distinct().filter(each -> !Files.isDirectory(jars(each))).toList();
  }

  /** Throws {@link NoInputException} if a release's folder exists but lacks its server jar. */
  void requireAsNamed(Collection<String> releases) {
    for (String release : releases) {
      Path server = jars(release).resolve("zookeeper-" + release + ".jar");
      if (Files.isDirectory(jars(release)) && !Files.isRegularFile(server)) {
        throw new NoInputException(
            server + " is missing; delete its folder to download the release again", null);
      }
    }
  }

  /** The jars that a release's server needs, each as {@code group:artifact:version}. */
  private static List<String> artifacts(String release) {
    List<String> all = new ArrayList<>();
    all.add("org.apache.zookeeper:zookeeper:" + release);
    all.add("org.slf4j:slf4j-api:2.0.17");
    all.add("org.slf4j:slf4j-simple:2.0.17");
    if (release.startsWith("3.4.")) {
      // 3.4 registers log4j's MBeans, whichever logger it uses.
      all.add("log4j:log4j:1.2.17");
    } else {
      all.add("org.apache.zookeeper:zookeeper-jute:" + release);
      all.add("io.dropwizard.metrics:metrics-core:4.1.12.1");
      all.add("org.xerial.snappy:snappy-java:1.1.10.5");
      all.add("commons-io:commons-io:2.17.0");
      all.add("commons-lang:commons-lang:2.6");
    }
    return all;
  }

  /**
   * Fetches releases; each gets its folder only once all its jars are there. Throws {@link
   * EnvironmentException} if Maven is missing or fails.
   */
  void fetch(List<String> releases) throws IOException, InterruptedException {
    if (!maven.contains("/") && !Program.isThere(maven)) {
      throw new EnvironmentException(
          ("Maven is needed to download ZooKeeper but was not found: install Maven, or put the jars"
                  + " of ZooKeeper %s into %s")
              .formatted(releases.getFirst(), jars(releases.getFirst())));
    }
    OutputException.unlessWritten(folder, () -> Files.createDirectories(folder));
    Path work = Files.createTempDirectory(folder, "fetching-");
    try {
      run(Files.writeString(work.resolve("pom.xml"), pom(releases)), releases);
      for (String release : missing(releases)) {
        Files.move(work.resolve(release), jars(release));
      }
    } finally {
      RunFiles.delete(work);
    }
  }

  private static String pom(List<String> releases) {
    StringBuilder items = new StringBuilder();
    for (String release : releases) {
      for (String artifact : artifacts(release)) {
        String[] parts = artifact.split(":", -1);
        items.append(
            """
                  <artifactItem>
                    <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>
                    <outputDirectory>${project.basedir}/%s</outputDirectory>
                  </artifactItem>
            """
                .formatted(parts[0], parts[1], parts[2], release));
      }
    }
    return """
    <project xmlns="http://maven.apache.org/POM/4.0.0">
      <modelVersion>4.0.0</modelVersion>
      <groupId>dev.assay</groupId>
      <artifactId>releases</artifactId>
      <version>1</version>
      <packaging>pom</packaging>
      <build><plugins><plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration><artifactItems>
    %s    </artifactItems></configuration>
      </plugin></plugins></build>
    </project>
    """
        .formatted(items);
  }

  private void run(Path pom, List<String> releases) throws IOException, InterruptedException {
    Path log = folder.resolve("maven.log");
    Process process =
        new ProcessBuilder(maven, "-B", "-f", pom.toString(), GOAL)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      boolean ended = process.waitFor(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
      if (!ended || process.exitValue() != 0) {
        String what =
            String.join(", ", releases)
                + (ended ? "" : " within " + LIMIT.toMinutes() + " minutes");
        throw new EnvironmentException(
            "Maven could not download ZooKeeper %s; see its output in %s".formatted(what, log));
      }
    } finally {
      process.destroyForcibly();
    }
  }
}
