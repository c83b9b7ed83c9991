package dev.assay.core.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProgramsTest {
  @ParameterizedTest
  @CsvSource({
    "6, false, 1, 6",
    "6, true, 1, 2",
    "10, true, 1, 4",
    "6, true, 3, 3",
    "10, true, 3, 6",
    "2, true, 3, 2",
    "1, true, 1, 1"
  })
  void sharingLeavesTwoProgramsAndKeepsEachClientOnItsNode(
      int clients, boolean sharing, int nodes, int count) {
    Programs programs = Programs.of(clients, sharing, nodes);
    assertThat(programs.count()).isEqualTo(count);
    for (int client = 0; client < clients; client++) {
      int node = client % nodes;
      assertThat(programs.with(client))
          .contains(client)
          .startsWith(programs.first(client))
          .allMatch(it -> it % nodes == node);
    }
  }
}
