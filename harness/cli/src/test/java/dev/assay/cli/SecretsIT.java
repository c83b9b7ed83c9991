package dev.assay.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A PostgreSQL server gets its password, and no file or output of Assay has it. */
@Tag("release")
final class SecretsIT {
  private static final String PASSWORD = "swordfish-4711";
  private static final String SHORT = " --faults none --time-limit 2s --seed 1";

  /** The working directory, with the results, stdout and stderr. */
  @TempDir private Path folder;

  @TempDir private Path inputs;

  @BeforeEach
  void requirePostgres() throws IOException {
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(Program.isThere("pg_ctlcluster"), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(inputs, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @Test
  void aPasswordInTheDescriptionIsMaskedAndAReplayFindsIt() throws Exception {
    assay(0, "run" + SHORT + described(PASSWORD, "password: " + PASSWORD));

    assertThat(folder.resolve("results/latest/assay.yaml"))
        .content()
        .contains("password: REDACTED");
    assay(0, "run --replay results/latest");
  }

  @Test
  void aPasswordFileIsFoundBesideTheDescription() throws Exception {
    Files.writeString(inputs.resolve("login"), PASSWORD + "\n");

    assay(0, "run" + SHORT + described(PASSWORD, "password-file: login"));
  }

  @Test
  void aReplayAsksForAPasswordThatWasASetting() throws Exception {
    assay(0, "run" + SHORT + fromSetting());
    assertThat(folder.resolve("results/latest/junit.xml")).content().contains("--set pw=REDACTED");

    assertThat(assay(64, "run --replay results/latest").lines())
        .singleElement()
        .asString()
        .contains("environment variable ASSAY_SET_PW");
    assay(0, "run --replay results/latest --set pw=" + PASSWORD);
    assay(List.of("env", "ASSAY_SET_PW=" + PASSWORD), 0, "run --replay results/latest");
  }

  @Test
  void theFilesOfSuitesAndSearchesHaveNoPassword() throws Exception {
    assertThat(assay(0, "suite --seeds 1" + SHORT + fromSetting())).contains("--set pw=REDACTED");

    String explore = "explore --faults kill --time-budget 30s --seed 1" + fromSetting();
    AssayProcess search = AssayProcess.run(folder, explore.split(" "));

    // On a slow machine, the budget ends before a trial has passed.
    assertThat(search.exitCode()).as(search.out() + search.err()).isIn(0, 2);
    assertThat(search.out()).contains("--set pw=REDACTED");
    assertNowhereIn(folder, PASSWORD);
  }

  @Test
  void anInterruptedRunLeavesNoPassword() throws Exception {
    Process run = AssayProcess.begin(folder, ("run --faults none" + fromSetting()).split(" "));
    Path hooks = folder.resolve("results/latest/hooks.log");
    for (int attempt = 0; attempt < 1_200 && !Files.exists(hooks); attempt++) {
      assertThat(run.waitFor(100, TimeUnit.MILLISECONDS)).as("ended early").isFalse();
    }
    run.destroy();

    var _ = AssayProcess.await(folder, run);
    assertThat(folder.resolve("results/latest/nodes/n1/password")).hasContent("REDACTED");
    assertNowhereIn(folder, PASSWORD);
  }

  private String fromSetting() throws IOException {
    return described("{{set.pw}}", "password: '{{set.pw}}'") + " --set pw=" + PASSWORD;
  }

  private String described(String serversPassword, String clientsOption) throws IOException {
    String text =
        """
        name: guarded
        port: 5432
        user: postgres
        settings: {pw: ""}
        files:
          password: "%1$s"
          hba.conf: host all all samenet scram-sha-256
        command: |
          PATH=$(pg_config --bindir):$PATH; export PGDATA={{data}}/postgres
          if [ ! -d "$PGDATA" ]; then
            rm -rf "$PGDATA.new"
            initdb -N -U postgres -A trust --pwfile={{folder}}/password "$PGDATA.new" || exit
            mv "$PGDATA.new" "$PGDATA"
          fi
          rm -f "$PGDATA/postmaster.pid"
          exec postgres -h {{host}} -k '' -c hba_file={{folder}}/hba.conf
        hooks:
          init: echo logging in with %1$s
        client:
          protocol: postgres
          options: {isolation: read-committed, %2$s}
        claims: {failover: none}
        defaults: {nodes: 1, workloads: [set], rate: 50, concurrency: 2}
        """
            .formatted(serversPassword, clientsOption);
    return " --file " + Files.writeString(inputs.resolve("assay.yaml"), text);
  }

  private String assay(int exitCode, String command) throws Exception {
    return assay(List.of(), exitCode, command);
  }

  private String assay(List<String> prefix, int exitCode, String command) throws Exception {
    AssayProcess run =
        AssayProcess.await(folder, AssayProcess.beginBehind(prefix, folder, command.split(" ")));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    assertNowhereIn(folder, PASSWORD);
    return run.out() + run.err();
  }

  static void assertNowhereIn(Path folder, String secret) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      List<Path> files = all.filter(Files::isRegularFile).toList();
      assertThat(files).anyMatch(file -> file.endsWith("run.json") || file.endsWith("suite.json"));
      for (Path file : files) {
        assertThat(Files.readString(file, ISO_8859_1).contains(secret)).as("in " + file).isFalse();
      }
    }
  }
}
