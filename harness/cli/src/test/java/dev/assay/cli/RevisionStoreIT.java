package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The workload {@code revisions} through a client program, on {@code examples/revisions}. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class RevisionStoreIT {
  private static final Path DESCRIPTION =
      SourceTree.ofProject().root().resolve("examples/revisions/assay.yaml");
  private static final Pattern VIOLATED = Pattern.compile("(?m)^  (\\S+) +invalid ");

  @TempDir private Path folder;

  @BeforeEach
  void needsPythonOnVirtualTime() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "it needs python3");
  }

  private AssayProcess run(String options) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("run", "--file", DESCRIPTION.toString()));
    words.addAll(List.of(("--cluster virtual --seed 1 " + options).split(" ", -1)));
    return AssayProcess.run(folder, words.toArray(String[]::new));
  }

  private static List<String> violated(AssayProcess run) {
    return VIOLATED.matcher(run.out()).results().map(found -> found.group(1)).toList();
  }

  @Test
  void theCorrectServerIsValidUnderKillsAndCompactions() throws IOException, InterruptedException {
    AssayProcess run = run("--time-limit 6s --faults kill,action-compact");
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out())
        .containsPattern("watch-progress +valid")
        .containsPattern("proven \\(.*action-compact");
  }

  @Test
  void tryPerformsTheAction() throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, "try", "--file", DESCRIPTION.toString());
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).containsPattern("actions:\\s+compact: [1-9] of \\d succeeded");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "revisions",
        "failed-writes",
        "watch-range",
        "watch-ordered",
        "watch-gapless",
        "watch-atomic",
        "watch-resumable",
        "watch-progress"
      })
  void eachMistakeBreaksOnlyItsGuaranteeAlsoInTheStoredHistory(String guarantee)
      throws IOException, InterruptedException {
    AssayProcess run = run("--time-limit 20s --faults none --set mistake=" + guarantee);
    assertThat(violated(run)).as(run.out() + run.err()).containsExactly(guarantee);

    AssayProcess check = AssayProcess.run(folder, "check", "results/latest");
    assertThat(violated(check)).as(check.out() + check.err()).containsExactly(guarantee);
  }
}
