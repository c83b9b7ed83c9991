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
    NamedPaths named = NamedPaths.in(file.toString(), List.of(), "");
    assertThat(named.below(temporary, OptionalInt.of(5432)).isPresent()).isEqualTo(shared);
  }

  @ParameterizedTest
  @CsvSource({
    "command: db --pid RUN/db.pid, false",
    "command: mkdir RUN/db; db --sockets RUN/db, false",
    "command: db --pid RUN/{{name}}.pid, true",
    "command: db --pid /varRUN/empty/db-$ASSAY_NODE.pid, true",
    "hooks:~  ready: test -S RUN/db.sock, true",
    "hooks:~  ready: |~    cd~~    psql -h RUN/empty, true",
    "hooks:~  ready: true~command: db --pid RUN/db.pid, false",
    "client: {program: python3 client.py}, true",
    "hooks: {ready: cat RUN/secrets/{{name}} RUN/motd ; }, false"
  })
  void runStaysSharedOnlyIfSomethingBesidesTheNodeMayUseItsFile(String lines, boolean shared)
      throws Exception {
    Path run = Files.createDirectories(temporary.resolve("run/empty")).resolveSibling("");
    Files.createFile(Files.createDirectory(run.resolve("secrets")).resolve("token"));
    Files.createFile(run.resolve("motd"));
    Files.writeString(temporary.resolve("client.py"), "open('" + run + "/db.sock')");
    String text = lines.replace("RUN", run.toString()).replace('~', '\n');
    Path file = Files.writeString(temporary.resolve("assay.yaml"), text);
    NamedPaths named = NamedPaths.in(file.toString(), List.of(), "");
    assertThat(named.belowRun(run, OptionalInt.of(5432)).isPresent()).isEqualTo(shared);
  }
}
