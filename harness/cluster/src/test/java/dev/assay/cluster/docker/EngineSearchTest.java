package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.docker.ContainerEngine.EngineSearch;
import org.junit.jupiter.api.Test;

class EngineSearchTest {
  @Test
  void noCandidateIsAWindowsNamedPipe() {
    assertThat(EngineSearch.places().map(place -> String.valueOf(place.getDockerHost())))
        .isNotEmpty()
        .noneMatch(host -> host.startsWith("npipe"));
  }
}
