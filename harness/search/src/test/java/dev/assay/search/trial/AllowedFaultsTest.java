package dev.assay.search.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.system.Claims.PowerLoss;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.FaultKinds;
import dev.assay.report.suite.SearchSummary;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AllowedFaultsTest {
  private static final LeaseClaims LIBRARY = new LeaseClaims(2_000, 0, false, true, false);

  private static AllowedFaults allowed(LeaseClaims lease, boolean leader, String... words) {
    var means =
        new FaultKinds.Means(
            FaultKinds.actions(),
            Map.of(),
            true,
            leader,
            true,
            FaultPolicy.DEFAULT,
            PowerLoss.CLAIMED,
            "",
            List.of());
    return AllowedFaults.of(List.of(words), 3, means, lease);
  }

  @Test
  void aTrustedServerGetsNoFaultsOfItsDisksOrItsPower() {
    assertThat(allowed(LeaseClaims.of(2_000), true, "all").kinds()).contains("power-loss");
    AllowedFaults allowed = allowed(LIBRARY, true, "all");
    assertThat(allowed.kinds())
        .contains("kill", "pause", "partition-one", "client-cut", "client-clock-jump")
        .noneMatch(kind -> FaultKind.named(kind).groups().contains("disk"))
        .doesNotContain("power-loss", "bit-flip", "truncate");
    assertThat(allowed.unavailable())
        .containsEntry("power-loss", SearchSummary.Reached.TRUSTED)
        .containsEntry("crash points", SearchSummary.Reached.TRUSTED);
  }

  @Test
  void independentServersAreNotPartitioned() {
    assertThat(allowed(LIBRARY, false, "all").kinds())
        .contains("isolate-clients")
        .doesNotContain("partition-one");
  }

  @Test
  void aKindThatTheUserNamesIsAllowed() {
    assertThat(allowed(LIBRARY, true, "power-loss").kinds()).containsExactly("power-loss");
  }

  @Test
  void theImpossibleKindsAreKnownHoweverFewAreSelected() {
    assertThat(allowed(LIBRARY, false, "kill").unavailable())
        .containsKeys("kill-leader", "power-loss", "partition-one", FaultKind.ACTION.word())
        .doesNotContainKeys("kill", "pause");
  }

  @Test
  void theFaultsOfClientsAreKnownToBeImpossibleThoughTheyAreNotInTheGroupAll() {
    var killsOnly = new FaultKinds.Means(FaultKinds.actions(List.of("kill")), Map.of(), true, true);
    assertThat(AllowedFaults.of(List.of("kill"), 3, killsOnly, LeaseClaims.NONE).unavailable())
        .containsKeys("client-kill", "client-cut");
  }
}
