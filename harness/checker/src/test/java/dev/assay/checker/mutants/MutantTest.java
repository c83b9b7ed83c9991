package dev.assay.checker.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link MutantsIT} runs only on request; this keeps its list in step with the code. */
class MutantTest {
  @Test
  void everyMutantAppliesToItsSourceAndNamesAnExistingTest() throws IOException {
    assertThat(Mutant.all())
        .isNotEmpty()
        .allSatisfy(mutant -> {
          assertThat(mutant.planted()).contains(mutant.with());
          String test = mutant.test().replace('.', '/') + ".java";
          assertThat(Path.of("src/test/java/dev/assay/checker", test)).isRegularFile();
        });
  }

  @Tag("judges")
  @ParameterizedTest
  @MethodSource("dev.assay.checker.mutants.Mutant#all")
  void everyMutantCompiles(Mutant mutant, @TempDir Path folder) throws IOException {
    assertThat(mutant.compiled(folder)).isNotEmptyDirectory();
  }
}
