package dev.assay.tools.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The files in {@code examples/mutants} are well-formed. */
final class CommittedMutantsTest {
  private static final Path LIBRARIES = Path.of("../examples/mutants");

  @Test
  void thereAreEnoughMutants() throws IOException {
    List<Mutant> mutants =
        Mutant.readAll(LIBRARIES).stream()
            .filter(each -> !each.unmodified() && !each.removed() && !each.kind().equals("lease"))
            .toList();
    Map<Mutant.Library, Long> counts =
        mutants.stream().collect(Collectors.groupingBy(Mutant::library, Collectors.counting()));
    assertThat(counts.values()).hasSizeGreaterThanOrEqualTo(3).allMatch(count -> count >= 8);
    assertThat(mutants.size()).isGreaterThanOrEqualTo(30);
    assertThat(mutants.stream().filter(Mutant::sync).count()).isGreaterThanOrEqualTo(6);
  }

  @Test
  void thereAreEnoughMutantsOfLeasesAndEachHasACanary() throws IOException {
    List<Mutant> mutants =
        Mutant.readAll(LIBRARIES).stream().filter(each -> each.kind().equals("lease")).toList();
    assertThat(mutants).hasSizeGreaterThanOrEqualTo(10).allMatch(each -> each.canary() != null);
    assertThat(mutants).filteredOn(each -> each.library().heldOut()).hasSize(3);
  }

  @Test
  void everyMutantCanBeBuiltWithAllCanariesOfItsLibrary() throws IOException {
    List<Mutant> all = Mutant.readAll(LIBRARIES);
    String source = "\n".repeat(3_000);
    for (Mutant mutant : all) {
      Mutant.Canary canary = mutant.canary();
      Mutant both = mutant.withCanaries(all);
      String text =
          mutant.library().checksums().keySet().stream()
              .map(file -> both.apply(file, source))
              .collect(Collectors.joining());
      assertThat(text.matches("(?s).*[\"']" + mutant.name() + "[\"'].*"))
          .as("whether a canary notes %s", mutant.id())
          .isEqualTo(canary != null);
    }
  }

  @Test
  void theResultsCanBeRead() {
    assertThat(new MutantResults(LIBRARIES.resolve("results.tsv"), List.of(1)).labels())
        .doesNotContain("");
  }
}
