package dev.assay.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamedPathsTest {
  @TempDir private Path temporary;

  @ParameterizedTest
  @CsvSource({
    "ready: test -S TMP/{{name}}.sock, true",
    "command: db --socket=TMP/{{name}}-{{port}}, true",
    "command: db unix://TMP/report, true",
    "command: db --sockets TMP, true",
    "program: python3 {{here}}/client.py, true",
    "command: db --lock TMP/db-{{ port }}.lock TMP/.s.5432, false",
    "command: TMP/project/db --data TMP/project/{{name}}, false",
    "command: db {{data}}TMP/x /varTMP/x TMPx, false",
    "'  # not in TMP/x', false"
  })
  void aFolderStaysSharedIfProgramsMayMeetAtANewPathInIt(String line, boolean shared)
      throws Exception {
    Path here = Files.createDirectory(temporary.resolve("project"));
    Files.writeString(here.resolve("client.py"), "open('" + temporary + "/token')");
    Path file =
        Files.writeString(here.resolve("assay.yaml"), line.replace("TMP", temporary.toString()));
    NamedPaths named = NamedPaths.in(file.toString(), List.of());
    assertThat(named.below(temporary, OptionalInt.of(5432)).isPresent()).isEqualTo(shared);
  }
}
