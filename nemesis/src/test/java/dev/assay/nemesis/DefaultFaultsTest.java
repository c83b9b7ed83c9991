package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.Claims.PowerLoss;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.FaultKinds.Group;
import dev.assay.nemesis.FaultKinds.Means;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DefaultFaultsTest {
  private static final String LOSS = "power-loss";

  private static Means means(PowerLoss claim, Set<ActionKind> actions) {
    return new Means(
        actions,
        Map.of(ActionKind.POWER_LOSS, "no FUSE"),
        true,
        true,
        true,
        FaultPolicy.DEFAULT,
        claim,
        "",
        List.of());
  }

  private static Means means(PowerLoss claim) {
    Set<ActionKind> actions = unclaimed();
    actions.remove(ActionKind.MEMBERSHIP);
    return means(claim, actions);
  }

  /** A system has the others only if it claims them. */
  private static Set<ActionKind> unclaimed() {
    Set<ActionKind> actions = new TreeSet<>(FaultKinds.actions());
    actions.removeAll(Set.of(ActionKind.DISK_WIPE, ActionKind.DISK_ROLLBACK));
    return actions;
  }

  @Test
  void claimedLossesOfAMinorityAreDefaultFaultsFromThreeNodesOn() {
    Means claiming = means(PowerLoss.MINORITY, FaultKinds.actions());
    assertThat(DefaultFaults.words(3, claiming)).contains(LOSS, "disk-wipe", "disk-rollback");
    assertThat(DefaultFaults.words(2, claiming)).containsExactly("mixed");
  }

  @Test
  void onlyASearchTakesLateRequestsForPartOfAll() {
    Means means = means(PowerLoss.UNSTATED);
    assertThat(FaultKinds.expand(List.of("all"), 3, means)).doesNotContain("late-request");
    assertThat(FaultKinds.searched(List.of("all"), 3, means)).contains("late-request");
    assertThat(FaultKinds.searched(List.of("mixed"), 3, means)).doesNotContain("late-request");
  }

  @Test
  void aSystemThatCanChangeItsMembersGetsThatByDefault() {
    Means able = means(PowerLoss.UNSTATED, unclaimed());
    assertThat(DefaultFaults.words(3, able)).containsExactly("mixed", "membership");
    assertThat(DefaultFaults.words(2, able)).containsExactly("mixed");
  }

  private static RunSpec run(String kind) {
    return RunSpec.of("x")
        .withWorkload("set")
        .withFaults(List.of(kind))
        .withClients(3, 0, 1_000)
        .withSeed(1);
  }

  @Test
  void onlyAClaimAddsPowerLossToTheDefaultFaults() {
    assertThat(DefaultFaults.words(3, means(PowerLoss.CLAIMED))).containsExactly("mixed", LOSS);
    assertThat(DefaultFaults.words(3, means(PowerLoss.UNSTATED))).containsExactly("mixed");
    assertThat(DefaultFaults.words(3, means(PowerLoss.DISCLAIMED))).containsExactly("mixed");
    assertThat(FaultKinds.expand(List.of("mixed"), 3, means(PowerLoss.CLAIMED)))
        .doesNotContain(LOSS);
  }

  @Test
  void aRunWithoutPowerLossReportsTheReason() {
    Means bare = means(PowerLoss.CLAIMED, Set.of(ActionKind.KILL));
    assertThat(DefaultFaults.words(3, bare)).containsExactly("mixed");
    assertThat(DefaultFaults.leftOut(run("kill"), bare, LeaseClaims.NONE))
        .isEqualTo(Map.of(LOSS, "no FUSE"));
    assertThat(
            DefaultFaults.leftOut(run("kill"), means(PowerLoss.CLAIMED), LeaseClaims.NONE)
                .get(LOSS))
        .contains("defaults.faults");
    assertThat(DefaultFaults.leftOut(run(LOSS), means(PowerLoss.CLAIMED), LeaseClaims.NONE))
        .isEmpty();
  }

  @Test
  void aRunNamesEachClaimedFaultThatItLacks() {
    RunSpec described = run(LOSS).withOwn(RunSpec.Own.NONE.withFile("assay.yaml"));
    Means means = means(PowerLoss.CLAIMED, FaultKinds.actions());
    assertThat(DefaultFaults.leftOut(described, means, LeaseClaims.of(1_000)))
        .containsOnlyKeys(
            "bit-flip",
            "client-cut",
            "client-kill",
            "client-pause",
            "clock-rate",
            "disk-rollback",
            "disk-wipe");
  }

  @Test
  void aPowerLossIsEssentialOnlyIfItIsClaimedAndAKindStandsForItsFault() {
    RunSpec described = run(LOSS).withOwn(RunSpec.Own.NONE.withFile("assay.yaml"));
    for (PowerLoss claim : PowerLoss.values()) {
      List<String> claimed = EssentialFaults.claimed(described, means(claim), LeaseClaims.NONE);
      assertThat(claimed.contains(LOSS))
          .isEqualTo(claim == PowerLoss.CLAIMED || claim == PowerLoss.MINORITY);
    }
    assertThat(EssentialFaults.unused(List.of("bit-flip", LOSS), List.of("truncate", "kill-all")))
        .containsExactly(LOSS);
  }

  @Test
  void aDisclaimedPowerLossIsInjectedOnlyIfItIsNamed() {
    Means means = means(PowerLoss.DISCLAIMED);
    for (String group : List.of("all", "disk")) {
      assertThat(FaultKinds.expand(List.of(group), 3, means(PowerLoss.UNSTATED))).contains(LOSS);
      assertThat(FaultKinds.expand(List.of(group), 3, means)).doesNotContain(LOSS);
      assertThat(FaultKinds.leftOut(List.of(group), 3, means)).containsKey(LOSS);
      assertThat(FaultKinds.expand(List.of(group, LOSS), 3, means)).contains(LOSS);
      assertThat(FaultKinds.leftOut(List.of(group, LOSS), 3, means)).doesNotContainKey(LOSS);
    }
  }

  @Test
  void eachGroupOfNodesHasItsOwnClaim() {
    Means claimed = means(PowerLoss.CLAIMED);
    Means means =
        claimed.withGroups(
            "db",
            List.of(
                new Group("log", 3, false, claimed),
                new Group("cache", 3, false, means(PowerLoss.DISCLAIMED)),
                new Group("side", 1, true, claimed)));
    for (List<String> words : List.of(DefaultFaults.words(3, means), List.of("all"))) {
      assertThat(FaultKinds.expand(words, 3, means))
          .filteredOn(kind -> kind.endsWith(LOSS))
          .containsExactly("log:power-loss", LOSS);
    }
  }

  private static List<String> kinds(int nodes, LeaseClaims lease) {
    Means means = means(PowerLoss.CLAIMED);
    return FaultKinds.expand(DefaultFaults.words(nodes, means, lease), nodes, means);
  }

  @Test
  void onlyAUsersLeaseAddsTheFaultsOfClients() {
    List<String> usual = kinds(3, LeaseClaims.NONE);
    assertThat(usual).noneMatch(kind -> FaultKind.named(kind).hitsClient());
    assertThat(kinds(3, LeaseClaims.OF_SESSIONS)).isEqualTo(usual);
    assertThat(kinds(3, LeaseClaims.of(2_000)))
        .containsAll(usual)
        .contains("client-pause", "client-cut", "client-clock-jump");
  }

  @Test
  void aTrustedServerIsOnlyStoppedAndCutOff() {
    LeaseClaims library = new LeaseClaims(2_000, 0, false, true, false);
    for (int nodes : List.of(1, 3)) {
      assertThat(kinds(nodes, library))
          .contains("kill", "pause", "client-kill")
          .doesNotContain(LOSS)
          .allMatch(kind -> DefaultFaults.isFair(kind, library));
    }
    assertThat(List.of(LOSS, "bit-flip", "disk-wipe", "clock-jump"))
        .noneMatch(kind -> DefaultFaults.isFair(kind, library));
  }

  @Test
  void leasesThatRestOnWallClocksGetNoFaultsOfClocks() {
    LeaseClaims wall = new LeaseClaims(2_000, 0, true, false, false);
    assertThat(kinds(3, wall)).contains("client-pause", LOSS).noneMatch(it -> it.contains("clock"));
    assertThat(List.of("clock-jump", "clock-drift", "client-clock-jump"))
        .noneMatch(kind -> DefaultFaults.isFair(kind, wall))
        .allMatch(kind -> DefaultFaults.isFair(kind, LeaseClaims.of(2_000)));
  }
}
