package dev.assay.engine.define;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.virtual.linux.DescriptionFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassDumpTest {
  @TempDir private Path here;

  @Test
  void theClassPathIsThatOfTheLastJvmInTheLog() {
    String log =
        """
            java.class.path = format.jar
        formatted
            java.class.path = lib/a.jar
                lib/b c.jar
            java.class.version = 61.0
        """;
    assertThat(ClassDump.property(log, "java.class.path"))
        .containsExactly("lib/a.jar", "lib/b c.jar");
    assertThat(ClassDump.property(log, "java.home")).isEmpty();
  }

  @Test
  void onlyTheJarsBeforeTheFirstFolderAreArchivedAndByPathsThatAreTheSameInEveryCopy()
      throws IOException {
    Files.createFile(here.resolve("a.jar"));
    Files.createFile(here.resolve("b.jar"));
    Files.createDirectory(here.resolve("classes"));
    List<String> path = List.of(DescriptionFolder.HERE + "/a.jar", "classes", "b.jar");
    assertThat(ClassDump.jars(path, here)).containsExactly("a.jar");
  }
}
