package dev.assay.cluster.packet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.fault.LinkFaults;
import dev.assay.core.fault.Evidence;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NetworkFaultsTest {
  @ParameterizedTest
  @CsvSource({"true, 0, true", "false, 0, false", "true, 2, false"})
  void aResetNeedsNoProofOnClientLinksWithoutConnections(
      boolean peers, long connections, boolean proven) {
    Evidence clients = new Evidence(false, "", Map.of(LinkFaults.RESET_CONNECTIONS, connections));
    assertThat(NetworkFaults.combined(new Evidence(peers, "", Map.of()), clients).proven())
        .isEqualTo(proven);
  }
}
