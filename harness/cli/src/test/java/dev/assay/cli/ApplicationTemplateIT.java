package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.engine.backend.Backends;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The project of {@code assay init --application}, with and without the mistakes of its README. */
@Tag("runs")
final class ApplicationTemplateIT {
  private static final String CODE = "src/main/java/app/Coordinator.java";

  @TempDir private Path folder;

  @Test
  void initWritesEveryFileAndTheGuideQuotesItsTest() throws Exception {
    AssayProcess init = AssayProcess.run(folder, "init", "--application", "app");
    assertThat(init.exitCode()).as(init.err()).isZero();
    assertThat(RaftJavaIT.files(folder.resolve("app")))
        .isEqualTo(RaftJavaIT.files(SourceTree.ofProject().root().resolve("examples/application")));
    assertThat(folder.resolve("app/src/test/java/app/CoordinatorIT.java"))
        .content()
        .contains(DocPage.of("docs/guides/your-lock.md").block("java", "class CoordinatorIT"));
    assertThat(AssayProcess.run(folder, "init", "--application", "--raft", "other").exitCode())
        .isEqualTo(ExitCode.USAGE);
  }

  @Tag("release")
  @Test
  void itsBuildPassesAndFailsWithEitherMistake() throws Exception {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    var _ = Checkout.create(folder);
    assertThat(typed(0, "assay init app --application; cd app; mvn -B verify"))
        .contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
    String mistakes = "s/return disconnections.get() == .*/return true;/; /stopWork.run/d";
    assertThat(typed(1, "cd app; sed -i '%s' %s; mvn -B verify".formatted(mistakes, CODE)))
        .contains(
            "Tests run: 2, Failures: 2",
            "Two clients hold the lock",
            "Two clients are the leader",
            "-Dassay.seeds=");
  }

  private String typed(int exitCode, String commands) throws IOException, InterruptedException {
    Checkout.Said said = Checkout.type(folder, commands, Map.of("PATH", Checkout.path(folder)));
    assertThat(said.exitCode()).as(said.text()).isEqualTo(exitCode);
    return said.text();
  }
}
