package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ContainerReaperTest {
  private int looks;

  private static void refuse() throws IOException {
    throw new IOException("removal is already in progress");
  }

  @Test
  void waitsForARemovalByAnotherRun() throws IOException {
    ContainerReaper.beside(ContainerReaperTest::refuse, () -> ++looks == 3, Duration.ofSeconds(30));

    assertThat(looks).isEqualTo(3);
  }

  @Test
  void anIncompleteRemovalIsAFailure() {
    Duration brief = Duration.ofMillis(30);

    assertThatThrownBy(
            () -> ContainerReaper.beside(ContainerReaperTest::refuse, () -> false, brief))
        .hasMessage("removal is already in progress");
  }
}
