package dev.assay.tools.published;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.EnvironmentException;
import dev.assay.engine.NoInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fetching releases, with a script in the place of Maven. */
final class ReleasesTest {
  private static final List<String> WANTED = List.of("3.4.5");

  @TempDir private Path folder;

  /** The script makes the release's folder beside the pom, which is its third word. */
  private Releases fetchedBy(String end) throws IOException {
    Path maven = folder.resolve("mvn");
    Files.writeString(maven, "#!/bin/sh\nd=${3%/*}/3.4.5; mkdir \"$d\"; cp \"$3\" \"$d\"; " + end);
    Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));
    return new Releases(folder.resolve("releases"), maven.toString());
  }

  @Test
  void aFetchedReleaseIsNotMissing() throws Exception {
    Releases releases = fetchedBy("exit 0");
    releases.fetch(WANTED);
    assertThat(releases.missing(List.of("3.4.5", "3.4.6", "3.4.6"))).containsExactly("3.4.6");
    assertThat(releases.jars("3.4.5").resolve("pom.xml"))
        .content()
        .contains("<artifactId>zookeeper</artifactId><version>3.4.5</version>");
  }

  @Test
  void aFetchThatFailsLeavesNothingButItsLog() throws IOException {
    Releases releases = fetchedBy("echo no network; exit 1");
    assertThatThrownBy(() -> releases.fetch(WANTED))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContainingAll("3.4.5", "maven.log");
    assertThat(releases.folder().toFile().list()).containsExactly("maven.log");
  }

  @Test
  void aFolderOfAnotherReleaseIsRefused() throws IOException {
    Releases releases = new Releases(folder, "mvn");
    releases.requireAsNamed(WANTED);
    Files.createFile(Files.createDirectory(releases.jars("3.4.5")).resolve("zookeeper-3.9.5.jar"));
    assertThatThrownBy(() -> releases.requireAsNamed(WANTED))
        .isInstanceOf(NoInputException.class)
        .hasMessageContaining("zookeeper-3.4.5.jar is missing");
  }

  @Test
  void withoutMavenTheErrorNamesTheFolderForTheJars() {
    assertThatThrownBy(() -> new Releases(folder, "no-such-maven").fetch(WANTED))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageEndingWith(folder.resolve("3.4.5").toString());
  }
}
