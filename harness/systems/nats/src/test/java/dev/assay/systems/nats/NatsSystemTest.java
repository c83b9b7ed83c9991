package dev.assay.systems.nats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class NatsSystemTest {
  @ParameterizedTest
  @CsvSource({
    "2.9.10,true",
    "2.9.20,true",
    "2.8.4,true",
    "image nats,true",
    "2.9.21,false",
    "2.10.1,false",
    "2.12.2,false"
  })
  void theHoleOfRevisionsIsToldOfVersionsThatMayHaveIt(String version, boolean has) {
    assertThat(String.valueOf(new NatsSystem().knownHoles(version).get("counter")).contains("4320"))
        .isEqualTo(has);
  }

  @ParameterizedTest
  @CsvSource({"n1,leader", "n2,follower", "'',looking"})
  void theLeaderOfTheStreamCounts(String leader, String mode) {
    String answer =
        """
        {"server":{"name":"n1","cluster":"assay"},"data":{"meta_cluster":{"leader":"n1"},
        "account_details":[{"stream_detail":[{"cluster":{"leader":"%s"}}]}]}}
        """
            .formatted(leader);
    assertThat(ServerStatus.of(JsonMapper.shared().readTree(answer)).mode()).isEqualTo(mode);
  }
}
