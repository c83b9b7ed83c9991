package dev.assay.checker.situation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.NodeState;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Who;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SituationRecogniserTest {
  private static final String DEPOSED = "registers/client/leader/own/partition/long";
  private static final String CUT_HOLDER = "locks/holder/follower/own/client-cut/long";

  private static Story registers() {
    return Story.of("register", "read", "write").ok(0, "read", "x").ok(1, "write", "x");
  }

  private static Story recovered(Story story) {
    return story.heal().ok(1, "write", "x").ok(0, "read", "x");
  }

  @Test
  void aLeaderIsDeposedOnlyOnceItWasAskedToReadWhatItsSuccessorWrote() {
    Story story = registers().cutOff("n1").ask(0, "read", "x").leads("n2").ok(1, "write", "x");
    assertThat(story.isDecided(Who.CLIENT)).isFalse();
    assertThat(story.ask(0, "write", "x").after(50).isDecided(Who.CLIENT)).isFalse();
    assertThat(story.ask(0, "read", "y").after(50).isDecided(Who.CLIENT)).isFalse();
    assertThat(story.ask(0, "read", "x").isDecided(Who.CLIENT)).as("no time to answer").isFalse();
    assertThat(story.after(50).isDecided(Who.CLIENT)).isTrue();
    assertThat(recovered(story).situations()).containsExactly(DEPOSED);
  }

  @Test
  void aWriteThatBeganBeforeTheFaultShowsNoSuccessor() {
    Story story = registers().ask(1, "write", "x").inject("kill", "n1");
    story.answer(1, EntryType.OK, "write", "x", null);
    assertThat(recovered(story).situations())
        .containsExactly("registers/client/leader/own/kill/short");
  }

  @Test
  void theRoleIsThatOfTheMomentAndNotThatOfTheKind() {
    Story story = registers().leads("n2").inject("pause-leader", "n1").ok(1, "write", "x");
    assertThat(recovered(story).situations())
        .containsExactly("registers/client/follower/own/pause/long");
  }

  @Test
  void aSituationNeedsAWriteAndAReadFromItsNodeAfterTheHeal() {
    Story story = registers().inject("kill", "n1").ok(1, "write", "x").heal().ok(0, "write", "x");
    assertThat(story.ok(1, "read", "x").situations()).isEmpty();
    assertThat(story.live().hasRecovered()).isFalse();
    assertThat(story.ok(0, "read", "x").situations()).hasSize(1);
    assertThat(story.live().hasRecovered()).isTrue();
  }

  @Test
  void aFaultWithoutAProofOrWithABypassOrThatFlapsIsNoSituation() {
    Map<String, Object> proof = Map.of("nodes", List.of("n1"), "proven", true);
    Story story = registers().inject("kill", Map.of(), Map.of("nodes", List.of("n1")));
    recovered(story).inject("delay", Map.of("flapMillis", 200L), proof);
    recovered(story).cutOff("n1").heal(Map.of(Events.BYPASS, "a path"));
    assertThat(story.ok(1, "write", "x").ok(0, "read", "x").situations()).isEmpty();
  }

  @Test
  void aBlackoutCountsRightAfterAWriteWhoseKeyIsReadAfterwards() {
    Story story = registers().inject("power-loss", "n1", "n2", "n3").heal();
    story.ok(0, "write", "y").ok(1, "read", "y");
    assertThat(story.situations()).isEmpty();
    assertThat(story.ok(0, "read", "x").situations())
        .containsExactly("registers/client/any/all/power-loss/short");

    Story late = registers().after(500).inject("power-loss", "n1", "n2", "n3");
    assertThat(recovered(late).situations()).isEmpty();
  }

  @Test
  void aSetIsObservedByItsFinalReadAndIdsByTheEndOfTheRun() {
    Story set =
        Story.of("set", "add").ok(1, "read", "s").ok(0, "add", "s").inject("kill", "n1").heal();
    assertThat(set.ok(0, "add", "s").live().hasRecovered()).isTrue();
    assertThat(set.situations()).isEmpty();
    assertThat(set.ok(0, "read", "s").situations()).hasSize(1);

    Story ids = Story.of("unique-ids", "generate").inject("kill", "n1").heal();
    assertThat(ids.ok(0, "generate", "").situations()).isEmpty();
    assertThat(ids.event(Events.END, Map.of()).situations()).hasSize(1);
  }

  @Test
  void aLastingFaultBeneathMakesAPairBesideTheSingleSituation() {
    Story story = registers().inject("clock-jump", "n2").inject("kill", "n1").ok(1, "write", "x");
    assertThat(recovered(story).situations())
        .containsExactly(
            "registers/client/leader/own/kill/long",
            "registers/client/leader/own/kill/long/clock-jump");
  }

  @ParameterizedTest
  @CsvSource({"n3, n1, lag", "n1, n2, succession"})
  void aLeaderThatIsRemovedWhileAnotherNodeLacksAWriteMakesAPair(
      String out, String leader, String circumstance) {
    for (boolean written : List.of(true, false)) {
      Story story = registers().ok(2, "read", "x").cutOff(out).leads(leader);
      assertThat(story.live().hasRecovered()).isFalse();
      if (written) {
        assertThat(story.ok(1, "write", "x").live().hasRecovered()).isTrue();
      }
      story.inject("kill", leader).heal().heal();
      IntStream.range(0, 3).forEach(it -> story.ok(it, "write", "x").ok(it, "read", "x"));
      assertThat(story.situations().stream().filter(it -> it.endsWith("/" + circumstance)))
          .hasSize(written ? 1 : 0);
    }
  }

  @ParameterizedTest
  @CsvSource({"n1, 1, true", "n1, 0, false", "n2, 1, false"})
  void aLeaderThatHasInstalledASnapshotMakesAPair(String node, String count, boolean pair) {
    Story story = registers().state(node, NodeState.SNAPSHOTS_INSTALLED, count);
    assertThat(recovered(story.inject("kill", "n1").ok(1, "write", "x")).situations())
        .filteredOn(it -> it.endsWith("/snapshot"))
        .hasSize(pair ? 1 : 0);
  }

  @Test
  void aWaitWithoutAnyWriteStallsTheStepsUntilAWriteOrAHeal() {
    Story story = registers().inject("clock-jump", "n2").inject("kill", "n1").heal();
    long since = story.entries.getLast().time();
    for (UnaryOperator<Story> relief :
        List.<UnaryOperator<Story>>of(Story::heal, it -> it.ok(1, "write", "x"))) {
      SituationRecogniser live = story.live();
      live.giveUpRecovery(since);
      assertThat(live.isStalled()).isTrue();
      int seen = story.entries.size();
      relief.apply(story).entries.subList(seen, seen + 2).forEach(live::accept);
      assertThat(live.isStalled()).isFalse();
    }
    SituationRecogniser written = story.live();
    written.giveUpRecovery(since);
    assertThat(written.isStalled()).isFalse();
  }

  @Test
  void aLockIsPassedOverWhileAFaultHitsOneOfItsClients() {
    Story story = cutHolder();
    assertThat(story.live().find(Who.WAITER, Place.ANY, story.entries.getLast())).isEmpty();
    story.ok(0, "acquire", "other");
    assertThat(story.live().find(Who.HOLDER, Place.ANY, story.entries.getLast()).map(Part::lock))
        .contains("other");
    story.heal();
    assertThat(story.live().find(Who.WAITER, Place.ANY, story.entries.getLast())).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"4000, 6000, long", "3999, 6000, any", "8000, 5000, any"})
  void aSlowDiskOutlastsSessionsOnlyIfOneSyncDoes(long syncMillis, long millis, String length) {
    Story story = Story.of("ephemeral", "own", "list").ok(0, "list", "g");
    story.inject(
        "disk-slow",
        Map.of("syncMillis", syncMillis),
        Map.of("nodes", List.of("n1"), "proven", true));
    assertThat(story.after(millis).heal().ok(0, "own", "g").ok(0, "list", "g").situations())
        .containsExactly("sessions/client/leader/own/disk-slow/" + length);
  }

  @Test
  void aRunKnowsWhichRequiredSituationsItHasMissed() {
    Story story = recovered(registers().inject("kill", "n1").ok(1, "write", "x"));
    assertThat(RunSample.of(story.entries).missed())
        .extracting(Situation::fault)
        .containsExactly("partition", "pause");
    assertThat(RunSample.of(story.entries.subList(1, story.entries.size())))
        .as("another tool's history")
        .isEqualTo(RunSample.NONE);
  }

  /** Client 1 holds the lock and is cut off, and client 2 waits for it. */
  private static Story cutHolder() {
    return Story.ofLocks().ok(1, "acquire", "l").ask(2, "acquire", "l").hit("client-cut", 1);
  }

  private static Story overtaken() {
    return cutHolder().after(1_100).answer(2, EntryType.OK, "acquire", "l", null);
  }

  private static Story regranted(Story story) {
    return story.heal().ok(2, "release", "l").ok(0, "acquire", "l");
  }

  @Test
  void aHolderIsCutOffForLongEnoughOnceItHasLostItsLockAndReportsThat() {
    Story story = overtaken();
    assertThat(story.isDecided(Who.HOLDER)).isFalse();
    story.ask(1, "alive", "l").answer(1, EntryType.FAIL, "alive", "l", "expired");
    assertThat(story.isDecided(Who.HOLDER)).isTrue();
    assertThat(story.heal().situations()).isEmpty();
    assertThat(story.ok(0, "acquire", "other").situations()).isEmpty();
    assertThat(story.ok(2, "release", "l").ok(2, "acquire", "l").situations()).contains(CUT_HOLDER);
  }

  @Test
  void aHolderThatGoesOnClaimingMustDoSoBeyondItsTimeOfNotice() {
    Story story = overtaken().after(900).ok(1, "alive", "l");
    assertThat(story.isDecided(Who.HOLDER)).isFalse();
    assertThat(regranted(story).situations()).doesNotContain(CUT_HOLDER);
    assertThat(regranted(overtaken().after(1_400).ok(1, "alive", "l")).situations())
        .contains(CUT_HOLDER);
  }

  @ParameterizedTest
  @CsvSource({"client-kill, 500, true", "client-kill, 1100, false", "client-cut, 500, false"})
  void aNodeThatDiesWhileADeadHoldersLeaseRunsMakesAPair(String first, long millis, boolean pair) {
    Story story = Story.ofLocks().ok(1, "acquire", "l").hit(first, 1).after(millis);
    story.inject("kill", "n1").heal().heal().after(1_000).ok(2, "acquire", "l");
    assertThat(story.situations().stream().anyMatch(it -> it.endsWith("/orphan"))).isEqualTo(pair);
  }

  @Test
  void aCancellationCountsAtTheNextGrantOfItsLock() {
    Story story =
        Story.ofLocks().ok(1, "acquire", "l").with(Habit.CANCEL_MICROS, 50L).ask(2, "acquire", "l");
    story.answer(2, EntryType.FAIL, "acquire", "l", Habit.CANCELLED).ok(0, "acquire", "other");
    assertThat(story.situations()).isEmpty();
    assertThat(story.ok(1, "release", "l").ok(2, "acquire", "l").situations())
        .containsExactly("locks/waiter/any/own/cancellation/any");
  }

  @ParameterizedTest
  @CsvSource({"2000, 1, 1", "1900, 1, 0", "2000, 2, 0"})
  void aQuietPeriodLastsForTwoLeasesAndEndsWithItsLastHolder(long millis, int next, int count) {
    Story story = Story.ofLocks().ok(1, "acquire", "l").ok(1, "release", "l").after(millis);
    assertThat(story.ok(next, "acquire", "l").situations()).hasSize(count);
  }

  @Test
  void aNestedHoldCountsOnceItsHolderHasWorkedForAnotherLease() {
    Story story =
        Story.ofLocks().ok(1, "acquire", "l").with(Habit.NESTED, false).ok(1, "alive", "l");
    assertThat(story.after(900).ok(1, "alive", "l").situations()).isEmpty();
    assertThat(story.after(100).ok(1, "alive", "l").situations())
        .containsExactly("locks/holder/any/own/reentrancy/any");
  }

  @Test
  void aHolderThatReleasesUnderTheFaultWasNotTested() {
    Story story = cutHolder().ask(1, "release", "l");
    assertThat(story.isDecided(Who.HOLDER)).as("waiting would not help").isTrue();
    assertThat(regranted(story.after(9_000)).situations()).noneMatch(it -> it.contains("holder"));
  }

  @Test
  void oneFaultOfANodeHasASituationForEachClientsState() {
    Story story = Story.ofLocks().ok(1, "acquire", "l").ask(0, "acquire", "l").inject("kill", "n1");
    assertThat(story.after(5_000).isDecided(Who.WAITER)).as("no successor yet").isFalse();
    story.leads("n2").heal().ok(1, "release", "l").ok(2, "acquire", "l");
    assertThat(story.situations())
        .contains("locks/waiter/leader/own/kill/long", "locks/holder/follower/leader/kill/long")
        .noneMatch(it -> it.startsWith("locks/holder/follower/own"));
  }

  @Test
  void aHolderThatWasFoundHasLetGoOnceItSendsItsRelease() {
    Story story = Story.ofLocks().ok(1, "acquire", "l");
    SituationRecogniser live = story.live();
    Part holder = live.find(Who.HOLDER, Place.ANY, story.entries.getLast()).orElseThrow();
    assertThat(holder.hasLetGo()).isFalse();
    live.accept(story.ask(1, "release", "l").entries.getLast());
    assertThat(holder.hasLetGo()).isTrue();
  }

  @Test
  void aRequestIsFoundOnlyAsItIsSentAndOnlyOnANodeWithTheRole() {
    Story story = Story.ofLocks().ask(1, "acquire", "l");
    var sent = story.entries.getLast();
    assertThat(story.live().find(Who.ACQUIRER, Place.FOLLOWER, sent).map(Part::node))
        .contains("n2");
    assertThat(story.live().find(Who.ACQUIRER, Place.LEADER, sent)).isEmpty();
    var later = story.leads("n1").entries.getLast();
    assertThat(story.live().find(Who.ACQUIRER, Place.ANY, later)).isEmpty();
  }
}
